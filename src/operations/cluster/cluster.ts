// The addresses of a cluster, and the time limits for questions to its hosts.

import { setMaxListeners } from 'node:events';
import type { Address } from '../../model/ensemble.js';
import type { Plan } from '../../planner/plan.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { refuseIfAborted } from '../problem.js';
import { startTimer, timeIsOver } from '../../time/limit.js';
import { seriesLimitMs } from '../../time/pace.js';

/**
 * All addresses of the cluster and the plan. Members of the target come first, because they outlast the run. Among them
 * come first those that keep their disk, because a rebuild can be the remedy for wrong data.
 */
export function knownAddresses(cluster: LiveCluster, plan: Plan | null): readonly Address[] {
  const planned = plan === null ? [] : [plan.to, plan.from, ...plan.stages.map((stage) => stage.ensemble)];
  const kept =
    plan?.to.filter(({ address }) => !plan.stages.some(({ fresh }) => fresh.includes(address))) ?? [];
  const members = [kept, ...planned, cluster.ensemble].flat().map((member) => member.address);
  return [...new Set([...members, ...cluster.hosts.listed])];
}

/**
 * A signal that aborts with `stop`, or after `ms`, which slow hosts raise. Any number of connections can listen to it.
 * It does not keep the process alive.
 */
export function deadline(ms: number, stop?: AbortSignal): AbortSignal {
  // Not `AbortSignal.timeout`: see src/time/limit.ts.
  const controller = new AbortController();
  const onTime = (limitMs: number): void => controller.abort(timeIsOver(limitMs));
  startTimer(() => seriesLimitMs(ms), onTime, { keepsAlive: false });
  if (stop?.aborted === true) controller.abort(stop.reason);
  stop?.addEventListener('abort', () => controller.abort(stop.reason), { once: true });
  setMaxListeners(0, controller.signal);
  return controller.signal;
}

/**
 * Reads something from hosts within `ms`. Throws if the caller has aborted `stop` meanwhile: every host then
 * seems to be silent, and the operation must not report that as a fault of the cluster.
 */
export async function within<T>(
  ms: number,
  stop: AbortSignal | undefined,
  read: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const result = await read(deadline(ms, stop));
  refuseIfAborted(stop);
  return result;
}

/** The cluster without the task that saves data before a run. */
export function withoutBackup(cluster: LiveCluster): LiveCluster {
  return {
    ...cluster,
    withHosts: async (...planned) => withoutBackup(await cluster.withHosts(...planned)),
    runTasks: (...about) => {
      const all = cluster.runTasks(...about);
      return { ...all, beforeRun: () => all.beforeRun().filter(({ kind }) => kind !== 'backup') };
    },
  };
}

/** For the checks that read the snapshots and logs of all members. Each host has a shorter limit of its own. */
export const deepCheckLimitMs: number = 2 * 3_600_000;
