// Members that have a process, but on which the run does not count.
//
// Example: zk1 runs, but never joins, because its epoch files are damaged. The plan rebuilds it. A gate that waited for
// zk1 would wait for ever. So the state of the stage has zk1 as down, and the next step makes that true: it stops zk1.
// That step costs no vote. After it, the stage goes on like any other with a member that is down.

import { type Address, idOf } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { predict } from '../../planner/predict/predict.js';
import { schedule } from '../../planner/schedule/schedule.js';
import type { IdleMember, StageState } from '../../planner/stage-state.js';
import { begunStage, isRollback, type RunState } from '../journal/run-state.js';
import { type ClusterSnapshot, conditionIn, leadersOf, servingOf } from './cluster-snapshot.js';
import { isSeedOfAnyRun } from './seed-state.js';
import { isFenced, type StageContext, type StateReading } from './stage-reading.js';
import { instanceOf } from '../contract/observation.js';

/** Finds the state of a stage in a snapshot. */
type ReadState = (context: StageContext, snapshot: ClusterSnapshot) => StateReading;

/** The members that the operator has given up with `--down`, and that the run has not fenced yet. */
export function membersToFence({ lost, stages }: RunState, { from, ensemble }: Stage): readonly Address[] {
  const steps = stages.flatMap((stage) => stage.steps);
  return lost.flatMap(({ address, condition }) => {
    const last = steps.findLast(({ step }) => step.host === address);
    const isFencedByRun = last?.step.kind === 'fence' && last.done !== null;
    const isMember = idOf(from, address) !== undefined || idOf(ensemble, address) !== undefined;
    return condition === 'down' && isMember && !isFencedByRun ? [address] : [];
  });
}

/**
 * The state of the stage, in which these members count as down:
 *
 * 1. Members that the operator has given up with `--down` during the run. They are also fenced, because they could return
 *    with an old server list.
 * 2. Members that were down or did not serve when the plan was made, and that still do not serve under a leader.
 * 3. Members that a step has replaced and that do not serve, if the operator has changed what the next instance gets.
 * 4. In a rollback, members that the undone stage has changed and that do not serve. They can be the reason of the rollback.
 */
export function readWithIdleMembers(
  state: RunState,
  context: StageContext,
  snapshot: ClusterSnapshot,
  readState: ReadState,
): StateReading {
  const read = (idle: readonly IdleMember[]): StateReading => {
    const stopped = idle.map(({ address }) => address);
    const reading = readState(
      { ...context, stopped: [...(context.stopped ?? []), ...stopped] },
      withoutProcesses(snapshot, stopped),
    );
    return reading.kind === 'state' && idle.length > 0
      ? { ...reading, stageState: { ...reading.stageState, idle } }
      : reading;
  };
  const known = [
    ...givenUp(state, context.stage, snapshot),
    ...[...downByPlan(state, snapshot), ...correctedSinceStep(context, snapshot)].map(
      (address): IdleMember => ({
        address,
        step: isStoppedByStep(context, snapshot, address) ? 'none' : 'stop',
      }),
    ),
  ];
  const reading = read(known);
  if (reading.kind === 'refused' || !isRollback(state)) return reading;
  const broken = brokenByUndoneStage(state, context, snapshot, reading.stageState);
  if (broken.length === 0) return reading;
  const without = read([...known, ...broken]);
  return without.kind === 'state' && schedule(without.stageState) !== null ? without : reading;
}

function givenUp(state: RunState, stage: Stage, { hosts }: ClusterSnapshot): readonly IdleMember[] {
  return membersToFence(state, stage).flatMap((address): readonly IdleMember[] => {
    const host = hosts.get(address);
    if (host?.kind !== 'observed' || isFenced(host)) return [];
    return [{ address, step: host.running ? 'stop' : 'fence' }];
  });
}

function downByPlan({ plan, stages }: RunState, snapshot: ClusterSnapshot): readonly Address[] {
  // Without a leader nobody serves, and the election can need this member.
  if (leadersOf(snapshot.services).length === 0) return [];
  const started = startedHosts(stages);
  return plan.down.filter(
    (address) => !plan.gone.includes(address) && !started.includes(address) && isIdle(snapshot, address),
  );
}

/**
 * The members that are down by the plan, and have had no step. A service manager can start such a member again and again, so
 * one observation does not tell whether it has a process a second later.
 */
export function untouchedDown({ plan, stages }: RunState): readonly Address[] {
  const touched = stages.flatMap(({ steps }) => steps.map(({ step }) => step.host));
  return plan.down.filter((address) => !plan.gone.includes(address) && !touched.includes(address));
}

function correctedSinceStep(
  { openHosts, replaced }: StageContext,
  snapshot: ClusterSnapshot,
): readonly Address[] {
  if (leadersOf(snapshot.services).length === 0) return [];
  return openHosts.filter(
    (address) =>
      replaced?.has(address) === true &&
      instanceOf(snapshot.hosts.get(address))?.isOutdated === true &&
      isIdle(snapshot, address),
  );
}

/** Whether the member keeps its disk, and the step that starts it replaces its instance. */
function isStoppedByStep(
  { stage, reseeds }: StageContext,
  { hosts }: ClusterSnapshot,
  address: Address,
): boolean {
  return instanceOf(hosts.get(address)) !== undefined && ![...stage.fresh, ...reseeds].includes(address);
}

function brokenByUndoneStage(
  { stages }: RunState,
  { stage, openHosts }: StageContext,
  snapshot: ClusterSnapshot,
  stageState: StageState,
): readonly IdleMember[] {
  const started = startedHosts(stages.filter(({ number }) => number === stage.number));
  const changed = startedHosts(stages.filter(({ number }) => number === stage.number - 1));
  // Without a leader, only the last step shows which member can be the cause.
  const suspects = stageState.leader === null ? changed.filter((host) => openHosts.includes(host)) : changed;
  const { serving } = predict(stageState);
  return stageState.servers
    .filter(
      ({ address, holds }) => holds !== 'to' && suspects.includes(address) && !started.includes(address),
    )
    .filter(({ address }) => serving.includes(address) && isIdle(snapshot, address))
    .map(({ address }) => ({ address, step: 'stop' }));
}

/**
 * Whether a rollback is about to stop a member that served at its last gate. Example: the rollback has just stopped the leader
 * zk4, so zk2 does not serve until the election ends. To stop zk2 would take the quorum away.
 */
export function suspectsRecentServer(state: RunState, stage: Stage, { idle = [] }: StageState): boolean {
  const begun = isRollback(state) ? begunStage(state, stage) : undefined;
  const gate = begun?.steps.findLast(({ done }) => done !== null)?.done?.gate ?? begun?.gate;
  const served = (gate?.servers ?? []).filter(({ mode }) => mode !== null).map(({ address }) => address);
  const lost = membersToFence(state, stage);
  return idle.some(
    ({ address, step }) => step === 'stop' && served.includes(address) && !lost.includes(address),
  );
}

/** The hosts on which a step of these stages has started a server, or has tried to. */
function startedHosts(stages: RunState['stages']): readonly Address[] {
  return stages
    .flatMap(({ steps }) => steps)
    .flatMap(({ step }) => (['stop', 'fence', 'remove'].includes(step.kind) ? [] : [step.host]));
}

/**
 * The members that run and certainly do not follow the leader. A port that gives this machine no answer can still serve
 * others, so it counts only if the leader has no more followers than those that have answered.
 */
export function runningWithoutService(
  snapshot: ClusterSnapshot,
  members: readonly Address[],
): readonly Address[] {
  const [leader] = leadersOf(snapshot.services);
  if (leader === undefined) return [];
  const observers = [...snapshot.hosts.values()].flatMap((host) =>
    host.kind === 'observed' ? (host.observers ?? []).map(({ address }) => address) : [],
  );
  const areAllKnown = followersOf(snapshot, leader, observers) === servingOf(snapshot.services).length - 1;
  return members.filter((address) =>
    areAllKnown && !observers.includes(address)
      ? isIdle(snapshot, address)
      : conditionIn(snapshot, address).kind === 'runs-without-serving' || runsAsSeed(snapshot, address),
  );
}

/** How many followers the leader has, by `mntr` or else by the connections to its quorum port. Null: not known. */
function followersOf(
  { services, hosts }: ClusterSnapshot,
  leader: Address,
  observers: readonly Address[],
): number | null {
  const connected = [...hosts.values()].filter(
    (host) =>
      host.kind === 'observed' &&
      host.hasObserverMaster !== true &&
      observers.includes(host.address) &&
      services.get(host.address)?.mode === 'observer',
  );
  const host = hosts.get(leader);
  const counted = (host?.kind === 'observed' ? (host.learners ?? 0) : 0) - connected.length;
  // A leader has a follower. So a host that counts none does not see the sockets of its server.
  return services.get(leader)?.syncedFollowers ?? (counted > 0 ? counted : null);
}

/** Whether the host has a process that is not seen to serve. Behind a broken tunnel, nothing is seen. */
function isIdle(snapshot: ClusterSnapshot, address: Address): boolean {
  if (runsAsSeed(snapshot, address)) return true;
  const condition = conditionIn(snapshot, address);
  if (condition.kind !== 'unreachable') return condition.kind === 'runs-without-serving';
  return condition.process === 'runs' && condition.obstacle !== 'no-path';
}

/** Whether the host of a voter runs a seed in its place, as after an abandoned rebuild. A seed serves, but never votes. */
function runsAsSeed({ hosts, services }: ClusterSnapshot, address: Address): boolean {
  const [host, leader] = [address, leadersOf(services)[0] ?? ''].map((one) => hosts.get(one));
  if (host?.kind !== 'observed' || leader?.kind !== 'observed') return false;
  const id = idOf(leader.ensemble ?? [], address);
  return host.running && isSeedOfAnyRun(host) && id !== undefined && id !== host.serverId;
}

function withoutProcesses(
  { services, hosts }: ClusterSnapshot,
  addresses: readonly Address[],
): ClusterSnapshot {
  const changed = new Map(hosts);
  for (const address of addresses) {
    const host = hosts.get(address);
    if (host?.kind === 'observed')
      changed.set(address, { ...host, running: false, process: null, enabled: true });
  }
  return { services, hosts: changed };
}
