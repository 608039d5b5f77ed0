// Runs the tasks around the stages. For each task that the journal does not have as done:
//
// 1. Check it. If it is done, record that. If it refuses, stop the run, unless the operator ignores its kind.
// 2. Confirm the cluster's lock, perform the task, and record the outcome.
// 3. Unless it has failed, go back to 1. Only a check shows that a task is done, so an unknown outcome, such
//    as a lost connection, needs no rule of its own.

import type { Failure } from '../contract/failure.js';
import type { Outcome } from '../contract/platform.js';
import { outputsOf, type Task, type TaskContext, type TaskReading } from '../contract/task.js';
import type { TaskPlace } from '../contract/task-data.js';
import type { AgentsProgress } from '../contract/task-data-dcos.js';
import { taskTraits } from '../contract/task-kinds.js';
import { seenLines } from '../journal/event-wording.js';
import type { RunState } from '../journal/run-state.js';
import type { Run } from '../run/run.js';
import { askOperator } from './ask-operator.js';
import { runDisks } from '../run/run-disks.js';

/** How a list of tasks ended. `interrupted` means that the operator has paused or stopped the run. */
export type TasksEnd =
  | { readonly kind: 'done' }
  | { readonly kind: 'failed'; readonly failure: Failure }
  | { readonly kind: 'interrupted' };

type RunOfTasks = Pick<
  Run,
  | 'log'
  | 'signal'
  | 'pauseRequested'
  | 'now'
  | 'elapsedMs'
  | 'sleep'
  | 'onTaskProgress'
  | 'ignored'
  | 'by'
  | 'approvalChannel'
> & { readonly lock: Pick<Run['lock'], 'confirm' | 'confirmQuickly' | 'guard'> };

/** If a task is still not done after it was performed this often, something undoes it, and the run stops. */
const MAX_TRIES = 3;

/** Runs the tasks of one place in their order, and skips those that are done. */
export async function doTasks(run: RunOfTasks, place: TaskPlace, tasks: readonly Task[]): Promise<TasksEnd> {
  for (const task of tasks) {
    if (isDone(run.log.state(), task)) continue;
    if (run.signal.aborted || run.pauseRequested()) return { kind: 'interrupted' };
    const end = await doTask(run, place, task);
    if (end.kind !== 'done') return end;
  }
  return { kind: 'done' };
}

/** The evidence of an outcome for the journal. An unknown outcome has its reason as the first line. */
export function evidenceOf(outcome: Outcome): readonly string[] {
  return outcome.kind === 'unknown' ? [outcome.reason, ...outcome.evidence] : outcome.evidence;
}

/** The context of a task in this run. It shows no progress. */
export function contextOf(run: RunOfTasks, { id }: Task): TaskContext {
  const { signal, now, elapsedMs, sleep, pauseRequested } = run;
  const state = run.log.state();
  return {
    run: state.run,
    clusterFile: state.clusterFile,
    id: `${state.run}-${id}`,
    outputs: outputsOf(state),
    disks: runDisks(run),
    signal,
    now,
    elapsedMs,
    sleep,
    pauseRequested,
    ignored: run.ignored,
    allowsTaskLoss: state.options?.allowTaskLoss === true,
    areClientsReady: state.options?.clientsReady === true,
    asksAboutClients: state.options?.askAboutClients === true,
    ask: (question) => askOperator(run, id, question),
    progress: () => undefined,
    journal: { tasks: () => run.log.state().tasks, append: (event) => run.log.append(event) },
  };
}

function isDone({ tasks }: RunState, { id }: Task): boolean {
  return tasks.some((known) => known.id === id && known.done !== null);
}

async function doTask(run: RunOfTasks, place: TaskPlace, task: Task): Promise<TasksEnd> {
  const { id, kind, sentence, part } = task;
  // Progress is only shown, with one exception: the records of a task keep its last progress over agents.
  let agents: AgentsProgress | undefined;
  const context: TaskContext = {
    ...contextOf(run, task),
    isResumed: run.log.state().tasks.some((known) => known.id === id),
    progress: (progress) => {
      if (progress.kind === 'agents') agents = progress;
      run.onTaskProgress?.(progress);
    },
  };
  const startedAt = run.elapsedMs();
  await run.log.append({ kind: 'task-intent', id, task: kind, place, part, sentence });
  let reading = await task.check(context);
  let last: Outcome | null = null;
  for (let tries = 0; ; tries += 1) {
    if (run.signal.aborted) return { kind: 'interrupted' };
    if (reading.kind === 'done')
      return recordDone(run, task, startedAt, reading, { agents, ignoredBy: null });
    if (reading.kind === 'refused') {
      if (!isIgnored(run, task)) return { kind: 'failed', failure: reading.failure };
      const evidence = [reading.failure.message, ...seenLines(reading.failure)];
      return recordDone(
        run,
        task,
        startedAt,
        { ...reading, kind: 'done', evidence },
        { agents, ignoredBy: run.by },
      );
    }
    if (tries >= MAX_TRIES) return { kind: 'failed', failure: notLasting(task, reading, last) };
    const attempt = await performUnderLock(run, task, context);
    if (attempt.kind !== 'performed') return attempt;
    const outcome = outcomeToRecord(task, attempt);
    await run.log.append({
      kind: 'task-acted',
      id,
      result: outcome.kind,
      evidence: evidenceOf(outcome),
      agents,
    });
    if (isInterrupted(run, outcome)) return { kind: 'interrupted' };
    if (outcome.kind === 'failed') return { kind: 'failed', failure: taskFailed(task, outcome) };
    last = outcome;
    reading = await checkAfter(task, context, attempt);
  }
}

function isIgnored({ ignored = [] }: RunOfTasks, { kind, narrowName }: Task): boolean {
  return taskTraits[kind].ignorable === true && ignored.some((name) => name === kind || name === narrowName);
}

/** A long task ends early with an unknown outcome when the operator requests a pause. */
function isInterrupted(run: RunOfTasks, outcome: Outcome): boolean {
  return run.signal.aborted || (outcome.kind === 'unknown' && run.pauseRequested());
}

/** One call of `perform`. If this process `wasSuspended` meanwhile, the signal of the task has aborted. */
interface Attempt {
  readonly kind: 'performed';
  readonly outcome: Outcome;
  readonly wasSuspended: boolean;
}

/** Performs the task if this process has the cluster's lock, and still has it afterwards. */
function performUnderLock(
  { lock, signal: stop }: RunOfTasks,
  task: Task,
  context: TaskContext,
): Promise<Attempt | TasksEnd> {
  return lock.guard(async (watch) => {
    const before = await lock.confirm();
    if (stop.aborted) return { kind: 'interrupted' };
    if (before.kind !== 'held') return { kind: 'failed', failure: before.failure };
    // If the process was suspended since it read the lock, this aborts the signal before the task begins.
    watch.check();
    const outcome = await task.perform({ ...context, signal: watch.signal });
    if (!watch.check()) return { kind: 'performed', outcome, wasSuspended: false };
    const after = await lock.confirmQuickly();
    if (after.kind === 'lost') return { kind: 'failed', failure: after.failure };
    return { kind: 'performed', outcome, wasSuspended: true };
  });
}

/**
 * A failure counts as unknown in two cases, so that a check decides: the abort after a suspension can have
 * caused it, or the task has its own check for failures.
 */
function outcomeToRecord(task: Task, { outcome, wasSuspended }: Attempt): Outcome {
  const isFinal = !wasSuspended && task.checkAfterFailure === undefined;
  return outcome.kind === 'failed' && !isFinal ? { ...outcome, kind: 'unknown' } : outcome;
}

function checkAfter(task: Task, context: TaskContext, { outcome }: Attempt): Promise<TaskReading> {
  if (outcome.kind === 'failed' && task.checkAfterFailure !== undefined)
    return task.checkAfterFailure(context, outcome.reason);
  return task.check(context);
}

async function recordDone(
  run: RunOfTasks,
  { id }: Task,
  startedAt: number,
  { evidence, outputs = {}, isRoutine }: TaskReading & { readonly kind: 'done' },
  end: { readonly agents: AgentsProgress | undefined; readonly ignoredBy: string | null },
): Promise<TasksEnd> {
  const tookMs = run.elapsedMs() - startedAt;
  await run.log.append({
    kind: 'task-done',
    id,
    tookMs,
    evidence,
    outputs,
    ...(isRoutine === true && { isRoutine }),
    ...end,
  });
  return { kind: 'done' };
}

function taskFailed(
  { kind, sentence, server }: Task,
  outcome: Exclude<Outcome, { readonly kind: 'done' }>,
): Failure {
  return {
    code: kind,
    responsible: 'cluster',
    message: `${sentence}: ${outcome.reason}`,
    ...(server !== undefined && { hosts: [server] }),
    seen: outcome.evidence,
    expected: 'the task succeeds',
    next: [outcome.remedy],
  };
}

function notLasting(
  task: Task,
  reading: TaskReading & { readonly kind: 'to-do' },
  last: Outcome | null,
): Failure {
  const { kind, sentence } = task;
  if (last !== null && last.kind !== 'done')
    return taskFailed(task, {
      ...last,
      reason: `it was tried ${MAX_TRIES} times, and the last try ended with: ${last.reason}`,
      evidence: [...last.evidence, ...reading.evidence],
    });
  return {
    code: kind,
    responsible: 'cluster',
    message: `${sentence}: done ${MAX_TRIES} times, without a lasting result`,
    seen: reading.evidence,
    expected: 'the result lasts',
    next: ['find out what changes the result'],
  };
}
