// More seeds of ../zookeeper-runs/only-copy.test.ts.
// @module-tag long

import { testSeeds } from '../../support/only-copy/seeded-tests.js';
import { seeds } from '../../support/withstand/campaign.js';

testSeeds(seeds(6, 60), seeds(4, 20));
