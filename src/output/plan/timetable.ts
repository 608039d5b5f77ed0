// Expected durations of a plan: from earlier runs, or estimated.

import { sameEnsemble } from '../../model/ensemble.js';
import { countWords } from '../../model/wording.js';
import type { Plan, Stage } from '../../planner/plan.js';
import { type Interval, planTimeline } from '../../planner/timeline/timeline.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { type TaskKind, taskTraits } from '../../engine/contract/task-kinds.js';
import { withSoakTask } from '../../engine/journal/soak-state.js';
import { type StepKind, takesServerDown } from '../../model/stage.js';
import type { PlannedTasks, PlannedTask } from '../../planner/planned-tasks.js';

/** The median of earlier durations. */
export interface MeasuredTime {
  readonly ms: number;
  /** How many durations there are. */
  readonly count: number;
}

/** Durations in earlier runs on the same platform with the same ZooKeeper family. */
export interface MeasuredTimes {
  readonly steps: Partial<Readonly<Record<StepKind, MeasuredTime>>>;
  readonly tasks: Partial<Readonly<Record<TaskKind, MeasuredTime>>>;
  readonly source: 'applied' | 'rehearsed';
}

/** A part of the change. `measured`: how many times it was measured; 0: the time is an estimate. */
export interface TimedPart {
  readonly what: string;
  readonly ms: number;
  readonly measured: number;
}

/** The parts of a change in their order. */
export interface Timetable {
  readonly rows: readonly (TimedPart & { readonly when: string })[];
  readonly totalMs: number;
  /** The part of `totalMs` in which the run only watches the changed ensemble. */
  readonly soakMs: number;
  /** Source of the measured times; null: all are estimates. */
  readonly source: MeasuredTimes['source'] | null;
}

/** The times of a plan: measured where possible, estimated otherwise. */
export function timetable(plan: Plan, measured: MeasuredTimes | null): Timetable {
  const { beforeRun, stages, afterRun } = plan.plannedTasks ?? usualPlannedTasks(plan);
  const tasks = (when: string, planned: readonly PlannedTask[] = []): Timetable['rows'] =>
    planned.map((task) => ({ when, ...taskTime(task, measured) }));
  const rows = [
    ...tasks('before', beforeRun),
    ...stageRows(plan, measured).flatMap((row, index) => [
      ...tasks(row.when, stages[index]?.before),
      row,
      ...tasks(row.when, stages[index]?.after),
    ]),
    ...tasks('after', afterRun),
  ];
  return {
    rows,
    totalMs: rows.reduce((sum, row) => sum + row.ms, 0),
    soakMs: plannedSoakMs(plan),
    source: rows.some((row) => row.measured > 0) ? (measured?.source ?? null) : null,
  };
}

/** The length of the soak at the end of the run; 0 without one. */
export function plannedSoakMs(plan: Plan): number {
  const { afterRun } = plan.plannedTasks ?? usualPlannedTasks(plan);
  return afterRun.reduce((sum, task) => sum + (task.kind === 'soak' ? taskTime(task, null).ms : 0), 0);
}

/** The plan with its field `duration`. Call it again after a change of the plan's tasks or of its soak. */
export function withDuration(plan: Plan): Plan {
  const { totalMs, soakMs } = timetable(plan, null);
  const hasTasks = traitsOf(plan.platform).usualTasks !== null || soakMs > 0 || plan.duration !== undefined;
  return plan.stages.length > 0 && hasTasks ? { ...plan, duration: { totalMs, soakMs } } : plan;
}

function isTaskKind(kind: string): kind is TaskKind {
  return Object.hasOwn(taskTraits, kind);
}

export function taskTime(
  { kind, sentence, ms }: PlannedTask,
  measured: Pick<MeasuredTimes, 'tasks'> | null,
): TimedPart {
  // The operator has chosen the length of a soak, so earlier runs say nothing about it.
  const isChosen = kind === 'soak' && ms !== undefined;
  const known = isTaskKind(kind) && !isChosen ? measured?.tasks[kind] : undefined;
  const estimateMs = ms ?? (isTaskKind(kind) ? taskTraits[kind].estimateMs : 60_000);
  return { what: sentence, ms: known?.ms ?? estimateMs, measured: known?.count ?? 0 };
}

/** The usual tasks of the platform, for a plan that does not list its own. */
export function usualPlannedTasks({ platform, stages, soakMs }: Plan): PlannedTasks {
  const { usualTasks: usual } = traitsOf(platform);
  if (usual === null) return { beforeRun: [], stages: [], afterRun: withSoakTask([], soakMs) };
  return {
    beforeRun: usual.beforeRun,
    stages: stages.map((stage) => ({
      before: hasOtherList(stage) ? usual.beforeListChange : [],
      after: [
        ...usual.afterStage,
        ...(hasOtherList(stage) && stage === stages.at(-1) ? usual.afterLastListChange : []),
      ],
    })),
    afterRun: withSoakTask(usual.afterRun, soakMs),
  };
}

function hasOtherList({ from, ensemble }: Stage): boolean {
  return !sameEnsemble(from, ensemble);
}

/** The duration of a step with its gate. A measured time counts unless the plan expects a longer gap or hold in this step. */
export function stepTime(
  { step, ms, withoutWritesMs, holdMs }: Interval,
  measured: Pick<MeasuredTimes, 'steps'> | null,
): TimedPart {
  const known = measured?.steps[step.kind];
  return known === undefined || known.ms < Math.max(withoutWritesMs, holdMs)
    ? { what: step.kind, ms, measured: 0 }
    : { what: step.kind, ms: known.ms, measured: known.count };
}

/** The holds at the start and at the end of a run, as far as they belong to this stage and to none of its steps. */
function outerHoldsMs({ platform }: Plan, stage: Stage, timeline: readonly Interval[]): number {
  const { holdMs = 0 } = traitsOf(platform);
  const [first, last] = [timeline[0], timeline.at(-1)];
  const holdsFirst = first?.stage === stage && takesServerDown(first.step.kind);
  const holdsLast = last?.stage === stage && last.holdMs === 0;
  return (holdsFirst ? holdMs : 0) + (holdsLast ? holdMs : 0);
}

/** The steps of each stage. A row counts as measured when all of its steps do. */
function stageRows(plan: Plan, measured: MeasuredTimes | null): Timetable['rows'] {
  const timeline = planTimeline(plan);
  return plan.stages.map((stage) => {
    const times = timeline.filter((one) => one.stage === stage).map((one) => stepTime(one, measured));
    return {
      when: `stage ${stage.number}`,
      what:
        stage.steps.length === 1 ? '1 step with its gate' : `${stage.steps.length} steps with their gates`,
      ms: times.reduce((sum, time) => sum + time.ms, outerHoldsMs(plan, stage, timeline)),
      measured: times.length === 0 ? 0 : Math.min(...times.map((time) => time.measured)),
    };
  });
}

export function sourceWords({ source }: Timetable): string {
  switch (source) {
    case 'applied':
      return 'Measured times are medians of earlier runs on this machine; the others are estimates.';
    case 'rehearsed':
      return 'Measured times are medians of rehearsals on this machine; the others are estimates.';
    case null:
      return 'All times are estimates: there are no earlier runs with such steps.';
  }
}

/** `about 9 s`. */
export function aboutTime(ms: number): string {
  return `about ${roundTime(ms)}`;
}

/** `9 s`, `12 min`, `2 h 10 min`. */
export function roundTime(ms: number): string {
  const seconds = Math.round(ms / 1000);
  if (seconds < 60) return `${Math.max(1, seconds)} s`;
  const minutes = Math.round(ms / 60_000);
  if (minutes < 90) return `${minutes} min`;
  return `${Math.floor(minutes / 60)} h ${String(minutes % 60).padStart(2, '0')} min`;
}

/** `estimated`, `measured, 12 times`. */
export function basisWords({ measured }: Pick<TimedPart, 'measured'>): string {
  return measured === 0 ? 'estimated' : `measured, ${countWords(measured, 'time')}`;
}
