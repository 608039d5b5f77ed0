// The tasks around the stages in order: done, running, planned.

import type { AgentsProgress } from '../../engine/contract/task-data-dcos.js';
import type { TaskPlace, TaskProgress } from '../../engine/contract/task-data.js';
import type { RunState, TaskState } from '../../engine/journal/run-state.js';
import { isSoakRequest, withSoakTask } from '../../engine/journal/soak-state.js';
import { type PlannedTaskRow, placeText, plannedTaskRows } from '../plan/task-wording.js';

/** A task with all its parts. */
export interface TaskRow {
  /** `after stage 2`; empty when the plan does not contain it. */
  readonly when: string;
  readonly sentence: string;
  readonly progress: 'done' | 'running' | 'planned';
  /** ms since the epoch; null: not started. */
  readonly startedAt: number | null;
  /** In ms; null until it is done. */
  readonly tookMs: number | null;
  readonly ignoredBy: string | null;
}

/** In the plan's order. Tasks that the plan does not contain, such as those of a rollback, come last. */
export function taskRows(state: RunState): readonly TaskRow[] {
  const { plannedTasks: planned } = state.plan;
  const rows = plannedTaskRows(
    planned && { ...planned, afterRun: withSoakTask(planned.afterRun, state.options?.soakMs) },
  );
  const known = new Set(rows.map(keyOf));
  const begun = new Map<string, readonly TaskState[]>();
  for (const task of state.tasks) begun.set(keyOf(task), [...(begun.get(keyOf(task)) ?? []), task]);
  return [
    ...rows.map((row) =>
      row.kind === 'settle'
        ? quietRow(row, state)
        : rowOf(placeText(row.place), row.sentence, begun.get(keyOf(row)) ?? [], state),
    ),
    ...[...begun].flatMap(([key, parts]) =>
      known.has(key) ? [] : [rowOf('', parts[0]?.sentence ?? '', parts, state)],
    ),
  ];
}

function keyOf({ place, kind }: { readonly place: TaskPlace; readonly kind: string }): string {
  return `${place.when} ${place.stage} ${kind}`;
}

/** The quiet times of a stage are approvals in the journal, not tasks. */
function quietRow({ place, sentence }: PlannedTaskRow, { approvals, stages }: RunState): TaskRow {
  const [first] = approvals.filter(
    ({ subject }) => subject.kind === 'quiet-time' && subject.stage === place.stage,
  );
  const isOver = stages.some((stage) => stage.number === place.stage && stage.endedAt !== null);
  return {
    when: placeText(place),
    sentence,
    progress: isOver ? 'done' : first === undefined ? 'planned' : 'running',
    startedAt: first?.requestedAt ?? null,
    tookMs: null,
    ignoredBy: null,
  };
}

function rowOf(when: string, sentence: string, parts: readonly TaskState[], state: RunState): TaskRow {
  const done = parts.flatMap((part) => part.done ?? []);
  const [first] = parts;
  // The soak has as many parts as it needs. Only earlier releases counted them, and made no request.
  const soak = first?.kind === 'soak' ? state.approvals.find(isSoakRequest) : undefined;
  const isOver = soak === undefined ? done.length >= (first?.part?.count ?? 1) : soak.given !== null;
  return {
    when,
    sentence,
    progress: first === undefined ? 'planned' : isOver ? 'done' : 'running',
    startedAt: first?.startedAt ?? null,
    tookMs: isOver ? done.reduce((sum, one) => sum + one.tookMs, 0) : null,
    ignoredBy: done.find((end) => end.ignoredBy !== null)?.ignoredBy ?? null,
  };
}

/** Null before the first such task. `live`: progress of the present task. */
export function agentsGrid({ tasks }: RunState, live: TaskProgress | null): AgentsProgress | null {
  const round = tasks.findLast((task) => task.kind === 'agents');
  if (round === undefined) return null;
  if (round.done === null && live?.kind === 'agents') return live;
  return round.agents ?? { kind: 'agents', total: 0, done: 0, atWork: [], faults: [], leftMs: null };
}
