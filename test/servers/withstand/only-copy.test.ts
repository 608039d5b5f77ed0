// More seeds of ../zookeeper-runs/only-copy.test.ts.
// @module-tag long

import { cases } from '../../support/all-cases.js';
import { testSeeds } from '../../support/only-copy/seeded-tests.js';
import { seeds } from '../../support/withstand/campaign.js';

// The accidents 3 and 5 have each found a fault.
testSeeds(cases([3, 5], seeds(0, 60)), seeds(0, 20));
