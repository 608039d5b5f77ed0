// Decides from one sample after another whether a gate has held long enough, or an alarm has lasted too long.

import type { Address } from '../../model/ensemble.js';
import type { Condition } from '../contract/expectation.js';
import type { RunSettings } from '../contract/settings.js';

/** State between two samples. Times in ms on a clock that is never set. */
export interface WatchState {
  readonly startedAt: number;
  /** Since when every condition has passed under one leader. */
  readonly passingSince: number | null;
  /** Since when the hold counts: `passingSince`, or earlier by steady samples. */
  readonly steadySince: number | null;
  readonly leader: Address | null;
  readonly leaderUptimeMs: number | null;
  /** Whether every condition has passed before. Only then is an open condition a break. */
  readonly hasPassed: boolean;
  /** When the present break began; null: there is none. */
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
  /** When a new member last received data. The limit of the gate counts from then; absent: no member copies data. */
  readonly movedAt?: number | undefined;
  /** Only conditions about new members without a vote are open. Until all have passed once, the hold then counts already. */
  readonly isSteady?: boolean;
}

export type WatchVerdict =
  | { readonly kind: 'waiting'; readonly heldMs: number }
  | { readonly kind: 'held'; readonly heldMs: number; readonly longestBreakMs: number }
  | { readonly kind: 'broken'; readonly forMs: number }
  | { readonly kind: 'alarm'; readonly condition: Condition; readonly forMs: number }
  | { readonly kind: 'limit' };

/** The state before the first sample. `hasPassed`: every condition passed right before, in another watch. */
export function beginWatch(startedAt: number, hasPassed = false): WatchState {
  return {
    startedAt,
    hasPassed,
    passingSince: null,
    steadySince: null,
    brokenSince: null,
    longestBreakMs: 0,
    leader: null,
    leaderUptimeMs: null,
    alarms: new Map(),
  };
}

/** How long all conditions must hold without a break, and how long a break can last. Both in ms. */
export interface GateDuration {
  readonly holdMs: number;
  readonly breakMs: number;
}

/** The state and the verdict after one more sample. */
export function watch(
  state: WatchState,
  sample: WatchSample,
  hold: GateDuration,
  settings: RunSettings,
): { readonly state: WatchState; readonly verdict: WatchVerdict } {
  const passing = sample.conditions.every((condition) => condition.state === 'pass');
  const since = (before: number | null): number =>
    isSameTerm(state, sample) ? (before ?? sample.at) : sample.at;
  const passingSince = passing ? since(state.passingSince) : null;
  const steadySince =
    passing || (sample.isSteady === true && !state.hasPassed) ? since(state.steadySince) : null;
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
    steadySince,
    brokenSince,
    longestBreakMs: Math.max(state.longestBreakMs, breakMs),
    alarms,
    leader: sample.leader,
    leaderUptimeMs: sample.leaderUptimeMs,
  };
  return { state: next, verdict: verdictOf(next, sample, hold, settings) };
}

/** Another leader, or a shorter uptime, shows an election between two samples. */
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
    const limit = patienceMs(condition, settings);
    if (sample.at - since >= limit) return { kind: 'alarm', condition, forMs: sample.at - since };
  }
  const heldMs = sample.at - (state.steadySince ?? sample.at);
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

/** How long an alarm can last. Different data and lost writes never recover by themselves. */
export function patienceMs({ failureCode }: Pick<Condition, 'failureCode'>, settings: RunSettings): number {
  if (failureCode === 'diverged' || failureCode === 'lost-writes') return 0;
  return failureCode === 'member-down' ? settings.downMs : settings.toleranceMs;
}
