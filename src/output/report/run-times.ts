// Durations of steps and tasks in earlier runs.

import type { TaskKind } from '../../engine/contract/task-kinds.js';
import type { RunState } from '../../engine/journal/run-state.js';
import type { MeasuredTime, MeasuredTimes } from '../plan/timetable.js';
import type { StepKind } from '../../model/stage.js';

/** The median for each kind. */
export function timesOf(runs: readonly RunState[]): Omit<MeasuredTimes, 'source'> {
  return { steps: stepTimes(runs), tasks: taskTimes(runs) };
}

function stepTimes(runs: readonly RunState[]): MeasuredTimes['steps'] {
  const steps = runs.flatMap((state) => state.stages.flatMap((stage) => stage.steps));
  return medians<StepKind>(steps.flatMap(({ step, done }) => (done ? [[step.kind, done.tookMs]] : [])));
}

/** Tasks of one kind at one place count together. Tasks whose failure was ignored do not count. */
function taskTimes(runs: readonly RunState[]): MeasuredTimes['tasks'] {
  const times = new Map<string, readonly [kind: TaskKind, ms: number]>();
  for (const { run, tasks } of runs) {
    for (const { place, kind, done } of tasks) {
      if (done === null || done.ignoredBy !== null) continue;
      const key = `${run} ${place.when} ${place.stage ?? ''} ${kind}`;
      times.set(key, [kind, (times.get(key)?.[1] ?? 0) + done.tookMs]);
    }
  }
  return medians<TaskKind>([...times.values()]);
}

function medians<K extends string>(
  times: readonly (readonly [kind: K, ms: number])[],
): Partial<Record<K, MeasuredTime>> {
  const medianOf: Partial<Record<K, MeasuredTime>> = {};
  for (const kind of new Set(times.map(([measuredKind]) => measuredKind))) {
    const figures = times.filter(([measuredKind]) => measuredKind === kind).map(([, ms]) => ms);
    const middle = figures.sort((a, b) => a - b)[Math.floor(figures.length / 2)] ?? 0;
    medianOf[kind] = { ms: Math.round(middle), count: figures.length };
  }
  return medianOf;
}
