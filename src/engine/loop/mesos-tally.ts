// Adds up for how long Mesos had no leading master, from the samples that the gates take anyway.
//
// A gate asks about once a second, but nobody asks while an action runs on a host. Example: a master leads before
// the action, and one leads 30 s later. Mesos can have had no leader in between, so these 30 s are unknown.

import type { Condition, MesosLeadership } from '../contract/expectation.js';
import type { MesosTimes } from '../journal/events.js';

/** The last sample, and the time in each state up to it, in ms. */
export interface MesosTally {
  /** Null before the first sample. `atMs` is by `elapsedMs`. */
  readonly last: { readonly leader: MesosLeadership; readonly atMs: number } | null;
  readonly ms: Readonly<Record<MesosLeadership, number>>;
}

export const emptyTally: MesosTally = { last: null, ms: { elected: 0, none: 0, unknown: 0 } };

/** A sample counts until the next one, if that comes within this time. Mesos needs 10 s to change its leader. */
const sampleLastsMs = 5000;

/**
 * The tally after one more sample of a gate. A longer time between two samples counts as leaderless if both
 * found no leader, and otherwise as unknown.
 */
export function withSample(tally: MesosTally, conditions: readonly Condition[], atMs: number): MesosTally {
  const leader = conditions.find(({ mesosLeader }) => mesosLeader !== undefined)?.mesosLeader;
  if (leader === undefined) return tally;
  const { last, ms } = tally;
  if (last === null) return { last: { leader, atMs }, ms };
  const passedMs = atMs - last.atMs;
  const isKnown = passedMs <= sampleLastsMs || (last.leader === 'none' && leader === 'none');
  const state = isKnown ? last.leader : 'unknown';
  return { last: { leader, atMs }, ms: { ...ms, [state]: ms[state] + passedMs } };
}

/** Counts from zero again, beginning at the last sample. */
export function restartTally({ last }: MesosTally): MesosTally {
  return { ...emptyTally, last };
}

/**
 * The times for the record of a step that took `tookMs`; null if no gate has asked Mesos. If an earlier process
 * began the step, the tally covers only its end, and the rest is unknown.
 */
export function mesosTimesOf({ last, ms }: MesosTally, tookMs: number): MesosTimes | null {
  if (last === null) return null;
  const unknownMs = Math.max(ms.unknown, tookMs - ms.elected - ms.none);
  return { leaderlessMs: Math.round(ms.none), unknownMs: Math.round(unknownMs) };
}
