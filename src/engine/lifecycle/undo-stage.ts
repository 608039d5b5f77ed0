// Finds the stage that a rollback undoes.

import { type Address, addressesIn, idOf, sameEnsemble } from '../../model/ensemble.js';
import type { ObserverChange, Stage, StageKind } from '../../planner/plan.js';
import { forward } from '../observe/observe-stage.js';
import type { EngineHost } from '../run/run.js';
import type { Failure } from '../contract/failure.js';
import { serverReports } from '../../model/server-report.js';
import { taskTraits } from '../contract/task-kinds.js';
import {
  type StepState,
  type TaskState,
  lastSafeEnsemble,
  observersBefore,
  type RunState,
} from '../journal/run-state.js';
import { type Services, servingOf, observeServices } from '../observe/cluster-snapshot.js';
import { stampOf } from '../contract/action.js';
import { goneIn } from '../../planner/stage-state.js';

/**
 * `copies`: hosts that copy the data for a later stage, which is given up. `nothing-to-undo`: no stage has open work, and every member
 * serves.
 */
export type RollbackPlan =
  | { readonly kind: 'stage'; readonly stage: Stage; readonly copies?: readonly Address[] }
  | { readonly kind: 'nothing-to-undo' }
  | { readonly kind: 'refused'; readonly failure: Failure };

/** Observes the members only if no member is in the middle of a change. Read-only. */
export async function planRollback(
  host: Pick<EngineHost, 'platform' | 'settings' | 'sleep' | 'signal'>,
  state: RunState,
): Promise<RollbackPlan> {
  const earlier = await stageBeforeCopies(host, state);
  if (earlier !== null) return earlier;
  const underWay = undoStage(state, 'under way');
  if (underWay !== null) return { kind: 'stage', stage: underWay };
  const last = state.plan.stages.find(({ number }) => number === state.stages.at(-1)?.number);
  // No new plan can undo an upgrade, so the rollback does that also while all members serve.
  const upgraded = last?.upgrade === undefined ? null : undoStage(state, 'finished');
  if (upgraded !== null) return { kind: 'stage', stage: upgraded };
  const gone = last === undefined ? state.plan.gone : goneIn(state.plan, last);
  const members = lastSafeEnsemble(state)
    .map((member) => member.address)
    .filter((address) => !gone.includes(address));
  const { missing, services } = await missingFor(host, members);
  if (missing.length === 0) return { kind: 'nothing-to-undo' };
  const finished = undoStage(state, 'finished');
  return finished === null
    ? { kind: 'refused', failure: onlyForward(state, missing, services) }
    : { kind: 'stage', stage: finished };
}

/**
 * The next stage copies data while the gate after a stage still holds. If a new member of that earlier stage fails meanwhile, the
 * rollback undoes the earlier stage. Null: the open stage has done more, or these members serve.
 */
async function stageBeforeCopies(
  host: Parameters<typeof planRollback>[0],
  state: RunState,
): Promise<RollbackPlan | null> {
  const open = state.stages.at(-1);
  if (open === undefined || open.endedAt !== null || tasksOf(state, open.number).length > 0) return null;
  const before = state.plan.stages.find(({ number }) => number === open.number - 1);
  if (before === undefined) return null;
  const copies = [...new Set(open.steps.map(({ step }) => step.host))];
  // A host of the earlier stage would have lost its disk.
  const isCopy = ({ step }: StepState): boolean =>
    (step.kind === 'seed' || step.kind === 'join') &&
    !addressesIn(before.from, before.ensemble).includes(step.host);
  if (!open.steps.every(isCopy)) return null;
  const stage = undoStage({ ...state, stages: state.stages.slice(0, -1) }, 'finished');
  if (stage === null || (await missingFor(host, before.fresh)).missing.length === 0) return null;
  return { kind: 'stage', stage, copies };
}

/** The members that do not serve after the time of an election. */
async function missingFor(
  { platform, settings, sleep, signal }: Pick<EngineHost, 'platform' | 'settings' | 'sleep' | 'signal'>,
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

/** A member is missing, and no earlier ensemble can be restored: after a rebuild, or when agents know the new masters. */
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
      forward(state),
      {
        command: `succession runs --abandon ${state.run}`,
        purpose: `end the run if ${names} can't be repaired; then plan a replacement`,
      },
    ],
  };
}

/** The other kinds are their own opposite. New hosts leave the lists without a restart. */
const oppositeOf: Partial<Record<StageKind, StageKind>> = {
  grow: 'shrink',
  shrink: 'grow',
  admit: 'observers',
};

/**
 * The stage that undoes the last one, or null. `under way`: only if that has open work. Removed members return with their own
 * disks. A rebuild can't be undone: it does not change the server list.
 */
function undoStage(state: RunState, which: 'under way' | 'finished'): Stage | null {
  const stage = stageToUndo(state, which);
  if (stage === undefined) return null;
  const observers = observerChangeIn(state, stage);
  const isListKept = observers === undefined || sameEnsemble(observers.from, observers.to);
  if (sameEnsemble(stage.from, stage.ensemble) && isListKept && stage.restarts === undefined) return null;
  // The restarts of `admit` change no list that the ensemble manages itself.
  const reconfigures = state.plan.stages.some(({ method }) => method === 'reconfigure');
  return {
    number: stage.number + 1,
    kind: oppositeOf[stage.kind] ?? stage.kind,
    method: reconfigures ? 'reconfigure' : 'restart',
    from: stage.ensemble,
    ensemble: stage.from,
    renumbered: stage.renumbered,
    fresh: [],
    fullStop: stage.fullStop,
    reason: `undo stage ${stage.number}: return to the last safe ensemble`,
    steps: [],
    ...(stage.restarts === undefined ? {} : undoneRestarts(state, stage)),
    ...(observers === undefined ? {} : { observers: { from: observers.to, to: observers.from } }),
  };
}

/**
 * No further member restarts, and a stopped one starts again. If the configuration changed, each server that can have it restarts with the
 * former one, and in an upgrade with the former version. Observers follow the steps of the members, and only a restart starts them again.
 */
function undoneRestarts(
  state: RunState,
  stage: Stage,
): Pick<Stage, 'restarts' | 'restores' | 'upgrade' | 'whileStopped'> {
  const { endedAt = null, steps = [] } = state.stages.find(({ number }) => number === stage.number) ?? {};
  const begun = endedAt === null ? steps.map(({ step }) => step.host) : (stage.restarts ?? []);
  const { settings, upgrade, whileStopped } = stage;
  const restored = { restarts: [...new Set(begun)], restores: stampOf(state.run, stage.number) };
  if (upgrade !== undefined)
    return { ...restored, whileStopped, upgrade: { from: upgrade.to, to: upgrade.from } };
  if ((settings ?? stage.newConfiguration) !== undefined) return restored;
  return { restarts: begun.filter((address) => idOf(stage.ensemble, address) === undefined) };
}

/** The change of observers in a stage. Hosts that the members accept for this or a later stage count as new observers. */
function observerChangeIn(state: RunState, stage: Stage): Stage['observers'] {
  const admitted = state.plan.stages.flatMap(({ number, admits = [] }) =>
    number <= stage.number ? admits : [],
  );
  const waiting = admitted.filter(({ address }) => idOf(stage.from, address) === undefined);
  if (waiting.length === 0) return stage.observers;
  const present = observersBefore(state, stage);
  const { from, to } = stage.observers ?? { from: present, to: present };
  const others = (servers: ObserverChange['to']): ObserverChange['to'] =>
    servers.filter(({ address }) => idOf(waiting, address) === undefined);
  return { from: others(from), to: [...others(to), ...waiting].sort((a, b) => a.id - b.id) };
}

/**
 * The stage with open steps. Otherwise the next stage, if its tasks have begun: its configuration can be served already.
 * Otherwise the last stage, if it has open tasks after its steps and none of them is final.
 */
function stageToUndo(state: RunState, which: 'under way' | 'finished'): Stage | undefined {
  const planned = (number: number): Stage | undefined =>
    state.plan.stages.find((stage) => stage.number === number);
  const begun = state.stages.at(-1);
  if (begun !== undefined && begun.endedAt === null) return planned(begun.number);
  const done = begun?.number ?? 0;
  if (tasksOf(state, done + 1).length > 0) return planned(done + 1);
  const after = tasksOf(state, done).filter(({ startedAt }) => startedAt >= (begun?.endedAt ?? 0));
  const mayGo =
    which === 'finished' ? state.verifiedWrites === null : after.some((task) => task.done === null);
  // A restart removes no member, so its tasks can be undone.
  const isFinal = planned(done)?.restarts === undefined && after.some(({ kind }) => taskTraits[kind].final);
  return mayGo && !isFinal ? planned(done) : undefined;
}

function tasksOf({ tasks }: RunState, stage: number): readonly TaskState[] {
  return tasks.filter(({ place }) => place.stage === stage);
}
