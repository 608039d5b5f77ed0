// Describes a run that has stopped or was refused for `advise`: which members are lost, and how it can end without them.

import { type Address, addressesIn, idOf, noObservers, quorumOf } from '../../model/ensemble.js';
import { acceptsConnections } from '../../model/member-condition.js';
import type { Stage } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { goneIn } from '../../planner/stage-state.js';
import { restartFactsOf, rollingWorkOf, workOn } from '../../planner/work/stage-work.js';
import { advise, type Trouble, waysOut } from '../contract/advise.js';
import type { Failure, FailureCode } from '../contract/failure.js';
import type { LostMember } from '../contract/lost-member.js';
import type { MemberFinding } from '../contract/member-checks.js';
import { offer, type OfferedCommand, type RunDirection } from '../contract/next-command.js';
import type { HostObservation } from '../contract/observation.js';
import {
  currentStage,
  hasChangedCluster,
  hasStageEnded,
  hostsOfOpenSteps,
  isRollback,
  type RunState,
  stepInFlight,
  stepsTakenIn,
  stoppedHosts,
} from '../journal/run-state.js';
import { heldLeader } from '../observe/can-stall.js';
import {
  type ClusterSnapshot,
  conditionByPort,
  conditionIn,
  isSilent,
  leadersOf,
  takeSnapshot,
} from '../observe/cluster-snapshot.js';
import { runningWithoutService } from '../observe/idle-members.js';
import type { ObservePorts } from '../observe/observe-stage.js';
import { unstartableOnHosts } from '../observe/server-lists.js';
import { undoneStep } from '../observe/undone-steps.js';
import { stagesOfChange } from '../../planner/work/added-restarts.js';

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
export async function withNextCommands(
  { platform, signal }: Pick<ObservePorts, 'platform' | 'signal'>,
  state: RunState,
  failure: Failure,
  named: readonly LostMember[] = [],
): Promise<Failure> {
  const stage = state.plan.stages.find((one) => !hasStageEnded(state, one)) ?? state.plan.stages.at(-1);
  if (stage === undefined || !mayGiveUp(state, stage, failure) || signal.aborted) return failure;
  const addresses = serversAbout(state, stage, failure);
  const snapshot = await takeSnapshot(platform, addresses, signal, goneIn(state.plan, stage));
  // A run without that member would not watch it, and give its id away.
  if (undoneStep(state, stage, snapshot) !== null) return failure;
  const suspects = addresses
    .filter((address) => !named.some((member) => member.address === address))
    .filter((address) => address !== heldLeader(state) || leadersOf(snapshot.services).length > 0)
    .flatMap((address) => lossOf(state, stage, snapshot, address));
  // A member that runs can be waiting for the vote of one that does not. If it is broken too, the next stop names it.
  const stopped = suspects.filter(
    ({ address }) => conditionIn(snapshot, address).kind !== 'runs-without-serving',
  );
  // The search for an order fails only after the gate has found each member as predicted.
  const hasPassedGate = failure.code === 'no-schedule' || failure.code === 'refuted';
  const found = stopped.length > 0 || hasPassedGate ? stopped : suspects;
  const lost = [...named, ...found];
  const findings = found.length > 0 ? await causesOf({ platform, signal }, stage, lost) : [];
  if (signal.aborted) return failure;
  const ways =
    found.length === 0
      ? waysWithoutLoss(state, failure, snapshot)
      : adviseRun(state, {
          ...troubleIn(state, stage, snapshot, lost),
          findings,
          unstartable: unstartableOnHosts(snapshot, stage.from),
        });
  return ways.length === 0 ? failure : { ...failure, commands: [...ways, ...(failure.commands ?? [])] };
}

/** A StatefulSet starts each of its pods again, so no member can be given up while its size changes. */
function mayGiveUp({ plan }: RunState, stage: Stage, { code }: Failure): boolean {
  return !needingPerson.includes(code) && workOn(plan.platform, stage).kind !== 'resize';
}

function serversAbout(state: RunState, { from, ensemble }: Stage, { code }: Failure): readonly Address[] {
  return [...new Set([...addressesIn(from, ensemble), ...(code === 'observers' ? observersOf(state) : [])])];
}

/** Why the members do not serve. It matters only if each of them stays in the ensemble, because only then a rebuild helps. */
async function causesOf(
  { platform, signal }: Pick<ObservePorts, 'platform' | 'signal'>,
  { from, ensemble, fresh }: Stage,
  lost: readonly LostMember[],
): Promise<readonly MemberFinding[]> {
  const stays = ({ address, condition }: LostMember): boolean =>
    condition === 'down' &&
    !fresh.includes(address) &&
    [from, ensemble].every((list) => idOf(list, address) !== undefined);
  if (signal.aborted || !lost.every(stays)) return [];
  const members = lost.map(({ address }) => address);
  return (await platform.examine({ depth: 'causes', members }, signal)).checks.findings;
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
  if (host.kind === 'unknown') return isSilent(snapshot, address) ? [{ address, condition: 'gone' }] : [];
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
function shouldRun(state: RunState, stage: Stage, { address, hasData, running }: HostObservation): boolean {
  const { from, ensemble, fresh } = stage;
  const isMember = idOf(ensemble, address) !== undefined;
  // An outgoing member can stop at any time. But while it runs, the gates wait for it.
  if (!isMember) return idOf(from, address) === undefined || running;
  const steps = stepsTakenIn(state, stage);
  const isTouched =
    steps.some(({ step }) => step.host === address) || hostsOfOpenSteps(state).includes(address);
  const awaitsStart =
    stoppedHosts(state).includes(address) || (idOf(from, address) === undefined && !isTouched);
  return awaitsStart ? !fresh.includes(address) && !hasData : true;
}

function troubleIn(
  state: RunState,
  stage: Stage,
  snapshot: ClusterSnapshot,
  lost: readonly LostMember[],
): Pick<Trouble, 'quorum' | 'lost' | 'givenUp' | 'run'> {
  if ([...snapshot.hosts.keys()].every((address) => isSilent(snapshot, address)))
    return { quorum: 'unseen', lost, run: null };
  const givenUp = state.lost.filter((one) => !lost.some(({ address }) => address === one.address));
  const isLost = (address: Address): boolean => [...givenUp, ...lost].some((one) => one.address === address);
  const hasNoQuorum = [stage.from, stage.ensemble].every(
    (list) => addressesIn(list).filter((address) => !isLost(address)).length < quorumOf(list.length),
  );
  if (hasNoQuorum) return { quorum: 'lost', lost, givenUp, run: null };
  if (!hasChangedCluster(state))
    return {
      quorum: 'possible',
      lost: lost.filter(({ address }) => idOf(stage.from, address) !== undefined),
      run: null,
    };
  const canEndAtOnce = restartsOnly(
    state,
    lost.map(({ address }) => address),
  );
  const run = { run: state.run, directions: directionsOutOf(state, stage, lost), canEndAtOnce };
  return { quorum: 'possible', lost, givenUp, run };
}

function adviseRun(
  { plan, clusterFile }: RunState,
  trouble: Omit<Trouble, 'canRecover' | 'clusterFile'>,
): readonly OfferedCommand[] {
  const { capabilities, lostQuorum } = traitsOf(plan.platform);
  return advise({
    ...trouble,
    // Without a quorum, the failure itself names the causes that need work by hand.
    findings: trouble.quorum === 'possible' ? trouble.findings : [],
    canRecover: capabilities.recovery,
    recoveryNeeds: lostQuorum?.needs,
    clusterFile,
  });
}

/** Such a run leaves nothing half done if it ends at once. */
function restartsOnly({ plan }: RunState, hosts: readonly Address[]): boolean {
  return plan.stages.every((stage) => {
    const work = rollingWorkOf(stage);
    if (work?.config.kind !== 'none' || !restartFactsOf(stage).isPlain) return false;
    return work.servers.every((address) => hosts.includes(address));
  });
}

/** The ways to end the stage without the lost members, the better one first. */
function directionsOutOf(
  state: RunState,
  stage: Stage,
  lost: readonly LostMember[],
): readonly RunDirection[] {
  const isPresent = ({ address }: LostMember): boolean => idOf(stage.from, address) !== undefined;
  if (isRollback(state)) return ['rollback'];
  const leaves = (member: LostMember): boolean =>
    isPresent(member) && idOf(stage.ensemble, member.address) === undefined;
  // Between two stages, the run has nothing to undo, and ends with the members that it has reached.
  if (lost.some(leaves) || currentStage(state) !== stage) return ['resume'];
  // No rollback brings an erased disk back.
  if (stagesOfChange(state.plan.stages).every(({ kind }) => kind === 'rebuild')) return ['resume'];
  // A rollback brings a healthy member back in place of a lost new one.
  const isNew = (member: LostMember): boolean =>
    !isPresent(member) && idOf(stage.ensemble, member.address) !== undefined;
  // Restarts can wait until the ensemble is whole. Until then, each one costs a vote that is missing.
  const canWait = rollingWorkOf(stage) !== null && restartFactsOf(stage).versions === null;
  return lost.some(isNew) || canWait ? ['rollback', 'resume'] : ['resume', 'rollback'];
}

/** All members run and have no leader, or the run has given up members and now needs the consent to an outage. */
function waysWithoutLoss(
  state: RunState,
  { code }: Failure,
  { services }: ClusterSnapshot,
): readonly OfferedCommand[] {
  if (code === 'no-schedule' && state.lost.length > 0 && !isRollback(state))
    return waysOut({ run: state.run, directions: ['resume', 'rollback'] }, state.lost);
  // A rollback can bring a stopped member back. If that has failed too, no quorum is left.
  const isLast = (code === 'gate-limit' && isRollback(state)) || code === 'member-down';
  const isLeaderless = leadersOf(services).length === 0 && isLast;
  return isLeaderless ? recovery(state, state.lost) : [];
}

/** What is left if the run can go on in neither direction. */
export function lastResorts(state: RunState, lost: readonly LostMember[]): readonly OfferedCommand[] {
  const abandon = offer(
    { kind: 'abandon', run: state.run },
    'if the run can’t go on while a quorum serves, end it; `succession status` then names the next command',
  );
  return [abandon, ...recovery(state, lost)];
}

function recovery(state: RunState, lost: readonly LostMember[]): readonly OfferedCommand[] {
  return adviseRun(state, { quorum: 'lost', lost, findings: [], run: null });
}
