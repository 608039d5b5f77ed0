// No command destroys the only copy of an acknowledged write: see "Only copy" in docs/internals/fault-search.md.
// @module-tag long

import { seedsIn, testSeeds } from '../../support/only-copy/seeded-tests.js';

/** With these seeds, release 0.3.0 erases values from all files. */
const erasingSeeds = [9, 46];

const accidents = seedsIn('SUCCESSION_ACCIDENT_SEEDS');
const ordinary = seedsIn('SUCCESSION_ORDINARY_SEEDS');
testSeeds(accidents.length + ordinary.length === 0 ? erasingSeeds : accidents, ordinary);
