// The time that a run still needs: the rest of the timetable, with durations from the run itself where there are any.

import type { Stage } from '../../planner/plan.js';
import { isOver, isRollback, type RunState, type TaskState } from '../../engine/journal/run-state.js';
import { isSoakRequest, soakLeftMs, withSoakTask } from '../../engine/journal/soak-state.js';
import type { TaskPlace } from '../../engine/contract/task-data.js';
import { stepsOf } from '../dashboard/plan-path.js';
import { timesOf } from '../report/run-times.js';
import { usualStepMs } from '../../planner/timeline/timeline.js';
import { usualPlannedTasks, taskTime } from '../plan/timetable.js';
import type { PlannedTasks, PlannedTask } from '../../planner/planned-tasks.js';

/** A part of the plan. `leftMs` counts only when no later part was started. */
interface PlanPart {
  readonly begun: boolean;
  /** Whether it continues although later parts were started. */
  readonly open: boolean;
  readonly leftMs: number;
}

/** The time left in ms, without the time that people need. `now` in ms since the epoch. */
export function remainingMs(state: RunState, now: number): number {
  if (isOver(state)) return 0;
  const parts = partsOf(state, now);
  const at = parts.findLastIndex((part) => part.begun);
  return parts.reduce((sum, part, index) => sum + (index >= at || part.open ? part.leftMs : 0), 0);
}

/** Whether the run has used up its estimate. A figure such as `0 s left` would then be wrong. */
export function isOverdue(state: RunState, now: number): boolean {
  return remainingMs(state, now) < 1000;
}

function partsOf(state: RunState, now: number): readonly PlanPart[] {
  const { plan, undoes } = state;
  const plannedTasks = plannedTasksInRun(state);
  const taskParts = (list: readonly PlannedTask[], place: TaskPlace): readonly PlanPart[] =>
    list.map((task) =>
      task.kind === 'settle'
        ? quietPart(state, task, place.stage, now)
        : taskPart(state, task, recordsOf(state, task, list, place), now),
    );
  return [
    ...taskParts(plannedTasks.beforeRun, { when: 'before-run', stage: null }),
    ...plan.stages.flatMap((stage, index) =>
      stage.number === undoes
        ? []
        : [
            ...taskParts(plannedTasks.stages[index]?.before ?? [], {
              when: 'before-stage',
              stage: stage.number,
            }),
            stepsPart(state, stage, now),
            ...taskParts(plannedTasks.stages[index]?.after ?? [], {
              when: 'after-stage',
              stage: stage.number,
            }),
          ],
    ),
    ...taskParts(plannedTasks.afterRun, { when: 'after-run', stage: null }),
  ];
}

/**
 * Whether the run has no tasks around its stages. That is a rehearsal, or a run whose plan lists no tasks and
 * that has started a stage without the usual ones.
 */
function isBare({ purpose, plan, stages, tasks }: RunState): boolean {
  return purpose !== 'apply' || (plan.plannedTasks === undefined && stages.length > 0 && tasks.length === 0);
}

const noTasks: PlannedTasks = { beforeRun: [], stages: [], afterRun: [] };

/** The plan has no tasks for a rollback, except those at its end. `resume --soak` changes the soak. */
function plannedTasksInRun(state: RunState): PlannedTasks {
  const { plan, undoes, options, purpose } = state;
  if (purpose !== 'apply') return noTasks;
  const listed = isBare(state) ? noTasks : (plan.plannedTasks ?? usualPlannedTasks(plan));
  const plannedTasks = { ...listed, afterRun: withSoakTask(listed.afterRun, options?.soakMs ?? plan.soakMs) };
  return isRollback({ undoes }) ? { ...plannedTasks, beforeRun: [], stages: [] } : plannedTasks;
}

function stepsPart(state: RunState, stage: Stage, now: number): PlanPart {
  const begun = state.stages.find((progress) => progress.number === stage.number);
  const own = timesOf([state]);
  // Rehearsals of a DC/OS plan use plain servers.
  const platform = isBare(state) ? 'zookeeper' : state.plan.platform;
  const size = state.purpose === 'apply' ? state.plan.size : undefined;
  const leftMs = stepsOf(stage, begun).reduce((sum, { step, progress, taken }) => {
    if (progress !== 'planned' && progress !== 'running') return sum;
    const spentMs = taken === null ? 0 : now - taken.startedAt;
    const fullMs = own.steps[step.kind]?.ms ?? usualStepMs({ ...state.plan, platform, size }, stage, step);
    return sum + Math.max(0, fullMs - spentMs);
  }, 0);
  return { begun: begun !== undefined, open: (begun?.endedAt ?? null) === null, leftMs };
}

/**
 * The records of one task of `list`, which the plan has at `place`. The second task of a kind gets the second
 * record of that kind. The last task also gets all further records, because a task can run in several parts.
 */
function recordsOf(
  { tasks }: RunState,
  task: PlannedTask,
  list: readonly PlannedTask[],
  { when, stage }: TaskPlace,
): readonly TaskState[] {
  const records = tasks.filter(
    ({ kind, place }) => kind === task.kind && place.when === when && place.stage === stage,
  );
  const planned = list.filter(({ kind }) => kind === task.kind);
  const index = planned.indexOf(task);
  return index === planned.length - 1 ? records.slice(index) : records.slice(index, index + 1);
}

function taskPart(state: RunState, task: PlannedTask, pieces: readonly TaskState[], now: number): PlanPart {
  const isOpen = pieces.some((piece) => piece.done === null);
  if (task.kind === 'soak')
    return {
      begun: pieces.length > 0,
      open: isOpen,
      leftMs: soakLeftMs(state, taskTime(task, null).ms, now),
    };
  const own = timesOf([state]);
  const spentMs = pieces.reduce((sum, { done, startedAt }) => sum + (done?.tookMs ?? now - startedAt), 0);
  const fullMs = taskTime(task, isOpen ? null : own).ms;
  const hasEnded = pieces.length > 0 && !isOpen;
  return { begun: pieces.length > 0, open: isOpen, leftMs: hasEnded ? 0 : Math.max(0, fullMs - spentMs) };
}

/** The plan counts one quiet time for each stage; a run can add more. */
function quietPart({ approvals }: RunState, task: PlannedTask, stage: number | null, now: number): PlanPart {
  const quiet = approvals
    .filter((approval) => !isSoakRequest(approval))
    .filter(({ subject }) => subject.kind === 'quiet-time' && subject.stage === stage);
  const pending = quiet.find((approval) => approval.given === null);
  if (pending !== undefined)
    return { begun: true, open: true, leftMs: Math.max(0, (pending.until ?? now) - now) };
  return { begun: quiet.length > 0, open: false, leftMs: quiet.length > 0 ? 0 : (task.ms ?? 0) };
}
