// What plans with reboots have in common.

import type { Plan } from './plan.js';
import { rebootWorkOf } from './work/stage-work.js';

/** What a reboot adds to a restart, in ms. An allowance: a virtual machine is faster, and a large server slower. */
export const usualRebootMs = 120_000;

/** Whether the steps `restart` of this plan reboot their hosts. A reboot shares its plan with no other work. */
export function reboots({ stages }: Pick<Plan, 'stages'>): boolean {
  return stages.some((stage) => rebootWorkOf(stage) !== null);
}
