import type { Scenario } from './scenario.js';
import { faults } from './faults.js';
import { replacements } from './replace.js';
import { resizings } from './resize.js';
import { seeds } from './seeds.js';

/** All scenarios: first those with splits or lost writes, last the long series of positions and leaders. */
export const scenarios: readonly Scenario[] = [...resizings, ...faults, ...seeds, ...replacements];
