// The time that a run still needs: the rest of the timetable, with durations from the run itself where there are any.

import type { Stage } from '../../planner/plan.js';
import { isRollback, type RunState } from '../../engine/journal/run-state.js';
import { stepsOf } from '../dashboard/plan-path.js';
import { timesOf } from '../report/run-times.js';
import { stepTime, usualPlannedTasks, taskTime } from '../plan/timetable.js';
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
  if (state.status === 'finished' || state.status === 'abandoned') return 0;
  const parts = partsOf(state, now);
  const at = parts.findLastIndex((part) => part.begun);
  return parts.reduce((sum, part, index) => sum + (index >= at || part.open ? part.leftMs : 0), 0);
}

function partsOf(state: RunState, now: number): readonly PlanPart[] {
  const { plan, undoes } = state;
  const plannedTasks = plannedTasksInRun(state);
  const taskParts = (list: readonly PlannedTask[], stage: number | null): readonly PlanPart[] =>
    list.map((task) => taskPart(state, task, stage, now));
  return [
    ...taskParts(plannedTasks.beforeRun, null),
    ...plan.stages.flatMap((stage, index) =>
      stage.number === undoes
        ? []
        : [
            ...taskParts(plannedTasks.stages[index]?.before ?? [], stage.number),
            stepsPart(state, stage, now),
            ...taskParts(plannedTasks.stages[index]?.after ?? [], stage.number),
          ],
    ),
    ...taskParts(plannedTasks.afterRun, null),
  ];
}

/** Whether the run has no tasks around its stages: a rehearsal, or a run that started a stage without any. */
function isBare({ purpose, stages, tasks }: RunState): boolean {
  return purpose !== 'apply' || (stages.length > 0 && tasks.length === 0);
}

/** The plan has no tasks for a rollback, except those at its end. */
function plannedTasksInRun(state: RunState): PlannedTasks {
  if (isBare(state)) return { beforeRun: [], stages: [], afterRun: [] };
  const { plan, undoes } = state;
  const plannedTasks = plan.plannedTasks ?? usualPlannedTasks(plan);
  return isRollback({ undoes }) ? { ...plannedTasks, beforeRun: [], stages: [] } : plannedTasks;
}

function stepsPart(state: RunState, stage: Stage, now: number): PlanPart {
  const begun = state.stages.find((progress) => progress.number === stage.number);
  const own = timesOf([state]);
  // Rehearsals of a DC/OS plan use plain servers.
  const platform = isBare(state) ? 'zookeeper' : state.plan.platform;
  const leftMs = stepsOf(stage, begun).reduce((sum, { step, progress, taken }) => {
    if (progress === 'done' || progress === 'interrupted') return sum;
    const spentMs = taken === null ? 0 : now - taken.startedAt;
    return sum + Math.max(0, stepTime({ platform }, step, own).ms - spentMs);
  }, 0);
  return { begun: begun !== undefined, open: (begun?.endedAt ?? null) === null, leftMs };
}

/** A planned task can run in several parts. */
function taskPart(state: RunState, task: PlannedTask, stage: number | null, now: number): PlanPart {
  if (task.kind === 'settle') return quietPart(state, task, stage, now);
  const own = timesOf([state]);
  const pieces = state.tasks.filter(({ kind, place }) => kind === task.kind && place.stage === stage);
  const isOpen = pieces.some((piece) => piece.done === null);
  const spentMs = pieces.reduce((sum, { done, startedAt }) => sum + (done?.tookMs ?? now - startedAt), 0);
  const fullMs = taskTime(task, isOpen ? null : own).ms;
  // Only tasks with a planned duration have several parts.
  const isOver = pieces.length > 0 && !isOpen && task.ms === undefined;
  return { begun: pieces.length > 0, open: isOpen, leftMs: isOver ? 0 : Math.max(0, fullMs - spentMs) };
}

/** The plan counts one quiet time for each stage; a run can add more. */
function quietPart({ approvals }: RunState, task: PlannedTask, stage: number | null, now: number): PlanPart {
  const quiet = approvals.filter(({ subject }) => subject.kind === 'quiet-time' && subject.stage === stage);
  const pending = quiet.find((approval) => approval.given === null);
  if (pending !== undefined)
    return { begun: true, open: true, leftMs: Math.max(0, (pending.until ?? now) - now) };
  return { begun: quiet.length > 0, open: false, leftMs: quiet.length > 0 ? 0 : (task.ms ?? 0) };
}
