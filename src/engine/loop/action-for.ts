// Turns a step into an action on its host.

import { addressesIn, idOf, type Address, ensembleOf, type Member } from '../../model/ensemble.js';
import type { Plan, Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import type { Action, InUse, Returning, JoinAction, ListAction } from '../contract/platform.js';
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
  const runs = stageState.servers.some((one) => one.address === address && one.running);
  const inUse: InUse = runs ? { isInUse: true } : {};
  switch (step.kind) {
    case 'join':
      return joinAction(
        address,
        stage,
        stamp,
        stageState,
        keepsData(state, stage, address) ? 'keep' : leftovers,
      );
    case 'add':
    case 'remove':
      return listAction(step.kind, address, stageState);
    case 'seed':
      return seedAction(address, stage, state, stamp, stageState, leftovers);
    case 'stop':
      return {
        kind: 'stop',
        address,
        ...inUse,
        ...(idOf(stage.ensemble, address) === undefined ? { isLeaving: true } : {}),
      };
    case 'fence': {
      const isSeed =
        idOf(stage.ensemble, address) === undefined &&
        stageState.servers.some((one) => one.address === address && one.seeded === true);
      return { kind: 'fence', address, ...(isSeed ? { isSeed } : {}) };
    }
    case 'start':
      return { kind: 'start', address, ...returning(stage, address) };
    case 'update':
      return {
        kind: 'update',
        address,
        ensemble: stage.ensemble,
        ...inUse,
        ...returning(stage, address),
        ...(stage.admits === undefined ? {} : { observers: listedObservers(state, stage) }),
      };
    case 'restart':
      // Without `restarts`, the old list lets another server lead, or lets this one join.
      return {
        kind: 'update',
        address,
        ensemble: stage.from,
        ...inUse,
        ...(stage.restarts === undefined ? {} : { stamp }),
        whileStopped: stage.whileStopped,
        settings: stage.settings,
        restores: stage.restores,
        upgrade: stage.upgrade,
        isRepeated: stage.upgrade && runs,
      };
    case 'install': {
      const kept = keepsData(state, stage, address) ? 'keep' : leftovers;
      return { kind: 'install', address, ensemble: stage.ensemble, stamp, leftovers: kept };
    }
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
  const beside = idOf(members, address) === undefined ? {} : ({ isBeside: true } as const);
  return {
    kind: 'seed',
    address,
    id: seedIdOf(address, stage, plan, observers),
    ensemble: ensembleOf(members),
    target: to,
    stamp: address === leader ? leaderCopyStamp(stamp) : stamp,
    leftovers,
    ...beside,
  };
}

/** In a rollback, removed members return with their own disks. */
function returning({ from, fresh }: Stage, address: string): Returning {
  return idOf(from, address) === undefined && !fresh.includes(address) ? { emptyReplicas: true } : {};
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
  leftovers: JoinAction['leftovers'],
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
  };
}

/** Changes the observed list through serving members. The outgoing member is tried last. */
function listAction(kind: 'add' | 'remove', address: Address, stageState: StageState): ListAction {
  invariant(isReconfigure(stageState), `the list changes in a stage by reconfiguration: ${kind} ${address}`);
  const { configuration, servers } = stageState;
  const members = servers
    .filter((server) => server.running && idOf(configuration, server.address) !== undefined)
    .map((server) => server.address);
  // A leader that has handed over answers no request.
  const handsOver = kind === 'remove' && stageState.leader === address;
  const outgoingMember = members.filter((member) => member === address && !handsOver);
  return {
    kind,
    address,
    ...(handsOver ? { handsOver } : {}),
    from: configuration,
    ensemble: changedList(stageState, kind, address),
    through: [...members.filter((member) => member !== address), ...outgoingMember],
  };
}
