// Recognises a server that copies the data as an unlisted observer.

import { type Address, idOf } from '../../model/ensemble.js';
import type { ServerState } from '../../model/stage.js';
import type { Stage } from '../../planner/plan.js';
import type { StageState } from '../../planner/stage-state.js';
import { type HostObservation } from '../contract/observation.js';
import { stampOf } from '../contract/action.js';
import type { RunState } from '../journal/run-state.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';

/** What the journal says about the seeds of a stage. */
export interface SeedContext {
  /** Hosts that the stage seeds before it installs them. */
  readonly planned: readonly Address[];
  /** The stamp on their disks. */
  readonly stamp: string;
  /** Started since the run was started or resumed. Another one that does not serve is started again, with new files. */
  readonly started: readonly Address[];
}

/** The seeds of a stage, or of the stage that a rollback undoes. */
export function seedContext(state: RunState, stage: Stage): SeedContext {
  const { run, undoes, resumes } = state;
  const number = undoes === null ? stage.number : undoes;
  const steps = state.stages.find((begun) => begun.number === stage.number)?.steps ?? [];
  return {
    planned: stage.steps.filter(({ kind }) => kind === 'seed').map(({ host }) => host),
    stamp: stampOf(run, number),
    started: steps
      .filter(({ step, session }) => step.kind === 'seed' && session === resumes)
      .map(({ step }) => step.host),
  };
}

/**
 * The state of a host with the disk of a seed; null: it has no such disk. Its `myid` is in neither server list. A seed that does
 * not run, or that another process of the run has started and that does not serve, must be started again.
 */
export function seedState(
  { seeds, stage }: { readonly seeds?: SeedContext; readonly stage: Stage },
  { services }: Pick<ClusterSnapshot, 'services'>,
  { address, stamp, serverId, running }: HostObservation,
): ServerState | null {
  const ids = [stage.from, stage.ensemble].map((ensemble) => idOf(ensemble, address));
  if (stamp !== seeds?.stamp || serverId === null || ids.includes(serverId)) return null;
  const leaves = ids[1] === undefined;
  const copies = running && (seeds.started.includes(address) || services.get(address)?.mode != null);
  return {
    address,
    holds: ids[0] === undefined || leaves ? 'nothing' : 'from',
    running: false,
    fenced: false,
    installed: false,
    seeded: copies || leaves,
  };
}

/**
 * The stamp of a second server beside the leader. It copies the data that the rebuild must remove, so it only tests the host. An
 * install deletes a copy that has another stamp than its own, whatever has happened in between.
 */
export function leaderCopyStamp(stamp: string): string {
  return `${stamp}/leader`;
}

/**
 * Whether a second server copies the data for a member that the stage rebuilds. One that another process of the run has started must have
 * all data. In a container it ends with the member, so a complete copy also counts after the run has stopped that. If the
 * member gains or loses the leadership, its second server starts again.
 */
export function hasSecondServer(
  { seeds, stopped = [] }: { readonly seeds?: SeedContext; readonly stopped?: readonly Address[] },
  { services }: Pick<ClusterSnapshot, 'services'>,
  { address, secondServer, running }: HostObservation,
): boolean {
  if (seeds === undefined || secondServer === undefined) return false;
  const { stamp, isComplete } = secondServer;
  const ofLeader = leaderCopyStamp(seeds.stamp);
  if (!running && stopped.includes(address)) return isComplete && [seeds.stamp, ofLeader].includes(stamp);
  if (stamp !== (services.get(address)?.mode === 'leader' ? ofLeader : seeds.stamp)) return false;
  return secondServer.running && (isComplete || seeds.started.includes(address));
}

/** Whether a member with a second server has gained or lost the leadership since `stageState` was observed. */
export function isCopyOutdated({ servers, leader }: StageState, leaderNow: Address | null): boolean {
  return servers.some(
    (one) =>
      one.hasSecondServer === true && one.running && (one.address === leader) !== (one.address === leaderNow),
  );
}
