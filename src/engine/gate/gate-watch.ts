// The timers of a gate. From one sample after another, they tell whether the conditions have passed for long
// enough, or whether something has been wrong for too long.
//
// - The hold is the time for which all conditions must pass, under one leader.
// - A break is a time in which a condition is open again, after all conditions had passed.
// - An alarm is a condition that shows a fault. It gets a short time to end by itself.

import type { Address } from '../../model/ensemble.js';
import type { Condition } from '../contract/expectation.js';
import type { RunSettings } from '../contract/settings.js';

/** The state between two samples. All times are in ms, on a clock that is never set. */
export interface WatchState {
  readonly startedAt: number;
  /** Since when all conditions have passed under one leader. Null while a condition is open. */
  readonly passingSince: number | null;
  /**
   * Since when the hold counts. That is `passingSince`, or earlier: see {@link WatchSample.areVotersReady}.
   */
  readonly holdingSince: number | null;
  readonly leader: Address | null;
  readonly leaderUptimeMs: number | null;
  /** Whether all conditions have passed at least once. Only then is an open condition a break. */
  readonly hasPassed: boolean;
  /** When the present break began. Null outside a break. */
  readonly brokenSince: number | null;
  readonly longestBreakMs: number;
  /** When each present alarm began, by the code of its condition. */
  readonly alarms: ReadonlyMap<string, number>;
}

export interface WatchSample {
  readonly at: number;
  readonly conditions: readonly Condition[];
  readonly leader: Address | null;
  readonly leaderUptimeMs: number | null;
  /**
   * When a new member last received data. The time limit counts from then. Default: the start of the gate.
   */
  readonly movedAt?: number | undefined;
  /**
   * Whether the hold already counts, because only conditions about new members without a vote are open. This
   * applies only until all conditions have passed once.
   */
  readonly areVotersReady?: boolean;
}

export type WatchVerdict =
  | { readonly kind: 'waiting'; readonly heldMs: number }
  | { readonly kind: 'held'; readonly heldMs: number; readonly longestBreakMs: number }
  | { readonly kind: 'broken'; readonly forMs: number }
  | { readonly kind: 'alarm'; readonly condition: Condition; readonly forMs: number }
  | { readonly kind: 'limit' };

/** The state before the first sample. With `hasPassed`, this watch continues one that has just passed. */
export function beginWatch(startedAt: number, hasPassed = false): WatchState {
  return {
    startedAt,
    hasPassed,
    passingSince: null,
    holdingSince: null,
    brokenSince: null,
    longestBreakMs: 0,
    leader: null,
    leaderUptimeMs: null,
    alarms: new Map(),
  };
}

/** The state in which the hold starts again with the next sample, although no condition was open. */
export function restartHold(state: WatchState): WatchState {
  return { ...state, passingSince: null, holdingSince: null };
}

/** How long all conditions must pass without a break, and how long a break can last. */
interface GateDuration {
  readonly holdMs: number;
  readonly breakMs: number;
}

/** The state and the verdict after one more sample. */
export function watch(
  state: WatchState,
  sample: WatchSample,
  duration: GateDuration,
  settings: RunSettings,
): { readonly state: WatchState; readonly verdict: WatchVerdict } {
  const passing = sample.conditions.every((condition) => condition.state === 'pass');
  const since = (before: number | null): number =>
    isSameTerm(state, sample) ? (before ?? sample.at) : sample.at;
  const passingSince = passing ? since(state.passingSince) : null;
  const holdingSince =
    passing || (sample.areVotersReady === true && !state.hasPassed) ? since(state.holdingSince) : null;
  const alarms = new Map(
    sample.conditions
      .filter((condition) => condition.state === 'alarm')
      .map((condition) => [condition.code, state.alarms.get(condition.code) ?? sample.at]),
  );
  const brokenSince = passing || !state.hasPassed ? null : (state.brokenSince ?? sample.at);
  const breakMs = state.brokenSince === null ? 0 : sample.at - state.brokenSince;
  const next = {
    ...state,
    hasPassed: state.hasPassed || passing,
    passingSince,
    holdingSince,
    brokenSince,
    longestBreakMs: Math.max(state.longestBreakMs, breakMs),
    alarms,
    leader: sample.leader,
    leaderUptimeMs: sample.leaderUptimeMs,
  };
  return { state: next, verdict: verdictOf(next, sample, duration, settings) };
}

/**
 * False after an election between two samples. If the same server won again, its uptime as leader has fallen.
 */
function isSameTerm(state: WatchState, sample: WatchSample): boolean {
  if (state.leader !== sample.leader) return false;
  return (
    state.leaderUptimeMs === null ||
    sample.leaderUptimeMs === null ||
    sample.leaderUptimeMs >= state.leaderUptimeMs
  );
}

function verdictOf(
  state: WatchState,
  sample: WatchSample,
  { holdMs, breakMs }: GateDuration,
  settings: RunSettings,
): WatchVerdict {
  for (const condition of sample.conditions) {
    const since = state.alarms.get(condition.code);
    if (condition.state !== 'alarm' || since === undefined) continue;
    const limitMs = alarmLimitMs(condition, settings);
    if (sample.at - since >= limitMs) return { kind: 'alarm', condition, forMs: sample.at - since };
  }
  const heldMs = sample.at - (state.holdingSince ?? sample.at);
  if (state.passingSince !== null) {
    const { longestBreakMs } = state;
    return heldMs >= holdMs ? { kind: 'held', heldMs, longestBreakMs } : { kind: 'waiting', heldMs };
  }
  if (state.brokenSince !== null && sample.at - state.brokenSince > breakMs)
    return { kind: 'broken', forMs: sample.at - state.brokenSince };
  const { movedAt = state.startedAt } = sample;
  if (sample.at - Math.max(state.startedAt, movedAt) >= settings.gateLimitMs) return { kind: 'limit' };
  return { kind: 'waiting', heldMs: Math.min(heldMs, holdMs) };
}

/**
 * How long an alarm can last. Data that differ and lost writes never recover, so they stop the run at once.
 */
export function alarmLimitMs({ failureCode }: Pick<Condition, 'failureCode'>, settings: RunSettings): number {
  if (failureCode === 'diverged' || failureCode === 'lost-writes') return 0;
  return failureCode === 'member-down' ? settings.downMs : settings.toleranceMs;
}
