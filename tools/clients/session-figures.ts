// What one session of a client library saw, computed from its events.

import * as z from 'zod';

/** A line of a client program: `SESSION KIND EPOCH_MS VALUE`. Only `verified` has a value: the writes that are missing. */
export const sessionEventSchema = z
  .tuple([
    z.coerce.number().int(),
    z.enum(['connected', 'disconnected', 'expired', 'acknowledged', 'hosts-set', 'verified']),
    z.coerce.number().int(),
    z.coerce.number().int(),
  ])
  .transform(([session, kind, atMs, value]) => ({ session, kind, atMs, value }));

export type SessionEvent = z.infer<typeof sessionEventSchema>;

export interface SessionFigures {
  readonly timeoutMs: number;
  readonly acknowledged: number;
  /** Acknowledged writes that the session did not find at its end. `unknown`: it reached no server then. */
  readonly lost: number | 'unknown';
  /** The longest time between two acknowledged writes, or between the last one and the stop. */
  readonly longestGapMs: number;
  /** The sum of all gaps above {@link shortestGapMs}. */
  readonly withoutWritesMs: number;
  readonly lostConnections: number;
  readonly expired: boolean;
}

/** The pause between two writes is 50 ms, and no election is shorter than 200 ms (`FastLeaderElection.finalizeWait`). */
export const shortestGapMs = 250;

/** `events`: those of one session, in order. Gaps are counted from `fromMs` until `toMs`. */
export function figuresOf(
  events: readonly SessionEvent[],
  timeoutMs: number,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
): SessionFigures {
  const ofKind = (wanted: SessionEvent['kind']) => events.filter(({ kind }) => kind === wanted);
  const writes = ofKind('acknowledged').map(({ atMs }) => atMs);
  const ends = [...writes.filter((atMs) => atMs > fromMs && atMs < toMs), toMs];
  const gaps = ends.map((atMs, index) => atMs - (ends[index - 1] ?? fromMs));
  return {
    timeoutMs,
    acknowledged: writes.length,
    lost: ofKind('verified')[0]?.value ?? 'unknown',
    longestGapMs: gaps.reduce((most, gapMs) => Math.max(most, gapMs), 0),
    withoutWritesMs: gaps.filter((gapMs) => gapMs > shortestGapMs).reduce((sum, gapMs) => sum + gapMs, 0),
    lostConnections: ofKind('disconnected').length,
    expired: ofKind('expired').length > 0,
  };
}
