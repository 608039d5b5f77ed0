// The commands that lead on after a run has stopped or was refused, if a member is lost and may never return.

import { type Address, addressesIn, idOf, noObservers, quorumOf } from '../../model/ensemble.js';
import { acceptsConnections } from '../../model/member-condition.js';
import { formatList } from '../../model/wording.js';
import type { Stage } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { goneIn } from '../../planner/stage-state.js';
import { restartFactsOf, rollingWorkOf } from '../../planner/work/stage-work.js';
import type { Failure, FailureCode } from '../contract/failure.js';
import {
  lossOptions,
  type LostMember,
  type OfferedCommand,
  rebuildCommand,
  recoverCommandFor,
  repairCommand,
} from '../contract/lost-member.js';
import { needsRebuild } from '../contract/member-checks.js';
import type { HostObservation } from '../contract/observation.js';
import {
  currentStage,
  hasChangedCluster,
  hostsOfOpenSteps,
  isRollback,
  type RunState,
  stepInFlight,
  stoppedHosts,
} from '../journal/run-state.js';
import {
  type ClusterSnapshot,
  conditionByPort,
  conditionIn,
  leadersOf,
  takeSnapshot,
} from '../observe/cluster-snapshot.js';
import { runningWithoutService } from '../observe/idle-members.js';
import type { ObservePorts } from '../observe/observe-stage.js';

/** The command that continues a run. */
export type RunDirection = 'resume' | 'rollback';

/** After these failures, nobody must change the ensemble before a person has looked at it. */
const needingPerson: readonly FailureCode[] = [
  'two-leaders',
  'lost-writes',
  'lock-lost',
  'journal-unwritable',
];

/**
 * The failure with the commands for the case that the members which do not serve now can't be repaired. `named`: members that
 * the operator has given up already. Read-only.
 */
export async function withWaysOn(
  { platform, signal }: Pick<ObservePorts, 'platform' | 'signal'>,
  state: RunState,
  failure: Failure,
  named: readonly LostMember[] = [],
): Promise<Failure> {
  const isOpen = ({ number }: Stage): boolean =>
    !state.stages.some((begun) => begun.number === number && begun.endedAt !== null);
  const stage = state.plan.stages.find(isOpen) ?? state.plan.stages.at(-1);
  if (stage === undefined || needingPerson.includes(failure.code) || signal.aborted) return failure;
  const observers = failure.code === 'observers' ? observersOf(state) : [];
  const addresses = [...new Set([...addressesIn(stage.from, stage.ensemble), ...observers])];
  const snapshot = await takeSnapshot(platform, addresses, signal, goneIn(state.plan, stage));
  const suspects = addresses
    .filter((address) => !named.some((member) => member.address === address))
    .flatMap((address) => lossOf(state, stage, snapshot, address));
  // A member that runs can be waiting for the vote of one that does not. If it is broken too, the next stop names it.
  const stopped = suspects.filter(
    ({ address }) => conditionIn(snapshot, address).kind !== 'runs-without-serving',
  );
  // The search for an order fails only after the gate has found each member as predicted.
  const hasPassedGate = failure.code === 'no-schedule' || failure.code === 'refuted';
  const found = stopped.length > 0 || hasPassedGate ? stopped : suspects;
  const lost = [...named, ...found];
  const hasBadData = found.length > 0 && (await needRebuilds({ platform, signal }, stage, lost));
  if (signal.aborted) return failure;
  const ways =
    found.length === 0
      ? waysWithoutLoss(state, failure, snapshot)
      : waysAfter(state, stage, lost, hasBadData);
  return ways.length === 0 ? failure : { ...failure, commands: [...ways, ...(failure.commands ?? [])] };
}

/** Whether each of these members stays in the ensemble, and can't serve again with the data on its disk. */
async function needRebuilds(
  { platform, signal }: Pick<ObservePorts, 'platform' | 'signal'>,
  { from, ensemble, fresh }: Stage,
  lost: readonly LostMember[],
): Promise<boolean> {
  const stays = ({ address, condition }: LostMember): boolean =>
    condition === 'down' &&
    !fresh.includes(address) &&
    [from, ensemble].every((list) => idOf(list, address) !== undefined);
  if (signal.aborted || !lost.every(stays)) return false;
  const members = lost.map(({ address }) => address);
  const { findings } = (await platform.examine({ depth: 'causes', members }, signal)).checks;
  return members.every((address) => findings.some((one) => one.host === address && needsRebuild(one)));
}

function observersOf({ plan, observers }: RunState): readonly Address[] {
  const served = observers.filter((observer) => observer.served);
  const added = (plan.observers ?? noObservers).to.filter(
    ({ address }) => idOf(observers, address) === undefined,
  );
  return addressesIn(served, added);
}

/** What the operator would have to declare about this server. Empty if it is as the run expects. */
function lossOf(
  state: RunState,
  stage: Stage,
  snapshot: ClusterSnapshot,
  address: Address,
): readonly LostMember[] {
  const host = snapshot.hosts.get(address);
  const answers = acceptsConnections(conditionByPort(snapshot.services, address));
  // The run has not logged in, because the machine should be gone.
  if (host === undefined) return answers ? [{ address, condition: 'down' }] : [];
  if (host.kind === 'unknown')
    return host.obstacle === 'no-answer' && !answers ? [{ address, condition: 'gone' }] : [];
  const { kind } = conditionIn(snapshot, address);
  if (kind === 'serves') return [];
  // A failed action shows a broken host. So does a new member that has not joined after its start.
  const last = stepInFlight(state);
  const isNew = idOf(stage.from, address) === undefined && !isRollback(state);
  if (last?.step.host === address && (last.result === 'failed' || isNew))
    return [{ address, condition: 'down' }];
  if (!shouldRun(state, stage, host)) return [];
  return kind === 'stopped' || failsToFollow(snapshot, host) ? [{ address, condition: 'down' }] : [];
}

/** False for a member whose server list does not have the leader yet: it can't follow before its own step. */
function failsToFollow(snapshot: ClusterSnapshot, { address, ensemble }: HostObservation): boolean {
  const knowsLeader = leadersOf(snapshot.services).some(
    (leader) => idOf(ensemble ?? [], leader) !== undefined,
  );
  return knowsLeader && runningWithoutService(snapshot, [address]).length > 0;
}

/** False for a member that has left, and for one that a later step starts. */
function shouldRun(
  state: RunState,
  { from, ensemble, fresh, number }: Stage,
  { address, hasData, running }: HostObservation,
): boolean {
  const isMember = idOf(ensemble, address) !== undefined;
  // An outgoing member can stop at any time. But while it runs, the gates wait for it.
  if (!isMember) return idOf(from, address) === undefined || running;
  const steps = state.stages.find((stage) => stage.number === number)?.steps ?? [];
  const isTouched =
    steps.some(({ step }) => step.host === address) || hostsOfOpenSteps(state).includes(address);
  const awaitsStart =
    stoppedHosts(state).includes(address) || (idOf(from, address) === undefined && !isTouched);
  return awaitsStart ? !fresh.includes(address) && !hasData : true;
}

/** `hasBadData`: only a rebuild repairs the members in `lost`. */
function waysAfter(
  state: RunState,
  stage: Stage,
  lost: readonly LostMember[],
  hasBadData: boolean,
): readonly OfferedCommand[] {
  const all = [...state.lost.filter((one) => !lost.some(({ address }) => address === one.address)), ...lost];
  const isLost = (address: Address): boolean => all.some((member) => member.address === address);
  const hasNoQuorum = [stage.from, stage.ensemble].every(
    (list) => addressesIn(list).filter((address) => !isLost(address)).length < quorumOf(list.length),
  );
  if (hasNoQuorum) return recovery(state, all);
  if (!hasChangedCluster(state)) {
    const members = lost.filter(({ address }) => idOf(stage.from, address) !== undefined);
    if (members.length === 0) return [];
    return [
      {
        command: repairCommand(members, state.clusterFile),
        purpose: `${ifLost(members)}, first make the ensemble whole`,
      },
    ];
  }
  const ways = waysOutOfStage(state, stage, lost);
  if (!hasBadData || all.length > lost.length) return ways;
  const hosts = lost.map(({ address }) => address);
  const abandon = {
    command: `succession runs --abandon ${state.run}`,
    purpose: `to rebuild ${formatList(hosts)}, first end this run`,
  };
  const rebuild = {
    command: rebuildCommand(hosts, state.clusterFile),
    purpose: `after the end of this run, rebuild ${formatList(hosts)}`,
  };
  return [...(restartsOnly(state, hosts) ? [abandon] : ways), rebuild];
}

/** The commands that rebuild members which still serve. */
export function waysToRebuild(state: RunState, hosts: readonly Address[]): readonly OfferedCommand[] {
  const names = formatList(hosts);
  return [
    { command: `succession rollback ${state.run}`, purpose: `to rebuild ${names}, first end this run` },
    { command: rebuildCommand(hosts, state.clusterFile), purpose: `after the end of this run, rebuild ${names}` },
  ];
}

/** Such a run leaves nothing half done if it ends at once. */
function restartsOnly({ plan }: RunState, hosts: readonly Address[]): boolean {
  return plan.stages
    .map(rollingWorkOf)
    .every(
      (work) =>
        work?.how.kind === 'restart' &&
        work.config.kind === 'none' &&
        work.servers.every((address) => hosts.includes(address)),
    );
}

/** The ways to end the stage without the lost members, the better one first. */
function waysOutOfStage(
  state: RunState,
  stage: Stage,
  lost: readonly LostMember[],
): readonly OfferedCommand[] {
  const isPresent = ({ address }: LostMember): boolean => idOf(stage.from, address) !== undefined;
  if (isRollback(state)) return [wayWithout(state, 'rollback', lost)];
  const [forward, back] = [wayWithout(state, 'resume', lost), wayWithout(state, 'rollback', lost)];
  const leaves = (member: LostMember): boolean =>
    isPresent(member) && idOf(stage.ensemble, member.address) === undefined;
  // Between two stages, the run has nothing to undo, and ends with the members that it has reached.
  if (lost.some(leaves) || currentStage(state) !== stage) return [forward];
  // A rollback brings a healthy member back in place of a lost new one.
  const isNew = (member: LostMember): boolean =>
    !isPresent(member) && idOf(stage.ensemble, member.address) !== undefined;
  // Restarts can wait until the ensemble is whole. Until then, each one costs a vote that is missing.
  const canWait = rollingWorkOf(stage) !== null && restartFactsOf(stage).versions === null;
  return lost.some(isNew) || canWait ? [back, forward] : [forward, back];
}

/** All members run and have no leader, or the run has given up members and now needs the consent to an outage. */
function waysWithoutLoss(
  state: RunState,
  { code }: Failure,
  { services }: ClusterSnapshot,
): readonly OfferedCommand[] {
  if (code === 'no-schedule' && state.lost.length > 0 && !isRollback(state))
    return [wayWithout(state, 'resume', state.lost), wayWithout(state, 'rollback', state.lost)];
  // A rollback can bring a stopped member back. If that has failed too, no quorum is left.
  const isLast = (code === 'gate-limit' && isRollback(state)) || code === 'member-down';
  const isLeaderless = leadersOf(services).length === 0 && isLast;
  return isLeaderless ? recovery(state, state.lost) : [];
}

/** `succession resume RUN --gone zk4`. */
export function wayWithout(
  { run }: RunState,
  direction: RunDirection,
  lost: readonly LostMember[],
): OfferedCommand {
  const what = direction === 'resume' ? 'finish the stage' : 'roll back';
  return {
    command: `succession ${direction} ${run}${lossOptions(lost)}`,
    purpose: `${ifLost(lost)}, ${what} without ${lost.length === 1 ? 'it' : 'them'}`,
  };
}

/** What is left if the run can go on in neither direction. */
export function lastResorts(state: RunState, lost: readonly LostMember[]): readonly OfferedCommand[] {
  const abandon = {
    command: `succession runs --abandon ${state.run}`,
    purpose:
      'if the run can’t go on while a quorum serves, end it; `succession status` then names the next command',
  };
  return [abandon, ...recovery(state, lost)];
}

function recovery({ plan, clusterFile }: RunState, lost: readonly LostMember[]): readonly OfferedCommand[] {
  if (!traitsOf(plan.platform).capabilities.recovery) return [];
  return [
    {
      command: recoverCommandFor(lost, clusterFile),
      purpose: 'if no quorum can serve again, start anew from the best disk',
    },
  ];
}

function ifLost(lost: readonly LostMember[]): string {
  const names = formatList(lost.map(({ address }) => address));
  const areGone = lost.every(({ condition }) => condition === 'gone');
  return areGone
    ? `if ${names} ${lost.length === 1 ? 'is' : 'are'} gone for good`
    : `if ${names} can’t be repaired now`;
}
