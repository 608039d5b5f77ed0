// Observes the members for the dashboard while no process works on the run. Read-only.

import { addressesIn } from '../../model/ensemble.js';
import { type ServerReport, serverReports } from '../../model/server-report.js';
import type { RunFolder } from '../../engine/journal/run-folder.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { observeServices } from '../../engine/observe/cluster-snapshot.js';
import { stageAt } from '../../output/dashboard/ensemble-picture.js';
import type { MemberReports } from '../../output/dashboard/page-source.js';
import { deadline } from '../../operations/cluster/cluster.js';
import { readCluster } from '../../operations/cluster/cluster-file.js';
import { clusterFileOfRun } from '../../operations/trusted-files.js';

/** Observes the members of the run; null when that is impossible. */
export type ObserveMembers = (state: RunState, folder: RunFolder) => Promise<readonly ServerReport[] | null>;

/** In ms, between two observations. */
const POLL_MS = 2000;

/** The newest observation. */
export interface MembersWatch {
  /** Null while a process works on the run, after the run, and when the members can't be observed. */
  readonly read: () => MemberReports | null;
  /** Starts an observation when it is time. Can be called often. */
  readonly follow: (state: RunState | null, process: 'alive' | 'none') => void;
}

/**
 * `now` dates the observations. The pause uses a monotonic clock, because operators can change the other one.
 */
export function watchMembers(
  observe: (state: RunState) => ReturnType<ObserveMembers>,
  now: () => number,
): MembersWatch {
  let newest: MemberReports | null = null;
  let nextAt = 0;
  const refresh = async (state: RunState): Promise<void> => {
    nextAt = Number.POSITIVE_INFINITY;
    const services = await observe(state).catch(() => null);
    newest = services && { at: now(), services };
    nextAt = performance.now() + POLL_MS;
  };
  return {
    read: () => newest,
    follow: (state, process) => {
      const isOver = state?.status === 'finished' || state?.status === 'abandoned';
      if (state === null || isOver || process === 'alive') newest = null;
      else if (performance.now() >= nextAt) void refresh(state);
    },
  };
}

/** Uses the copy of the cluster file in the folder of the run. A simulation has none. */
export const observeByClusterFile: ObserveMembers = async (state, folder) => {
  const stage = stageAt(state);
  if (state.clusterFile === '' || stage === undefined) return null;
  const cluster = await readCluster(clusterFileOfRun(folder));
  const isKnown = (address: string): boolean =>
    cluster.hosts.others === 'allowed' || cluster.hosts.listed.includes(address);
  const members = addressesIn(stage.from, stage.ensemble).filter(isKnown);
  const services = await observeServices(cluster.platformFor([]), members, deadline(5000));
  return serverReports(services);
};
