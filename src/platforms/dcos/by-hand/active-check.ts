// Where and when a checklist compares the active agents and frameworks with those from before: see hand-active.sh.

import { type Address, addressesIn } from '../../../model/ensemble.js';
import { at } from '../../../model/invariant.js';
import type { Stage } from '../../../planner/plan.js';
import { type HandStep, type HostWord, isServing, isVoting, stageHosts } from './hand-steps.js';

interface SteppedStage {
  readonly stage: Stage;
  readonly steps: readonly HandStep[];
}

/** The masters that run `note_active` before a stage. None while Mesos waits for a step of this stage. */
export function notingMasters({ stage, steps }: SteppedStage): readonly Address[] {
  const { before } = at(steps, 0);
  return before.some(isVoting) ? servingHosts(stage, before) : [];
}

/** The masters that have the note throughout the last of `stages`. Those that stay come first. */
export function mastersWithNote(stages: readonly SteppedStage[]): readonly Address[] {
  let noted: readonly Address[] = [];
  for (const one of stages) {
    const { from, ensemble, fresh } = one.stage;
    const noting = notingMasters(one);
    const known = noting.length > 0 ? noting : noted;
    noted = addressesIn(ensemble, from).filter((host) => known.includes(host) && !fresh.includes(host));
  }
  return noted;
}

/** Agents need a leader of Mesos, and find it through the ZooKeeper of a master that they know. */
export function canBeActive(stage: Stage, words: readonly HostWord[]): boolean {
  const known = addressesIn(stage.from);
  return words.some(isVoting) && servingHosts(stage, words).some((host) => known.includes(host));
}

function servingHosts(stage: Stage, words: readonly HostWord[]): readonly Address[] {
  return stageHosts(stage).filter((_, index) => isServing(at(words, index)));
}
