// All time limits of a run.

import * as z from 'zod';

const ms = z.number().min(0);

/** All times in ms. */
export const runSettingsSchema = z.object({
  /** ZooKeeper's own tick, from the cluster. */
  tickMs: ms,
  /** Between two samples of a gate. */
  pollMs: ms,
  /** How long a gate must hold before a server is taken down. */
  holdMs: ms,
  /** How long a gate can take before the run stops. */
  gateLimitMs: ms,
  /** How long two leaders, or an unexpected server, can be seen before the run stops. */
  toleranceMs: ms,
  /** How long a member that no step works on can refuse connections before the run stops. */
  downMs: ms,
  /** Time without an acknowledged write after which the run stops before its next step. */
  unavailableBudgetMs: ms,
  /** Quiet time after a changed member, once all services of the members run; absent: none. */
  settleMs: ms.optional(),
});

export type RunSettings = Readonly<z.infer<typeof runSettingsSchema>>;

/**
 * For servers that Exhibitor supervises. It checks every 30 s, starts ZooKeeper at its first check, reports that at the second,
 * and restarts a server that does not serve for 40 s (`MonitorRunningInstance` in dcos/exhibitor). So a member can be down for 90
 * s without a fault, and a restart without a quorum takes as long. Mesos answers two requests per second.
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

/** How long servers with open ports get for an election and a sync before the run predicts which of them can join. */
export function joinGraceMs({ downMs, tickMs }: RunSettings): number {
  return Math.min(downMs, Math.max(10 * tickMs, 3000));
}

/** For servers that give a follower `syncTimeMs` to copy the data: a gate lasts longer than that and the back-off of an election. */
export function withSyncTime(settings: RunSettings, syncTimeMs: number | null): RunSettings {
  const minMs = (syncTimeMs ?? 0) + NOTIFICATION_BACK_OFF_MS;
  return { ...settings, gateLimitMs: Math.max(settings.gateLimitMs, minMs) };
}

/** Longest interval between the notifications of an election (`FastLeaderElection.maxNotificationInterval`). */
const NOTIFICATION_BACK_OFF_MS = 60_000;

/**
 * The defaults for a tick: a gate holds for three ticks, in which the leader usually drops a silent follower, and its limit is
 * longer than the back-off of an election.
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
