// Turns a step into an action on its host.

import { addressesIn, idOf, type Address, ensembleOf, type Member } from '../../model/ensemble.js';
import type { Plan, Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import {
  type Action,
  type Leftovers,
  type OtherReplicas,
  type JoinAction,
  type ReconfigureAction,
  stampedRestart,
} from '../contract/action.js';
import { leaderCopyStamp } from '../observe/seed-state.js';
import { observersBefore, type RunState } from '../journal/run-state.js';
import { invariant } from '../../model/invariant.js';
import { changedList, isReconfigure } from '../../planner/predict/reconfigure.js';

/** The action of `step`. `stamp` marks the disks that this stage installs. */
export function actionFor(
  step: PlannedStep,
  stage: Stage,
  state: RunState,
  stamp: string,
  stageState: StageState,
): Action {
  const address = step.host;
  const leftovers = mayBeWiped(state, stage, address) ? 'wipe' : 'refuse';
  const server = stageState.servers.find((candidate) => candidate.address === address);
  const isInUse = server?.running === true;
  const isOutgoing = idOf(stage.ensemble, address) === undefined;
  const kept = keepsData(state, stage, address) ? 'keep' : leftovers;
  const replicas = replicasOf(stage, address);
  switch (step.kind) {
    case 'join':
      return joinAction(address, stage, stamp, stageState, kept);
    case 'add':
    case 'remove':
      return listAction(step.kind, address, stageState);
    case 'seed':
      return seedAction(address, stage, state, stamp, stageState, leftovers);
    case 'stop':
      return { kind: isOutgoing ? 'retire' : 'stop', address, isInUse };
    case 'fence':
      return { kind: isOutgoing && server?.seeded === true ? 'discard-seed' : 'fence', address };
    case 'start':
      return { kind: 'start', address, replicas };
    case 'update': {
      const observers = stage.admits === undefined ? 'unchanged' : listedObservers(state, stage);
      return { kind: 'switch-list', address, ensemble: stage.ensemble, isInUse, replicas, observers };
    }
    case 'restart': {
      const restart = { address, ensemble: stage.from, isInUse };
      if (stage.restarts === undefined)
        return { kind: 'switch-list', ...restart, replicas: 'keep', observers: 'unchanged' };
      return stampedRestart(stage, { ...restart, stamp }, isInUse);
    }
    case 'install':
      return {
        kind: 'install',
        address,
        ensemble: stage.ensemble,
        stamp,
        leftovers: kept,
        observers: 'unchanged',
      };
  }
}

/** The observers, and the new hosts that the members must accept. */
function listedObservers(state: RunState, stage: Stage): readonly Member[] {
  const { admits = [] } = stage;
  return [...observersBefore(state, stage).map(({ id, address }) => ({ id, address })), ...admits].sort(
    (a, b) => a.id - b.id,
  );
}

/** The smallest id of a seed. Ensembles have at most 9 members, and their ids are usually small. */
const firstSeedId = 200;

/**
 * The id is above all others: a server opens connections only to lower ids, and no member knows the seed. Ids above 254 are
 * impossible with `extendedTypesEnabled`. Several seeds of a stage have different ids.
 */
export function seedIdOf(address: Address, stage: Stage, plan: Plan, observers: readonly Member[]): number {
  const ensembles = [plan.from, ...plan.stages.map((one) => one.ensemble)];
  const taken = [...ensembles.flat(), ...observers].map((one) => one.id + 1);
  return Math.max(firstSeedId, ...taken) + addressesIn(stage.ensemble).indexOf(address);
}

function seedAction(
  address: Address,
  stage: Stage,
  { plan, observers }: RunState,
  stamp: string,
  { servers, from, to, leader }: StageState,
  leftovers: 'wipe' | 'refuse',
): Action {
  const members = servers.flatMap((server) => {
    const id = idOf(server.holds === 'to' ? to : from, server.address);
    return server.running && id !== undefined ? [{ id, address: server.address }] : [];
  });
  return {
    kind: idOf(members, address) === undefined ? 'seed' : 'seed-beside',
    address,
    id: seedIdOf(address, stage, plan, observers),
    ensemble: ensembleOf(members),
    target: to,
    stamp: address === leader ? leaderCopyStamp(stamp) : stamp,
    leftovers,
  };
}

/** In a rollback, removed members return with their own disks. */
function replicasOf({ from, fresh }: Stage, address: string): OtherReplicas {
  return idOf(from, address) === undefined && !fresh.includes(address) ? 'empty' : 'keep';
}

/**
 * An observer that becomes a voter has an older state of the same history. Like a seed that was stopped, it receives the rest when it
 * joins.
 */
function keepsData({ reseeds }: RunState, { observers }: Stage, address: string): boolean {
  return idOf(observers?.from ?? [], address) !== undefined && !reseeds.some((one) => one.host === address);
}

/** Only a host that was a member or an observer during this run can be wiped. Other data on a new member could still be needed. */
function mayBeWiped(state: RunState, stage: Stage, address: string): boolean {
  const before = state.plan.stages
    .filter((earlier) => earlier.number <= stage.number)
    .map((earlier) => earlier.from);
  const reseeded = state.reseeds.some((one) => one.host === address);
  return (
    reseeded ||
    [state.plan.from, state.plan.observers?.from ?? [], ...before].some(
      (ensemble) => idOf(ensemble, address) !== undefined,
    )
  );
}

/**
 * The server starts with the present list and itself. A member that returns in a rollback keeps its data: they are an older
 * state of the same history, and it has no vote before it is in sync.
 */
function joinAction(
  address: Address,
  stage: Stage,
  stamp: string,
  stageState: StageState,
  leftovers: Leftovers,
): JoinAction {
  invariant(isReconfigure(stageState), `${address} joins in a stage by reconfiguration`);
  const id = idOf(stage.ensemble, address);
  invariant(id !== undefined, `${address} is a member after the stage`);
  const others = stageState.configuration.filter((member) => member.address !== address);
  const isFresh = [...stageState.fresh, ...(stageState.reseeds ?? [])].includes(address);
  return {
    kind: 'join',
    address,
    ensemble: ensembleOf([...others, { id, address }]),
    stamp,
    leftovers: isFresh ? leftovers : 'keep',
    observers: 'unchanged',
  };
}

/** Changes the observed list through serving members. The outgoing member is tried last. */
function listAction(kind: 'add' | 'remove', address: Address, stageState: StageState): ReconfigureAction {
  invariant(isReconfigure(stageState), `the list changes in a stage by reconfiguration: ${kind} ${address}`);
  const { configuration, servers } = stageState;
  const members = servers
    .filter((server) => server.running && idOf(configuration, server.address) !== undefined)
    .map((server) => server.address);
  // A leader that has handed over answers no request.
  const handsOver = kind === 'remove' && stageState.leader === address;
  const outgoingMember = members.filter((member) => member === address && !handsOver);
  const change = {
    address,
    from: configuration,
    ensemble: changedList(stageState, kind, address),
    through: [...members.filter((member) => member !== address), ...outgoingMember],
  };
  return kind === 'add' ? { kind: 'add-voter', ...change } : { kind: 'remove-voter', ...change, handsOver };
}
