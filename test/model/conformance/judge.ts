// Compares the outcome of a run with the model and with the recordings.

import type { ZooKeeperFamily } from '../../../src/model/family.js';
import { at } from '../../../src/model/invariant.js';
import { modelOutcome } from './model/model-outcome.js';
import {
  compareMoments,
  compareOutcomes,
  type Disagreement,
  forbiddenIn,
  type RealEnd,
  type RealMoment,
  type RealOutcome,
  wasSplit,
  wroteInVain,
} from './outcome.js';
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

/**
 * - `allowed`: the model can rest in this state.
 * - `unfinished`: something that the model requires has not happened yet.
 * - `forbidden`: a server serves or leads that can't.
 */
export type Standing = 'allowed' | 'unfinished' | 'forbidden';

/** Judges the last of the moments that a run has `seen` so far. `isKnown` names the contradictions that do not count. */
export function standingOf(
  seen: readonly RealMoment[],
  scenario: Scenario,
  family: ZooKeeperFamily,
  isKnown: (text: string) => boolean,
): Standing {
  const last = seen.length - 1;
  const ends = scenario.events.flatMap(({ kind }, index) => (kind === 'settle' ? [index + 1] : []));
  const { moments } = modelOutcome(
    { ...scenario, events: scenario.events.slice(0, at(ends, last)) },
    family,
    seen,
  );
  const [real, model] = [at(seen, last), at(moments, last)];
  const counts = ({ kind, text }: Disagreement): boolean => kind === 'contradiction' && !isKnown(text);
  if (forbiddenIn(real, model).some(counts)) return 'forbidden';
  return compareMoments(real, model).some(counts) ? 'unfinished' : 'allowed';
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
