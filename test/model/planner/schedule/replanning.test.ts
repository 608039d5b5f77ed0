// A run plans again after each step. It must reach the end of its stage, however an election ends.

import { expect, test } from 'vitest';
import { families } from '../../../support/proof-model/measured-schedules.js';
import { writtenState } from '../../../support/proof-model/written-script.js';
import { playSteps, predict } from '../../../../src/planner/predict/predict.js';
import type { PlannedStep } from '../../../../src/planner/schedule/planned-step.js';
import { provedSchedule } from '../../../../src/planner/schedule/proved-schedule.js';
import type { StageState } from '../../../../src/planner/stage-state.js';

/** Any member can have the best data. A former leader that is back in time takes part, although it could not join later. */
function statesAfter(state: StageState, step: PlannedStep): readonly StageState[] {
  const { end } = playSteps(state, [step]);
  const { host, serving, elections, leader } = step;
  if (elections === 0 || leader === null) return [{ ...end, serving }];
  const isBack = end.servers.some(({ address, running }) => address === host && running);
  const groups = isBack && !serving.includes(host) ? [serving, [...serving, host].toSorted()] : [serving];
  // A leader that restarts to give way can win again and again. The engine limits that.
  const winners = serving.filter((winner) => winner !== host || winner === leader);
  return groups
    .flatMap((group) => winners.map((winner) => ({ ...end, leader: winner, serving: group })))
    .filter((next) => predict(next).leader === next.leader);
}

/** The steps that lead to a state without an order, or to one that the run has been in. */
function deadEnds(
  state: StageState,
  steps: readonly string[],
  earlier: readonly string[],
): readonly string[] {
  const key = JSON.stringify([state.servers, state.leader, state.serving]);
  const found = provedSchedule(state, 1);
  if (found.kind !== 'proved' || earlier.includes(key)) return [steps.join(', ')];
  const [step] = found.steps;
  if (step === undefined) return [];
  return statesAfter(state, step).flatMap((next) =>
    deadEnds(next, [...steps, `${step.kind} ${step.host} (${next.leader} leads)`], [...earlier, key]),
  );
}

const changes = [
  ['a b c', 'a b c m'],
  ['a b c', 'a b c m n'],
  ['a b c', 'n b c'],
  ['a b c', 'a b n'],
  ['a b c d', 'a b c'],
] as const;

test.each(families.flatMap((family) => changes.map(([from, to]) => ({ family, from, to }))))(
  'on $family, a run from $from to $to ends',
  (change) => {
    for (const leader of change.from.split(' '))
      expect(deadEnds(writtenState({ ...change, leader, steps: '' }), [], [])).toEqual([]);
  },
);
