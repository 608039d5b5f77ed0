// Turns the samples of a poller into lengths of time.

import type { ZooKeeperState } from './ask-masters.js';

export interface Sample<Value> {
  readonly atMs: number;
  readonly value: Value;
}

/**
 * How long each restart of one ZooKeeper took, in ms: from the first sample with a closed port until the server serves
 * again. An election is no restart, because the port stays open. A server that never returns is down until `endMs`.
 */
export function restartTimes(
  samples: readonly Sample<ZooKeeperState['kind']>[],
  endMs: number,
): readonly number[] {
  const times: number[] = [];
  let closedAtMs: number | null = null;
  for (const { atMs, value } of samples) {
    if (value === 'closed') closedAtMs ??= atMs;
    else if (value !== 'not-serving' && closedAtMs !== null) {
      times.push(atMs - closedAtMs);
      closedAtMs = null;
    }
  }
  return closedAtMs === null ? times : [...times, endMs - closedAtMs];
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
