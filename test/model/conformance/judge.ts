// Compares the outcome of a run with the model and with the recordings.

import type { ZooKeeperFamily } from '../../../src/model/family.js';
import { modelOutcome } from './model/model-outcome.js';
import { compareOutcomes, type RealEnd, type RealOutcome, wasSplit, wroteInVain } from './outcome.js';
import type { Scenario } from './scenarios/scenario.js';

/** Contradictions between an outcome and the model, as sentences. */
export function contradictionsOf(
  outcome: RealOutcome,
  scenario: Scenario,
  family: ZooKeeperFamily,
): readonly string[] {
  return compareOutcomes(outcome, modelOutcome(scenario, family, outcome.moments)).flatMap(
    ({ kind, text }) => (kind === 'contradiction' ? [text] : []),
  );
}

/** How an outcome differs from all recorded ones. For a race, any outcome is accepted. */
export function surprisesIn(
  outcome: RealOutcome,
  scenario: Scenario,
  recorded: readonly RealOutcome[],
): readonly string[] {
  if (scenario.race === true || recorded.length === 0) return [];
  const known = recorded.map(({ end }) => describeVerdict(end));
  const verdict = describeVerdict(outcome.end);
  return known.includes(verdict) ? [] : [`${verdict}; recorded was: ${known.join(', or ')}`];
}

/** Summary: split or not, writes lost or not. */
export function describeVerdict(end: RealEnd): string {
  return `${wasSplit(end) ? 'split' : 'no split'}, ${wroteInVain(end) ? 'writes lost' : 'nothing lost'}`;
}
