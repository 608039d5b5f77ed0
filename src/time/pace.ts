// How the time limits of one operation follow the speed of its hosts.
//
// Callers name the limit that fits a quick host. Only answers raise it, so a dead host adds nothing. All hosts share one
// pace: the cause is often common to them, as a jump host, a directory of accounts or an API server is.
//
// Hosts are slow during incidents, but a long fixed limit would make every command wait for a dead host. The cost: beside one slow
// host, a host that hangs is given up later. And the first answer must come within the usual limit, or within `commandTimeout`.

import { AsyncLocalStorage } from 'node:async_hooks';

interface Pace {
  /** The longest time that an answer has taken. */
  slowestMs: number;
  /** `commandTimeout` of the cluster file. */
  chosenMs: number;
}

const current = new AsyncLocalStorage<Pace>();

/** Outside of an operation, nothing is remembered. */
const presentPace = (): Pace => current.getStore() ?? { slowestMs: 0, chosenMs: 0 };

/** A laptop that sleeps during a call must not raise the limits to hours. */
const longestCountedMs = 30_000;

/** Does `work` with a pace of its own. */
export function withOwnPace<T>(work: () => T): T {
  return current.run({ slowestMs: 0, chosenMs: 0 }, work);
}

/** Begins to time a login or a call that a quick host answers at once. Call the result if the answer comes. */
export function timeAnswer(): () => void {
  const [pace, askedAtMs] = [presentPace(), performance.now()];
  return () => {
    pace.slowestMs = Math.max(pace.slowestMs, Math.min(performance.now() - askedAtMs, longestCountedMs));
  };
}

/** From now on, each command of this operation gets at least this long. */
export function allowCommands(limitMs: number): void {
  const pace = presentPace();
  pace.chosenMs = Math.max(pace.chosenMs, limitMs);
}

/** For the wait that ends the attempt on a dead host. Only the cluster file raises it. */
export function chosenLimitMs(usualMs: number): number {
  return Math.max(usualMs, presentPace().chosenMs);
}

/** For one login, command or request. Each second of an answer beyond 2 s adds 4 s: after 8 s, 10 s become 34 s. */
export function commandLimitMs(usualMs: number): number {
  return chosenLimitMs(usualMs + 4 * Math.max(0, Math.floor(presentPace().slowestMs / 1000) - 2) * 1000);
}

/** For many commands in a row. `usualMs` assumes that each takes up to 1 s, and is given up after 10 s. */
export function seriesLimitMs(usualMs: number): number {
  const { slowestMs, chosenMs } = presentPace();
  return Math.round(usualMs * Math.max(1, slowestMs / 1000, chosenMs / 10_000));
}
