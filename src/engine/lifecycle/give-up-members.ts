// `resume` and `rollback` with `--down` or `--gone`: finds out whether the run can go on without these members.
//
// This changes nothing. If the run can go on, the operator is asked, and the lifecycle journals the result as
// `members-given-up`. From then on the plan has these members as gone, and each step is proved without them.

import { type Address, idOf, quorumOf } from '../../model/ensemble.js';
import { serverReports } from '../../model/server-report.js';
import { formatList } from '../../model/wording.js';
import type { ConfirmedRisk } from '../../planner/confirmed-risks.js';
import type { Plan, Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import { isGone } from '../../proof/zookeeper/topology.js';
import { waysOut } from '../contract/advise.js';
import type { Failure } from '../contract/failure.js';
import type { LostMember } from '../contract/lost-member.js';
import { offer, type RunDirection } from '../contract/next-command.js';
import type { GivenUp } from '../journal/events.js';
import { withMembersGivenUp } from '../journal/fold-journal.js';
import { currentStage, hasChangedCluster, isRollback, type RunState } from '../journal/run-state.js';
import { resizeIn } from '../../planner/work/stage-work.js';
import { noSchedule } from '../loop/decide.js';
import { idleSteps, proofRules } from '../loop/observe-and-prove.js';
import {
  type ClusterSnapshot,
  conditionByPort,
  isSilent,
  takeSnapshot,
} from '../observe/cluster-snapshot.js';
import { type ObservePorts, observeStage } from '../observe/observe-stage.js';
import { hostUnknown } from '../observe/state-failures.js';
import { proveRest } from '../run/prove-rest.js';
import { commandToResume, returnObstacle } from './rollback-obstacle.js';
import { planRollback } from './undo-stage.js';
import { lastResorts, withNextCommands } from '../loop/next-commands.js';

type ReviewPorts = Omit<ObservePorts, 'log'>;

/** What the run would do without the lost members. */
export interface LossReview {
  readonly kind: 'possible';
  readonly givenUp: GivenUp;
  /** The run after the record of `givenUp`. */
  readonly state: RunState;
  /** The remaining steps of the stage, as they are proved from the present state. */
  readonly steps: readonly PlannedStep[];
  readonly risks: readonly ConfirmedRisk[];
}

type Refusal = { readonly kind: 'refused'; readonly failure: Failure };

/** Observes the cluster, and proves the rest of the stage without `members`. Read-only. */
export async function reviewLosses(
  ports: ReviewPorts,
  before: RunState,
  direction: RunDirection,
  members: readonly LostMember[],
): Promise<LossReview | Refusal> {
  if (resizeIn(before.plan) !== undefined) return { kind: 'refused', failure: podsReturn(before) };
  const snapshot = await takeSnapshot(
    ports.platform,
    members.map(({ address }) => address),
    ports.signal,
  );
  const wrong = members.map((member) => contradiction(before, direction, member, snapshot)).find(Boolean);
  if (wrong) return { kind: 'refused', failure: wrong };
  const stage = currentStage(before);
  if (stage === undefined || !hasChangedCluster(before))
    return { kind: 'refused', failure: await withNextCommands(ports, before, nothingChanged(before)) };
  const declared = { members, stage: stage.number, acceptsOutage: false };
  const rest = await restWithout(ports, withMembersGivenUp(before, declared), direction);
  if (rest.kind === 'refused')
    return { kind: 'refused', failure: await withOtherWays(ports, before, direction, members, rest.failure) };
  const outages = rest.steps.filter(({ failureTolerance }) => failureTolerance < 0).length;
  const gone = members.flatMap(({ address, condition }) => (condition === 'gone' ? [address] : []));
  const givenUp = { ...declared, acceptsOutage: outages > 0 };
  return {
    kind: 'possible',
    givenUp,
    state: withMembersGivenUp(before, givenUp),
    steps: rest.steps,
    risks: [
      ...(gone.length > 0 ? [{ kind: 'gone', addresses: gone } as const] : []),
      ...(outages > 0 ? [{ kind: 'outage', steps: outages } as const] : []),
    ],
  };
}

function podsReturn(state: RunState): Failure {
  return {
    code: 'no-schedule',
    responsible: 'operator',
    message: 'no member can be given up while the size changes: the StatefulSet would start its pod again',
    seen: [],
    expected: 'neither --down nor --gone',
    next: ['make that pod run: `succession status` says why it does not'],
    commands: [commandToResume(state)],
  };
}

type Rest = { readonly kind: 'steps'; readonly steps: readonly PlannedStep[] } | Refusal;

async function restWithout(ports: ReviewPorts, state: RunState, direction: RunDirection): Promise<Rest> {
  const forward = currentStage(state);
  if (direction === 'resume' || isRollback(state))
    return forward === undefined ? { kind: 'steps', steps: [] } : proveStage(ports, state, forward);
  const rollback = await planRollback(ports, state);
  if (rollback.kind === 'nothing-to-undo') return { kind: 'steps', steps: [] };
  if (rollback.kind === 'refused') return rollback;
  const { stage } = rollback;
  const failure = returnObstacle(state, stage);
  if (failure !== null) return { kind: 'refused', failure };
  const stages = state.stages.filter(({ number }) => number < stage.number);
  return proveStage(ports, { ...state, stages, undoes: stage.number - 1 }, stage);
}

async function proveStage(ports: ReviewPorts, state: RunState, stage: Stage): Promise<Rest> {
  const reading = await observeStage({ ...ports, log: { state: () => state } }, stage);
  if (reading.kind === 'refused') return reading;
  const { stageState } = reading;
  // An order can exist although no quorum serves at its end.
  const remaining = stage.ensemble.filter(({ address }) => !isGone(stageState, address));
  if (remaining.length < quorumOf(stage.ensemble.length))
    return { kind: 'refused', failure: noSchedule(stage, stageState) };
  const rest = proveRest({ ...proofRules(state, stage), stageState });
  if (rest.kind === 'proved') return { kind: 'steps', steps: [...idleSteps(stageState), ...rest.steps] };
  return { kind: 'refused', failure: rest.kind === 'none' ? noSchedule(stage, stageState) : rest.failure };
}

/** This direction is closed. Further members can be lost, or the other direction can be open. */
async function withOtherWays(
  ports: ReviewPorts,
  state: RunState,
  direction: RunDirection,
  members: readonly LostMember[],
  failure: Failure,
): Promise<Failure> {
  const bare = { ...failure, commands: [] };
  if (failure.code !== 'no-schedule' && failure.code !== 'refuted' && failure.code !== 'no-way-back') {
    const further = await withNextCommands(ports, state, bare, members);
    if ((further.commands ?? []).length > 0) return further;
  }
  const other = direction === 'resume' ? 'rollback' : 'resume';
  const lost = [...state.lost, ...members];
  return {
    ...bare,
    commands: [
      ...(isRollback(state) ? [] : waysOut({ run: state.run, directions: [other] }, members)),
      ...lastResorts(state, lost),
    ],
  };
}

/** The failure if the member is not in the condition that the operator has declared. */
function contradiction(
  state: RunState,
  direction: RunDirection,
  { address, condition }: LostMember,
  snapshot: ClusterSnapshot,
): Failure | null {
  const host = snapshot.hosts.get(address);
  const byPort = conditionByPort(snapshot.services, address);
  const instead = (other: LostMember['condition'], purpose: string): Pick<Failure, 'commands'> => ({
    commands: [offer({ kind: direction, run: state.run, lost: [{ address, condition: other }] }, purpose)],
  });
  const mismatch = {
    code: 'not-as-planned',
    responsible: 'operator',
    servers: serverReports(snapshot.services),
    seen: [],
  } as const;
  // A machine that has returned after `--gone` must be stopped, even if it serves.
  if (byPort.kind === 'serves' && !(condition === 'down' && state.plan.gone.includes(address)))
    return {
      ...mismatch,
      message: `${address} was named with --${condition}, but it serves`,
      expected: `no service on ${address}`,
      next: ['check the name of the member'],
      commands: [offer({ kind: direction, run: state.run }, `go on with ${address}`)],
    };
  if (condition === 'down')
    return host?.kind === 'observed' || !isVoter(state.plan, address)
      ? null
      : {
          ...hostUnknown(address, host?.reason ?? 'no answer'),
          expected: `the run can stop and fence the server on ${address}`,
          ...instead('gone', `if the machine of ${address} is switched off for good`),
        };
  if (isSilent(snapshot, address)) return null;
  return {
    ...mismatch,
    message: `${address} was named with --gone, but it answers`,
    expected: 'no connection to a machine that is gone',
    next: [],
    ...instead('down', `stop and fence the server on ${address}, and go on without it`),
  };
}

function isVoter({ from, stages }: Plan, address: Address): boolean {
  return [from, ...stages.map(({ ensemble }) => ensemble)].some((list) => idOf(list, address) !== undefined);
}

function nothingChanged({ run, plan }: RunState): Failure {
  return {
    code: 'not-as-planned',
    responsible: 'operator',
    message: `run ${run} has changed nothing yet, so it has no stage to finish without a member`,
    seen: [],
    expected: `a run that has begun to change ${formatList(plan.from.map(({ address }) => address))}`,
    next: ['make the ensemble complete with a new plan, and then apply the change again'],
  };
}
