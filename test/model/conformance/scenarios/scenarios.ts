import type { Scenario } from './scenario.js';
import { faults } from './faults.js';
import { replacements } from './replace.js';
import { lateVotes, resizings, unknownVoter } from './resize.js';
import { seeds } from './seeds.js';

/** All scenarios. The position decides the version in the rotation, so add a new one at the end. */
export const scenarios: readonly Scenario[] = [
  ...resizings,
  ...faults,
  ...seeds,
  ...replacements,
  lateVotes,
  unknownVoter,
];
