// Preparations run while a gate holds. The hold is still complete before the next voter stops.

import { idOf } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { type Limit, withLimit } from '../../time/limit.js';
import type { Memory } from './record-progress.js';
import { hasBegun, observeStage } from '../observe/observe-stage.js';
import type { EngineHost } from '../run/run.js';
import type { Task, TaskReading } from '../contract/task.js';
import { taskTraits } from '../contract/task-kinds.js';
import { contextOf } from '../tasks/run-tasks.js';
import { waitForStage } from '../gate/wait-for-stage.js';

/** Whether the first step of a stage starts a new member without a vote. That step needs no hold, unless tasks change observers before it. */
export function beginsWithCopy(stage: Stage | undefined): boolean {
  const first = stage?.steps[0];
  if (stage === undefined || first === undefined || stage.observers !== undefined) return false;
  // A rollback of the stage before could not remove the seed of a member.
  return ['seed', 'join'].includes(first.kind) && idOf(stage.from, first.host) === undefined;
}

/** The tasks before a stage. */
interface Preparation {
  readonly stage: Stage;
  readonly tasks: readonly Task[];
  readonly memory: Memory;
}

/**
 * Lets the first gate of a process hold while `work` runs the tasks, if they only prepare. A gate that has not passed when they end
 * counts for nothing: the gate before the first step holds as usual, and reports what is wrong.
 */
export function holdDuring<T>(
  host: EngineHost,
  { stage, tasks, memory }: Preparation,
  work: () => Promise<T>,
): Promise<T> {
  const prepares = tasks.length > 0 && tasks.every(({ kind }) => taskTraits[kind].prepares === true);
  if (!prepares || memory.heldEpoch !== null || hasBegun(host.log.state(), stage)) return work();
  return withLimit({ stop: host.signal }, async ({ signal, abort }) => {
    // The views show the task.
    const silent = { ...host, signal, onProgress: () => undefined };
    const [held, result] = await Promise.allSettled([
      heldEpoch(silent, stage),
      work().finally(() => abort()),
    ]);
    if (result.status === 'rejected') throw result.reason;
    if (held.status === 'rejected') throw held.reason;
    memory.heldEpoch = held.value;
    return result.value;
  });
}

/** The epoch in which the first gate of a stage has held; null: it has not. */
async function heldEpoch(host: EngineHost, stage: Stage): Promise<number | null> {
  const reading = await observeStage(host, stage);
  if (reading.kind === 'refused') return null;
  const gate = await waitForStage(host, stage, reading.stageState, { holdMs: host.settings.holdMs });
  return gate.kind === 'passed' ? gate.evidence.epoch : null;
}

/** The tasks after a stage, and the host for the last gate of that stage. */
export interface EarlyChecks {
  readonly tasks: readonly Task[];
  readonly gateHost: EngineHost;
}

/**
 * Lets the checks at the start of `tasks` look while the last gate of their stage holds. A check that has passed then does not look
 * again. All other results count for nothing, and so do those of a hold that breaks. Looks change nothing, so they need no record.
 */
export function checkDuringHold<T>(
  host: EngineHost,
  tasks: readonly Task[],
  work: (early: EarlyChecks) => Promise<T>,
): Promise<T> {
  const firstChange = tasks.findIndex(({ kind }) => taskTraits[kind].onlyChecks !== true);
  const checks = firstChange < 0 ? tasks : tasks.slice(0, firstChange);
  const early = new Map<Task, Promise<TaskReading | null>>();
  let endLooks: (() => void) | undefined;
  const forget = (): void => {
    endLooks?.();
    early.clear();
  };
  const look = ({ signal, abort, ended }: Limit): Promise<void> => {
    endLooks = abort;
    for (const task of checks) early.set(task, lookSilently({ ...host, signal }, task));
    return ended;
  };
  const onProgress: EngineHost['onProgress'] = (progress) => {
    if (progress.heldMs === 0) forget();
    else if (early.size < checks.length && progress.holdMs > 0) void withLimit({ stop: host.signal }, look);
    host.onProgress(progress);
  };
  const withEarlyLook = (task: Task): Task => ({
    ...task,
    look: async (context) => {
      const reading = await early.get(task);
      if (reading?.kind === 'done')
        return { ...reading, evidence: [...reading.evidence, 'seen while the gate after the stage held'] };
      // This task can wait for a long time, so the later ones look again too.
      forget();
      return task.look(context);
    },
  });
  const all = tasks.map((task) => (checks.includes(task) ? withEarlyLook(task) : task));
  return work({ tasks: all, gateHost: { ...host, onProgress } }).finally(forget);
}

/** Null: the look has thrown an error, which the look of the task itself will report. */
function lookSilently(host: EngineHost, task: Task): Promise<TaskReading | null> {
  const silent = { progress: () => undefined, watchEnsemble: async () => ({ kind: 'interrupted' }) as const };
  return task.look({ ...contextOf(host, task), ...silent }).catch(() => null);
}
