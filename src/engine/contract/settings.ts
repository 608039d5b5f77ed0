// All time limits of a run.

import * as z from 'zod';

const ms = z.number().min(0);

/** All times in ms. */
export const runSettingsSchema = z.object({
  /** The `tickTime` of the ensemble. */
  tickMs: ms,
  /** The time between two samples of a gate. */
  pollMs: ms,
  /** The hold: how long all conditions of a gate must pass before the run takes a server down. */
  holdMs: ms,
  /** How long a gate can wait before the run stops. */
  gateLimitMs: ms,
  /** How long two servers can lead, or an unexpected server can answer, before the run stops. */
  toleranceMs: ms,
  /** How long a member can refuse connections outside its own step before the run stops. */
  downMs: ms,
  /** After so much time without an acknowledged write, the run stops before its next step. */
  unavailableBudgetMs: ms,
  /** An optional quiet time after each changed member. It begins when all services of the members run. */
  settleMs: ms.optional(),
});

export type RunSettings = Readonly<z.infer<typeof runSettingsSchema>>;

/**
 * The limits for servers that Exhibitor supervises. A step asks Exhibitor to start ZooKeeper at once, but the
 * limits allow for a request that fails. Exhibitor checks every 30 s, starts ZooKeeper at its first check,
 * reports that at the second, and restarts a server that does not serve for 40 s (`MonitorRunningInstance` in
 * dcos/exhibitor). So a member can be down for 90 s without a fault, and a restart without a quorum takes as
 * long. A gate polls once a second, because Mesos answers two requests per second.
 */
export function supervisedSettings(tickMs: number, expectedUnavailableMs: number): RunSettings {
  return {
    ...settingsFor(tickMs, expectedUnavailableMs),
    pollMs: 1000,
    holdMs: Math.max(5 * tickMs, 10_000),
    gateLimitMs: 10 * NOTIFICATION_BACK_OFF_MS,
    downMs: 2 * NOTIFICATION_BACK_OFF_MS,
    unavailableBudgetMs: 180_000 + 30 * expectedUnavailableMs,
  };
}

/**
 * How long running servers get for an election and a sync. After that, a gate predicts from the servers that
 * do serve which of the others can still join.
 */
export function joinGraceMs({ downMs, tickMs }: RunSettings): number {
  return Math.min(downMs, Math.max(10 * tickMs, 3000));
}

/**
 * Raises the time limit of a gate for servers that give a follower `syncTimeMs` to copy the data. The gate
 * must not give up before ZooKeeper does, even if the follower first waits for the back-off of an election.
 */
export function withSyncTime(settings: RunSettings, syncTimeMs: number | null): RunSettings {
  const minMs = (syncTimeMs ?? 0) + NOTIFICATION_BACK_OFF_MS;
  return { ...settings, gateLimitMs: Math.max(settings.gateLimitMs, minMs) };
}

/** The longest pause between a server's election messages (`FastLeaderElection.maxNotificationInterval`). */
const NOTIFICATION_BACK_OFF_MS = 60_000;

/**
 * The default limits for an ensemble with this `tickTime`. A gate holds for three ticks, because a leader
 * usually drops a silent follower within that time. The time limit of a gate is longer than the back-off of
 * an election.
 */
export function settingsFor(tickMs: number, expectedUnavailableMs: number): RunSettings {
  return {
    tickMs,
    pollMs: Math.max(125, Math.min(250, Math.round(tickMs / 8))),
    holdMs: 3 * tickMs,
    gateLimitMs: NOTIFICATION_BACK_OFF_MS + 60_000,
    toleranceMs: 2 * tickMs,
    downMs: Math.max(5 * tickMs, 3000),
    unavailableBudgetMs: 30_000 + 5 * expectedUnavailableMs,
  };
}
