// Finds the stage that a rollback undoes, and builds the stage that runs it backwards.

import { missingFrom } from '../../model/change.js';
import { type Address, addressesIn, idOf, sameEnsemble } from '../../model/ensemble.js';
import { serverReports } from '../../model/server-report.js';
import type { ObserverChange, Stage, StageKind } from '../../planner/plan.js';
import { goneIn, isRequestedFullStop } from '../../planner/stage-state.js';
import { factsOf } from '../../planner/work/rolling.js';
import {
  beginsReconfiguration,
  moveOf,
  hostsAdmittedBy,
  isByReconfiguration,
  observerChangeOf,
  plainRestarts,
  restartFactsOf,
  type RollingWork,
  stageOf,
  type StageWork,
  workOf,
} from '../../planner/work/stage-work.js';
import { stampOf } from '../contract/action.js';
import type { Failure } from '../contract/failure.js';
import { offer } from '../contract/next-command.js';
import { isLatestStageFinal } from '../journal/final-stage.js';
import {
  begunStage,
  hostsOfOpenSteps,
  lastSafeEnsemble,
  observersBefore,
  plannedStage,
  type RunState,
  type StepState,
  type TaskState,
} from '../journal/run-state.js';
import { observeServices, type Services, servingOf } from '../observe/cluster-snapshot.js';
import type { Run } from '../run/run.js';
import { commandToResume } from './rollback-obstacle.js';
import { hasNewMachineStarted } from '../journal/moves.js';
import { releaseStage } from './release-held.js';
import { seedsOn } from './remove-seeds.js';

export type RollbackPlan =
  /** `copies`: new members of the following stage, or the new machine of a move, that only copy data so far. The rollback removes them first. */
  | { readonly kind: 'stage'; readonly stage: Stage; readonly copies: readonly Address[] }
  /** No stage has open work, and every member serves. */
  | { readonly kind: 'nothing-to-undo' }
  | { readonly kind: 'refused'; readonly failure: Failure };

type RollbackPorts = Pick<Run, 'platform' | 'settings' | 'sleep' | 'signal'>;

/** Which stage counts for a rollback: only one with open work, or also the last finished one. */
type Scope = 'under way' | 'finished';

/**
 * A rollback undoes the stage that is under way. A finished stage is undone only if it was an upgrade, or if a member does
 * not serve after it. From a complete ensemble, the operator goes back with a new plan. Read-only.
 */
export async function planRollback(ports: RollbackPorts, state: RunState): Promise<RollbackPlan> {
  const earlier = await undoStageBeforeCopies(ports, state);
  if (earlier !== null) return earlier;
  const release = await releaseStage(ports, state);
  if (release !== null) return { kind: 'stage', stage: release, copies: [] };
  const last = plannedStage(state, state.stages.at(-1)?.number);
  // No new plan can return to an older version, so a rollback undoes an upgrade also while all members serve.
  const wasUpgrade = restartFactsOf(last).versions !== null;
  const stage = undoStage(state, 'under way') ?? (wasUpgrade ? undoStage(state, 'finished') : null);
  if (stage !== null) {
    const undone = plannedStage(state, stage.number - 1);
    const isMove = undone !== undefined && moveOf(undone) !== null;
    return {
      kind: 'stage',
      stage,
      copies: isMove ? await seedsOn(ports.platform, state, undone, ports.signal) : [],
    };
  }
  const gone = last === undefined ? state.plan.gone : goneIn(state.plan, last);
  const members = addressesIn(lastSafeEnsemble(state)).filter((address) => !gone.includes(address));
  const { missing, services } = await membersNotServing(ports, members);
  const lost = state.lost
    .map(({ address }) => address)
    .filter((address) => idOf(lastSafeEnsemble(state), address) !== undefined);
  if (missing.length + lost.length === 0) return { kind: 'nothing-to-undo' };
  const finished = undoStage(state, 'finished');
  if (finished !== null) return { kind: 'stage', stage: finished, copies: [] };
  const failure = fullStopMustEnd(state) ?? onlyForward(state, [...missing, ...lost], services);
  return { kind: 'refused', failure };
}

/**
 * A stage can begin to copy data before the ensemble has been stable after the stage before it (`loop/overlap.ts`). Example:
 * stage 1 has added zk4, stage 2 has only started a seed on zk5, and then zk4 fails. The rollback removes the seed and undoes
 * stage 1. Null if the open stage has done more than copy, or if the new members of the earlier stage serve.
 */
async function undoStageBeforeCopies(ports: RollbackPorts, state: RunState): Promise<RollbackPlan | null> {
  const open = state.stages.at(-1);
  if (open === undefined || open.endedAt !== null || tasksOf(state, open.number).length > 0) return null;
  const before = plannedStage(state, open.number - 1);
  if (before === undefined) return null;
  // A seed on a host of the earlier stage has wiped that host's disk, so the earlier stage can't be undone.
  const isCopy = ({ step }: StepState): boolean =>
    (step.kind === 'seed' || step.kind === 'join') &&
    !addressesIn(before.from, before.ensemble).includes(step.host);
  if (!open.steps.every(isCopy)) return null;
  const stage = undoStage({ ...state, stages: state.stages.slice(0, -1) }, 'finished');
  const joined = missingFrom(before.from, before.ensemble);
  if (stage === null || (await membersNotServing(ports, joined)).missing.length === 0) return null;
  const isGone = (host: Address): boolean =>
    state.lost.some(({ address, condition }) => address === host && condition === 'gone');
  return {
    kind: 'stage',
    stage,
    copies: [...new Set(open.steps.map(({ step }) => step.host))].filter((host) => !isGone(host)),
  };
}

/** Waits for up to `downMs`, so that members that are only in an election do not count. */
async function membersNotServing(
  { platform, settings, sleep, signal }: RollbackPorts,
  members: readonly Address[],
): Promise<{ readonly missing: readonly Address[]; readonly services: Services }> {
  for (let leftMs = settings.downMs; ; leftMs -= settings.pollMs) {
    const services = await observeServices(platform, members, signal);
    const serving = servingOf(services);
    const missing = members.filter((address) => !serving.includes(address));
    if (missing.length === 0 || leftMs <= 0 || signal.aborted) return { missing, services };
    await sleep(settings.pollMs, signal);
  }
}

/** In a full stop the run itself has stopped the missing members, so they need neither a repair nor a recovery. Null: none is open. */
function fullStopMustEnd(state: RunState): Failure | null {
  const begun = state.stages.at(-1);
  if (begun?.endedAt !== null || plannedStage(state, begun.number)?.fullStop !== true) return null;
  return {
    code: 'no-schedule',
    responsible: 'operator',
    message: 'no rollback: this stage can’t be undone, and its stop of all servers has begun',
    seen: [],
    expected: 'every member serves',
    next: [],
    commands: [commandToResume(state)],
  };
}

/** A member is missing, and no earlier ensemble can return: after a rebuild, or when the agents know the new masters. */
function onlyForward(state: RunState, missing: readonly Address[], services: Services): Failure {
  const names = missing.join(' and ');
  return {
    code: 'member-down',
    responsible: 'cluster',
    message: `${names} ${missing.length === 1 ? 'does' : 'do'} not serve, and this run has no stage that can be undone`,
    servers: serverReports(services),
    seen: [],
    expected: 'every member serves',
    next: [`read the log of the server on ${names} and correct what it reports`],
    commands: [
      commandToResume(state),
      offer(
        { kind: 'abandon', run: state.run },
        `end the run if ${names} can't be repaired; then plan a replacement`,
      ),
    ],
  };
}

/** Admitted hosts leave the server lists as observers do, without a restart. */
const oppositeOf: Readonly<Record<StageKind, StageKind>> = {
  grow: 'shrink',
  shrink: 'grow',
  admit: 'observers',
  replace: 'replace',
  rebuild: 'rebuild',
  renumber: 'renumber',
  observers: 'observers',
  restart: 'restart',
  recover: 'recover',
  move: 'move',
};

/** The stage that runs the last one backwards: the outgoing members return with their own disks, and the new ones leave. */
function undoStage(state: RunState, scope: Scope): Stage | null {
  const stage = stageToUndo(state, scope);
  const work = stage === undefined ? null : oppositeWork(state, stage);
  if (stage === undefined || work === null) return null;
  const frame = {
    number: stage.number + 1,
    kind: oppositeOf[stage.kind],
    from: stage.ensemble,
    ensemble: stage.from,
    renumbered: stage.renumbered,
    fresh: work.kind === 'move' && hasNewMachineStarted(state, stage) ? [work.move.member] : [],
    fullStop: isRequestedFullStop(stage),
    reason: `undo stage ${stage.number}: return to the last safe ensemble`,
    steps: [],
  };
  return stageOf(frame, work);
}

/** Null if there is nothing to run backwards. A rebuild changes no server list, and the wiped disk can't return. */
function oppositeWork(state: RunState, stage: Stage): StageWork | null {
  const work = workOf(stage);
  switch (work.kind) {
    case 'recovery':
      return null;
    case 'move':
      return { kind: 'move', move: { ...work.move, from: work.move.to, to: work.move.from } };
    case 'rolling':
      return oppositeRestarts(state, stage, work);
    case 'membership':
    case 'observers':
    case 'admit': {
      const change = observersChangedUntil(state, stage);
      const keepsObservers = change === null || sameEnsemble(change.from, change.to);
      if (sameEnsemble(stage.from, stage.ensemble) && keepsObservers) return null;
      // `admit` restarts the members also where the ensemble manages its own list. Its opposite must reconfigure there.
      const method = state.plan.stages.some(isByReconfiguration) ? 'reconfigure' : 'restart';
      if (change === null) return { kind: 'membership', method, observers: null };
      const kind = work.kind === 'membership' ? 'membership' : 'observers';
      return { kind, method, observers: { from: change.to, to: change.from } };
    }
  }
}

/**
 * If the stage has changed settings or the version, each server whose step has begun restarts with the former ones. After a
 * plain restart or a reboot no member restarts again: the steps of the rollback only start a member that is stopped. Observers stay on
 * the list even then, because no step starts an observer, and only its restart task does. So does a member that has not
 * served since the operator's command: it gets its former `zoo.cfg` back.
 */
function oppositeRestarts(state: RunState, stage: Stage, work: RollingWork): StageWork {
  const { endedAt = null, steps = [] } = begunStage(state, stage) ?? {};
  const begun = endedAt === null ? steps.map(({ step }) => step.host) : work.servers;
  const config = { kind: 'restore', savedBy: stampOf(state.run, stage.number) } as const;
  // All servers have had the key since before the first step, and any of them can have started with it.
  if (beginsReconfiguration(stage))
    return plainRestarts(work.servers, { ...config, endsReconfiguration: true });
  const servers = [...new Set(begun)];
  const { versions } = factsOf(work.how);
  if (versions !== null)
    return {
      ...work,
      servers,
      config,
      how: { kind: 'upgrade', versions: { from: versions.to, to: versions.from } },
    };
  if (work.config.kind !== 'none') return plainRestarts(servers, config);
  const observers = begun.filter((address) => idOf(stage.ensemble, address) === undefined);
  const failed = work.whileStopped === null ? [] : hostsOfOpenSteps(state);
  return failed.length === 0
    ? plainRestarts(observers)
    : plainRestarts([...new Set([...failed, ...observers])], config);
}

/**
 * The change of observers that a rollback of `stage` must undo. Hosts that an `admit` stage has put on the server lists, and
 * that are no members yet, count as added observers.
 */
function observersChangedUntil(state: RunState, stage: Stage): ObserverChange | null {
  const admitted = state.plan.stages.filter(({ number }) => number <= stage.number).flatMap(hostsAdmittedBy);
  const waiting = admitted.filter(({ address }) => idOf(stage.from, address) === undefined);
  if (waiting.length === 0) return observerChangeOf(stage);
  const present = observersBefore(state, stage);
  const { from, to } = observerChangeOf(stage) ?? { from: present, to: present };
  const others = (servers: ObserverChange['to']): ObserverChange['to'] =>
    servers.filter(({ address }) => idOf(waiting, address) === undefined);
  return { from: others(from), to: [...others(to), ...waiting].sort((a, b) => a.id - b.id) };
}

/**
 * The first of these that exists:
 * 1. The stage whose steps have begun and not ended.
 * 2. The next stage, if its tasks have begun. On DC/OS its configuration can be served to the hosts already.
 * 3. The last finished stage, if a task after it is still open, or if `scope` is `finished` and the writes are not verified
 *    yet. It does not count once a final task has begun, such as the update of the agents.
 */
function stageToUndo(state: RunState, scope: Scope): Stage | undefined {
  const begun = state.stages.at(-1);
  const { number = 0, endedAt = 0 } = begun ?? {};
  if (endedAt === null) return plannedStage(state, number);
  if (tasksOf(state, number + 1).length > 0) return plannedStage(state, number + 1);
  const stage = plannedStage(state, number);
  if (stage === undefined) return undefined;
  const tasksAfter = tasksOf(state, number).filter(({ startedAt }) => startedAt >= endedAt);
  const isInScope =
    scope === 'finished' ? state.verifiedWrites === null : tasksAfter.some(({ done }) => done === null);
  return isInScope && !isLatestStageFinal(state) ? stage : undefined;
}

function tasksOf({ tasks }: RunState, stage: number): readonly TaskState[] {
  return tasks.filter(({ place }) => place.stage === stage);
}
