// Adds up for how long the dependent service had no leader, from the answers of its hosts.

import type { Address } from '../../model/ensemble.js';
import type { DependentReading, DependentState, DependentTimes } from '../contract/dependent.js';

/** The last answer of each member. `quorum`: by the server list of that member. */
export type DependentAnswers = ReadonlyMap<
  Address,
  { readonly state: DependentState; readonly quorum: number }
>;

interface Sample extends Pick<DependentReading, 'state' | 'leader'> {
  readonly isBelowQuorum: boolean;
}

type Times = { readonly [Field in keyof DependentTimes]-?: number };

/** All moments are by `elapsedMs`. */
export interface DependentTally {
  readonly last: Sample;
  readonly atMs: number;
  /** When `last.state` began. */
  readonly sinceMs: number;
  /** The last sample that showed who leads, or that nobody does. */
  readonly known: Sample | null;
  readonly times: Times;
}

const noTimes: Times = { leaderlessMs: 0, unknownMs: 0, watchedMs: 0, belowQuorumMs: 0, leaderChanges: 0 };

/** A sample counts until the next one, unless this process was suspended in between. */
const sampleLastsMs = 5000;

/** The tally after one more sample. `tally` is null before the first. */
export function withAnswers(
  tally: DependentTally | null,
  answers: DependentAnswers,
  atMs: number,
): DependentTally {
  const now = sampleOf(answers, tally?.last.leader ?? null);
  const known = now.state === 'unknown' ? (tally?.known ?? null) : now;
  if (tally === null) return { last: now, atMs, sinceMs: atMs, known, times: noTimes };
  const { last, times } = tally;
  const passedMs = atMs - tally.atMs;
  const isKnown = passedMs <= sampleLastsMs;
  const when = (holds: boolean): number => (holds ? passedMs : 0);
  const isChange = now.leader !== null && tally.known !== null && now.leader !== tally.known.leader;
  return {
    last: now,
    atMs,
    sinceMs: now.state === last.state ? tally.sinceMs : atMs,
    known,
    times: {
      leaderlessMs: times.leaderlessMs + when(isKnown && last.state === 'leaderless'),
      unknownMs: times.unknownMs + when(!isKnown || last.state === 'unknown'),
      watchedMs: times.watchedMs + passedMs,
      belowQuorumMs: times.belowQuorumMs + when(isKnown && last.isBelowQuorum),
      leaderChanges: times.leaderChanges + (isChange ? 1 : 0),
    },
  };
}

/** The answers have different ages, so two members can seem to lead. Then `former` counts until its next answer. */
function sampleOf(answers: DependentAnswers, former: Address | null): Sample {
  const all = [...answers].map(([address, answer]) => ({ address, ...answer }));
  const leaders = all.filter(({ state }) => state === 'leads').map(({ address }) => address);
  const leader = leaders.includes(former ?? '') ? former : (leaders[0] ?? null);
  const canRun = all.filter(({ state }) => state !== 'stopped');
  const isBelowQuorum = canRun.length < Math.min(...canRun.map(({ quorum }) => quorum));
  if (leader !== null) return { state: 'led', leader, isBelowQuorum };
  const isSilent = all.some(({ state }) => state === 'unknown');
  return { state: isSilent ? 'unknown' : 'leaderless', leader, isBelowQuorum };
}

/** What the tally has counted since `earlier`, in whole ms. */
export function timesSince({ times }: DependentTally, earlier: DependentTally | null): DependentTimes {
  const since = (field: keyof Times): number =>
    Math.round(times[field]) - Math.round(earlier?.times[field] ?? 0);
  return {
    leaderlessMs: since('leaderlessMs'),
    unknownMs: since('unknownMs'),
    watchedMs: since('watchedMs'),
    belowQuorumMs: since('belowQuorumMs'),
    leaderChanges: since('leaderChanges'),
  };
}

export function readingOf({
  last: { state, leader },
  atMs,
  sinceMs,
  times,
}: DependentTally): DependentReading {
  return { state, leader, forMs: atMs - sinceMs, leaderlessMs: times.leaderlessMs };
}
