// @module-tag long

import { testScenarios } from './test-scenarios.js';

testScenarios('3.9');
