// Recognises seeds on the hosts of a stage.
//
// A seed is a new member that copies the data before any member stops. It runs as an observer whose id is in
// no server list, so it can't vote. If the stage rebuilds a member, the seed runs beside that member as a
// second server, with other ports and folders.

import { type Address, idOf } from '../../model/ensemble.js';
import type { MemberCondition } from '../../model/member-condition.js';
import { seedOf, type ServerState, withSeed } from '../../model/stage.js';
import type { Stage } from '../../planner/plan.js';
import type { StageState } from '../../planner/stage-state.js';
import type { HostObservation } from '../contract/observation.js';
import { firstSeedId, stampOf } from '../contract/action.js';
import { type RunState, stepsTakenIn } from '../journal/run-state.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';

/** What the journal says about the seeds of a stage. */
export interface SeedContext {
  /** The hosts that get a seed before their install. */
  readonly planned: readonly Address[];
  /** The stamp that marks the disk of a seed. */
  readonly stamp: string;
  /**
   * The seeds that this process of the run has started. If a seed from before a resume does not serve, the
   * run starts it again with new files.
   */
  readonly started: readonly Address[];
}

/** The seeds of a stage, or of the stage that a rollback undoes. */
export function seedContext(state: RunState, stage: Stage): SeedContext {
  const { run, undoes, resumes } = state;
  const steps = stepsTakenIn(state, stage);
  return {
    planned: stage.steps.filter(({ kind }) => kind === 'seed').map(({ host }) => host),
    stamp: stampOf(run, undoes ?? stage.number),
    started: steps
      .filter(({ step, session }) => step.kind === 'seed' && session === resumes)
      .map(({ step }) => step.host),
  };
}

/**
 * The state of a host that has the disk of a seed, or null for any other host. Such a disk has the stamp of
 * the stage, and a `myid` that is in neither server list. The seed is `interrupted`, and starts
 * again, if it has stopped, or it is from before a resume and does not serve.
 */
export function seedState(
  { seeds, stage }: { readonly seeds?: SeedContext; readonly stage: Stage },
  { address, stamp, serverId, running }: HostObservation,
  condition: MemberCondition,
): ServerState | null {
  const ids = [stage.from, stage.ensemble].map((ensemble) => idOf(ensemble, address));
  const leaves = ids[1] === undefined;
  // In a half-done change, a host that leaves can have the seed of an abandoned run.
  const isOurs = stamp === seeds?.stamp || (leaves && isSeedOfAnyRun({ stamp, serverId }));
  if (!isOurs || serverId === null || ids.includes(serverId)) return null;
  const copies = condition.kind === 'serves' || (running && seeds?.started.includes(address) === true);
  const holds = ids[0] === undefined || leaves ? 'nothing' : 'from';
  return withSeed(
    { address, holds, running: false, fenced: false, installed: false },
    copies || leaves ? 'started' : 'interrupted',
  );
}

/** Whether some run has written this disk, and has given it the id of a seed. */
export function isSeedOfAnyRun({ stamp, serverId }: Pick<HostObservation, 'stamp' | 'serverId'>): boolean {
  return stamp !== null && serverId !== null && serverId >= firstSeedId;
}

/**
 * The stamp of a second server beside the leader. That server copies the leader's own data, which the rebuild
 * must remove, so it only tests the host. An install deletes a copy that has another stamp than the install
 * itself. So this copy is never used, whoever leads by then.
 */
export function leaderCopyStamp(stamp: string): string {
  return `${stamp}/leader`;
}

/**
 * Whether a member that the stage rebuilds has a usable second server. If not, the run starts one again.
 *
 * - A second server from before a resume counts only if its copy is complete.
 * - Its stamp must fit the member's present role, so it starts again if the member gains or loses the
 *   leadership.
 * - After the run has stopped the member, a complete copy is enough. In a container, the second server ends
 *   together with the member.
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

/**
 * Whether a member with a second server has gained or lost the leadership since the state was observed. The
 * copy then has the wrong stamp (see {@link leaderCopyStamp}), and the run must observe the stage again.
 */
export function isCopyOutdated({ servers, leader }: StageState, leaderNow: Address | null): boolean {
  return servers.some(
    (server) =>
      seedOf(server) === 'second-server' &&
      server.running &&
      (server.address === leader) !== (server.address === leaderNow),
  );
}
