// What plans with reboots have in common.

import type { StepKind } from '../model/stage.js';
import type { Plan, Stage } from './plan.js';
import { rebootWorkOf } from './work/stage-work.js';

/** What a reboot adds to a restart, in ms. An allowance: a virtual machine is faster, and a large server slower. */
export const usualRebootMs = 120_000;

/** Whether the steps `restart` of this plan reboot their hosts. A reboot shares its plan with no other work. */
export function reboots({ stages }: Pick<Plan, 'stages'>): boolean {
  return stages.some((stage) => rebootWorkOf(stage) !== null);
}

/** The word for a step of this stage. Plans and journals store a reboot as the step `restart`. */
export function stepVerb(kind: StepKind, stage: Stage | undefined): string {
  return kind === 'restart' && stage !== undefined && rebootWorkOf(stage) !== null ? 'reboot' : kind;
}
