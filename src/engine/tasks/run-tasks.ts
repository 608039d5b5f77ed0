// Runs the tasks around the stages: observe, perform, observe again, with journal records.

import type { Address } from '../../model/ensemble.js';
import { outputsOf, type Task, type TaskContext, type TaskReading } from '../contract/task.js';
import type { AgentsProgress, TaskPlace } from '../contract/task-data.js';
import type { EngineHost } from '../run/run.js';
import type { Failure } from '../contract/failure.js';
import { seenLines } from '../journal/event-wording.js';
import type { Outcome } from '../contract/platform.js';
import { taskTraits } from '../contract/task-kinds.js';
import type { RunState } from '../journal/run-state.js';

export type TasksEnd =
  | { readonly kind: 'done' }
  | { readonly kind: 'failed'; readonly failure: Failure }
  | { readonly kind: 'interrupted' };

/** The part of the engine's host that tasks need. */
type TaskHost = Pick<
  EngineHost,
  'log' | 'signal' | 'pauseRequested' | 'now' | 'elapsedMs' | 'sleep' | 'onTaskProgress' | 'ignored' | 'by'
> & { readonly lock: Pick<EngineHost['lock'], 'objection' | 'loss' | 'guard'> };

/** How often a task is performed, whatever the outcome was. */
const MAX_TRIES = 3;

/** Runs the tasks of one place that are not done, one after the other. */
export async function doTasks(
  host: TaskHost,
  place: TaskPlace,
  tasks: readonly Task[],
  watchEnsemble: TaskContext['watchEnsemble'],
): Promise<TasksEnd> {
  for (const task of tasks) {
    if (isDone(host.log.state(), task)) continue;
    if (host.signal.aborted || host.pauseRequested()) return { kind: 'interrupted' };
    const end = await doTask(host, place, task, watchEnsemble);
    if (end.kind !== 'done') return end;
  }
  return { kind: 'done' };
}

export { outputsOf };

/** The agents of the preflight and of all rounds, also of those that failed. */
export function knownAgents(state: Pick<RunState, 'tasks'>): readonly Address[] {
  const ofRounds = state.tasks.flatMap(({ addedAgents = [], agentResults }) =>
    addedAgents.concat(agentResults.map(({ agent }) => agent)),
  );
  return [...new Set([...(outputsOf(state).knownAgents ?? []), ...ofRounds])];
}

/** Agents that runs have not finished. `known`: a run has selected them. `left`: a run has reported them, also untouched ones. */
export interface UnfinishedAgents {
  readonly known: readonly Address[];
  readonly left: readonly Address[];
}

/** The unfinished agents after one more run. Only its last round can finish an agent. */
export function unfinishedAfter(
  before: UnfinishedAgents,
  state: Pick<RunState, 'tasks' | 'stages'>,
): UnfinishedAgents {
  const round = state.tasks.findLast(({ kind }) => kind === 'agents');
  const results = new Map(round?.agentResults.map(({ agent, result }) => [agent, result]));
  const open = (agents: readonly Address[]): readonly Address[] =>
    [...new Set(agents)].filter((agent) => results.get(agent) !== 'done');
  return {
    known: open([...before.known, ...(state.stages.length === 0 ? [] : knownAgents(state))]),
    left: open([...before.left, ...(outputsOf(state).agentsLeft ?? []).map(({ agent }) => agent)]),
  };
}

/** Evidence of an outcome for the journal, with the reason of an unknown one. */
export function evidenceOf(outcome: Outcome): readonly string[] {
  return outcome.kind === 'unknown' ? [outcome.reason, ...outcome.evidence] : outcome.evidence;
}

/** What a task needs to look. */
export function contextOf(host: TaskHost, { id }: Task): Omit<TaskContext, 'progress' | 'watchEnsemble'> {
  const { signal, now, elapsedMs, sleep } = host;
  const state = host.log.state();
  const own = () => host.log.state().tasks.find((known) => known.id === id);
  return {
    run: state.run,
    clusterFile: state.clusterFile,
    id: `${state.run}-${id}`,
    outputs: outputsOf(state),
    signal,
    now,
    elapsedMs,
    sleep,
    agentLog: {
      results: () => own()?.agentResults ?? [],
      known: () => knownAgents(host.log.state()),
      listed: (agents, down) => {
        const known = new Set(knownAgents(host.log.state()));
        const added = agents.filter((agent) => !known.has(agent));
        return host.log.append({ kind: 'agents-listed', id, total: agents.length, down, added });
      },
      ended: (result) => host.log.append({ kind: 'agent-ended', id, ...result }),
      hasStopped: () => own()?.hasFailed === true,
      isPausing: () => host.pauseRequested(),
    },
  };
}

function isDone({ tasks }: RunState, { id }: Task): boolean {
  return tasks.some((known) => known.id === id && known.done !== null);
}

async function doTask(
  host: TaskHost,
  place: TaskPlace,
  task: Task,
  watchEnsemble: TaskContext['watchEnsemble'],
): Promise<TasksEnd> {
  const { id, kind, sentence, part } = task;
  let agents: AgentsProgress | undefined;
  const context: TaskContext = {
    ...contextOf(host, task),
    progress: (progress) => {
      if (progress.kind === 'agents') agents = progress;
      host.onTaskProgress?.(progress);
    },
    watchEnsemble,
  };
  const startedAt = host.elapsedMs();
  await host.log.append({ kind: 'task-intent', id, task: kind, place, part, sentence });
  for (let tries = 0; ; tries += 1) {
    const reading = await task.look(context);
    if (host.signal.aborted) return { kind: 'interrupted' };
    if (reading.kind === 'done')
      return recordDone(host, task, startedAt, reading, { agents, ignoredBy: null });
    if (reading.kind === 'refused') {
      if (taskTraits[kind].ignorable !== true || host.ignored?.includes(kind) !== true)
        return { kind: 'failed', failure: reading.failure };
      const evidence = [reading.failure.message, ...seenLines(reading.failure)];
      return recordDone(host, task, startedAt, { kind: 'done', evidence }, { agents, ignoredBy: host.by });
    }
    if (tries >= MAX_TRIES) return { kind: 'failed', failure: endless(task, reading) };
    const outcome = await performUnderLock(host, task, context);
    if (outcome.kind === 'interrupted') return outcome;
    if (outcome.kind === 'without-lock') return { kind: 'failed', failure: outcome.failure };
    await host.log.append({
      kind: 'task-acted',
      id,
      result: outcome.kind,
      evidence: evidenceOf(outcome),
      agents,
    });
    if (host.signal.aborted) return { kind: 'interrupted' };
    if (outcome.kind === 'unknown' && host.pauseRequested()) return { kind: 'interrupted' };
    // The next look shows the result of an unknown outcome.
    if (outcome.kind === 'failed') {
      return {
        kind: 'failed',
        failure: {
          code: kind,
          responsible: 'cluster',
          message: `${sentence}: ${outcome.reason}`,
          seen: outcome.evidence,
          expected: 'the task succeeds',
          next: [outcome.remedy],
        },
      };
    }
  }
}

/** After a pause of this process, the task is aborted, and its outcome is unknown. */
function performUnderLock(
  { lock, signal: stop }: TaskHost,
  task: Task,
  context: TaskContext,
): Promise<
  Outcome | { readonly kind: 'interrupted' } | { readonly kind: 'without-lock'; readonly failure: Failure }
> {
  return lock.guard(async ({ signal, check }) => {
    const objection = await lock.objection();
    if (stop.aborted) return { kind: 'interrupted' };
    if (objection !== null) return { kind: 'without-lock', failure: objection };
    check();
    const outcome = await task.perform({ ...context, signal });
    if (!check()) return outcome;
    const loss = await lock.loss();
    if (loss !== null) return { kind: 'without-lock', failure: loss };
    return outcome.kind === 'failed' ? { ...outcome, kind: 'unknown' } : outcome;
  });
}

async function recordDone(
  host: TaskHost,
  { id }: Task,
  startedAt: number,
  { evidence, outputs = {} }: TaskReading & { readonly kind: 'done' },
  end: { readonly agents: AgentsProgress | undefined; readonly ignoredBy: string | null },
): Promise<TasksEnd> {
  const tookMs = host.elapsedMs() - startedAt;
  await host.log.append({ kind: 'task-done', id, tookMs, evidence, outputs, ...end });
  return { kind: 'done' };
}

function endless({ kind, sentence }: Task, reading: TaskReading & { readonly kind: 'to-do' }): Failure {
  return {
    code: kind,
    responsible: 'cluster',
    message: `${sentence}: done ${MAX_TRIES} times, without a lasting result`,
    seen: reading.evidence,
    expected: 'the result lasts',
    next: ['find out what changes the result'],
  };
}
