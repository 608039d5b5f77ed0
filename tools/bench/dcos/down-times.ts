// Turns the samples of a poller into lengths of time.

import type { ZooKeeperState } from './ask-masters.js';

export interface Sample<Value> {
  readonly atMs: number;
  readonly value: Value;
}

/** Both times begin when the client port closes. */
export interface DownTime {
  /** Until the port is open again. */
  readonly closedMs: number;
  /** Until the server is a leader or a follower again. It can have to wait for the upgrade of another master. */
  readonly notServingMs: number;
}

/**
 * How long one ZooKeeper was down in the upgrade that began at `fromMs`. An election does not count, because the port stays
 * open. A server that never returns is down until `endMs`. Null: the port was never seen to close.
 */
export function timeDown(
  samples: readonly Sample<ZooKeeperState['kind']>[],
  fromMs: number,
  endMs: number,
): DownTime | null {
  const closed = samples.find(({ atMs, value }) => atMs >= fromMs && value === 'closed');
  if (closed === undefined) return null;
  const open = samples.filter(({ atMs, value }) => atMs > closed.atMs && value !== 'closed');
  const serving = open.find(({ value }) => value !== 'not-serving');
  return {
    closedMs: (open[0]?.atMs ?? endMs) - closed.atMs,
    notServingMs: (serving?.atMs ?? endMs) - closed.atMs,
  };
}

/** The time in which no master led, in ms. The value of a sample holds until the next sample of the same master. */
export function timeWithoutLeader(masters: readonly (readonly Sample<boolean>[])[], endMs: number): number {
  const samples = masters
    .flatMap((own, master) => own.map((sample) => ({ ...sample, master })))
    .filter(({ atMs }) => atMs < endMs)
    .toSorted((a, b) => a.atMs - b.atMs);
  const leaders = new Set<number>();
  let totalMs = 0;
  for (const [index, { atMs, value, master }] of samples.entries()) {
    if (value) leaders.add(master);
    else leaders.delete(master);
    if (leaders.size === 0) totalMs += (samples[index + 1]?.atMs ?? endMs) - atMs;
  }
  return totalMs;
}

/** The longest time between two events, in ms. A gap that reaches into the time from `fromMs` to `endMs` counts in full. */
export function longestTimeBetween(eventsMs: readonly number[], fromMs: number, endMs: number): number {
  const sorted = eventsMs.toSorted((a, b) => a - b);
  const moments = [
    sorted.findLast((atMs) => atMs <= fromMs) ?? fromMs,
    ...sorted.filter((atMs) => fromMs < atMs && atMs < endMs),
    sorted.find((atMs) => atMs >= endMs) ?? endMs,
  ];
  return Math.max(...moments.map((atMs, index) => atMs - (moments[index - 1] ?? atMs)));
}
