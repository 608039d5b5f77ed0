// The model treats this version as it treats 3.8 and 3.9, which run all scenarios.
// @module-tag long

import { scenarios } from '../../model/conformance/scenarios/scenarios.js';
import { testScenarios } from './test-scenarios.js';

testScenarios(
  '3.5.9',
  scenarios.filter(({ events }) => events.some(({ kind }) => kind === 'seed')),
);
