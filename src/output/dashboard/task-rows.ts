// The tasks around the stages in order: done, running, planned.

import type { AgentsProgress } from '../../engine/contract/task-data-dcos.js';
import type { TaskPlace, TaskProgress } from '../../engine/contract/task-data.js';
import { isOver, type RunState, type TaskState } from '../../engine/journal/run-state.js';
import { isSoakRequest, withSoakTask } from '../../engine/journal/soak-state.js';
import { type PlannedTaskRow, placeText, plannedTaskRows } from '../plan/task-wording.js';

/** A task with all its parts. */
export interface TaskRow {
  /** `after stage 2`; empty when the plan does not contain it. */
  readonly when: string;
  readonly sentence: string;
  readonly progress: 'done' | 'running' | 'failed' | 'interrupted' | 'planned' | 'not begun';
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
function quietRow({ place, sentence }: PlannedTaskRow, state: RunState): TaskRow {
  const { approvals, stages, undoes } = state;
  const [first] = approvals.filter(
    ({ subject }) => subject.kind === 'quiet-time' && subject.stage === place.stage,
  );
  // A rollback gives an end to the stage that it undoes, also if that was not complete.
  const isUndone = place.stage === undoes;
  const isDone = isUndone
    ? (first?.given ?? null) !== null
    : stages.some((stage) => stage.number === place.stage && stage.endedAt !== null);
  return {
    when: placeText(place),
    sentence,
    progress: isDone ? 'done' : first === undefined ? waiting(state) : unfinished(state, place),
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
  const isDone = soak === undefined ? done.length >= (first?.part?.count ?? 1) : soak.given !== null;
  return {
    when,
    sentence,
    progress:
      first === undefined ? waiting(state) : isDone ? 'done' : unfinished(state, first.place, parts.at(-1)),
    startedAt: first?.startedAt ?? null,
    tookMs: isDone ? done.reduce((sum, one) => sum + one.tookMs, 0) : null,
    ignoredBy: done.find((end) => end.ignoredBy !== null)?.ignoredBy ?? null,
  };
}

function waiting(state: RunState): TaskRow['progress'] {
  return isOver(state) ? 'not begun' : 'planned';
}

/** `last`: the newest part of the task. */
function unfinished({ status, undoes }: RunState, place: TaskPlace, last?: TaskState): TaskRow['progress'] {
  if (last?.done === null && last.result === 'failed') return 'failed';
  const isLeft = undoes !== null && place.stage !== null && place.stage <= undoes;
  return status === 'running' && !isLeft ? 'running' : 'interrupted';
}

/** Null before the first such task, and if nothing is known of its agents. `live`: progress of the present task. */
export function agentsGrid({ tasks, status }: RunState, live: TaskProgress | null): AgentsProgress | null {
  const round = tasks.findLast((task) => task.kind === 'agents');
  if (round === undefined) return null;
  if (status === 'running' && round.done === null && live?.kind === 'agents') return live;
  if (round.agents !== null) return { ...round.agents, atWork: [], leftMs: 0 };
  return countedAgents(
    round,
    tasks.flatMap(({ addedAgents = [] }) => addedAgents),
  );
}

/** A round whose process was killed has only a record for each agent. `known`: the agents that the run has listed. */
function countedAgents({ agentResults }: TaskState, known: readonly string[]): AgentsProgress | null {
  const results = [...new Map(agentResults.map((one) => [one.agent, one])).values()];
  const total = new Set([...known, ...results.map(({ agent }) => agent)]).size;
  const faults = results
    .filter(({ result }) => result !== 'done')
    .map(({ agent, seen }) => ({ agent, seen }));
  const done = results.length - faults.length;
  return total === 0 ? null : { kind: 'agents', total, done, atWork: [], faults, leftMs: null };
}
