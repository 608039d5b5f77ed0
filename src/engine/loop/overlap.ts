// Uses the time in which a gate only waits.
//
// Before a voter stops, a gate must have seen the ensemble stable for `settings.holdMs` (6 to 10 s by default). Work that
// can't disturb the voters runs during that wait, which saves about one such wait in each stage:
//
// - `beginsWithCopy`: the next stage starts its seed at once, and the wait after this stage runs while the seed copies.
// - `onlyStartsCopy`: the first wait of a run also runs while a new member copies the data.
// - `holdDuringFirstTasks`: the first gate of a run waits during the checks and the backup.
// - `prepareDuringFirstGate`: the first gate of a process waits while the tasks before the stage prepare files.
// - `checkDuringLastGate`: the checks after a stage begin while its last gate waits.
//
// In each case the wait is still complete before the next voter stops. One gate watches all of it: between two gates, a
// follower could restart unseen.

import { idOf } from '../../model/ensemble.js';
import type { Stage, Step } from '../../planner/plan.js';
import { observerChangeOf } from '../../planner/work/stage-work.js';
import { type Limit, withLimit } from '../../time/limit.js';
import type { Task, TaskReading } from '../contract/task.js';
import { taskTraits } from '../contract/task-kinds.js';
import { waitForStage } from '../gate/wait-for-stage.js';
import { hasBegun } from '../journal/run-state.js';
import type { ClusterSnapshot } from '../observe/cluster-snapshot.js';
import { observeStage } from '../observe/observe-stage.js';
import type { Run } from '../run/run.js';
import { type TasksEnd, contextOf } from '../tasks/run-tasks.js';
import type { Memory } from './memory.js';
import { takesServerDown } from '../../model/stage.js';

/**
 * Whether the first thing that a stage does is to start a new member without a vote. That needs no stable ensemble. It is
 * not the first thing if the stage changes observers, because tasks do that before the steps.
 */
export function beginsWithCopy(stage: Stage | undefined): boolean {
  const first = stage?.steps[0];
  return (
    stage !== undefined &&
    first !== undefined &&
    observerChangeOf(stage) === null &&
    onlyStartsCopy(stage, first)
  );
}

/**
 * Whether the step starts a new member without a vote. A seed beside a present member does not count: it can disturb that
 * member, and a rollback of the previous stage could not remove it.
 */
export function onlyStartsCopy(stage: Stage, { kind, host }: Pick<Step, 'kind' | 'host'>): boolean {
  return ['seed', 'join'].includes(kind) && idOf(stage.from, host) === undefined;
}

/** The tasks before a stage. */
interface Preparation {
  readonly stage: Stage;
  readonly tasks: readonly Task[];
  readonly memory: Memory;
}

/**
 * Runs the first gate of this process beside `runTasks`, if the tasks change nothing that a gate observes. If the gate
 * passes before the tasks end, the gate before the first step need not wait again. Otherwise its result is dropped: the
 * gate before the first step then waits as usual, and reports what is wrong.
 */
export function prepareDuringFirstGate<T>(
  run: Run,
  { stage, tasks, memory }: Preparation,
  runTasks: () => Promise<T>,
): Promise<T> {
  const onlyPrepare = tasks.length > 0 && tasks.every(({ kind }) => taskTraits[kind].prepares === true);
  if (!onlyPrepare || memory.stableEpoch !== null || hasBegun(run.log.state(), stage)) return runTasks();
  return withLimit({ stop: run.signal }, async ({ signal, abort }) => {
    // The views show the progress of the tasks, not of this gate.
    const silentRun = { ...run, signal, onProgress: () => undefined };
    const [epoch, result] = await Promise.allSettled([
      awaitStableEpoch(silentRun, stage),
      runTasks().finally(() => abort()),
    ]);
    if (result.status === 'rejected') throw result.reason;
    if (epoch.status === 'rejected') throw epoch.reason;
    memory.stableEpoch = epoch.value;
    return result.value;
  });
}

/**
 * Runs the first gate beside the tasks before a run, if its first step stops a member at once. If the tasks end first, the gate
 * gets one more hold to pass. `snapshot`: that of the preflight. It only tells this gate what to expect.
 */
export function holdDuringFirstTasks(
  run: Run,
  { memory, snapshot }: { readonly memory: Memory; readonly snapshot: ClusterSnapshot },
  runTasks: () => Promise<TasksEnd>,
): Promise<TasksEnd> {
  const state = run.log.state();
  const [stage] = state.plan.stages;
  const stopsAtOnce = takesServerDown(stage?.steps[0]?.kind);
  if (stage === undefined || run.runTasks === undefined || !stopsAtOnce || state.approvalScope !== null)
    return runTasks();
  if (run.runTasks.beforeRun().length === 0 || run.runTasks.beforeStage(stage).length > 0) return runTasks();
  return withLimit({ stop: run.signal }, async ({ signal, abort }) => {
    let haveTasksEnded = false;
    const onProgress: Run['onProgress'] = (progress) =>
      haveTasksEnded ? run.onProgress(progress) : undefined;
    const watch = async (): Promise<void> => {
      memory.stableEpoch = await awaitStableEpoch({ ...run, signal, onProgress }, stage, snapshot);
      abort();
    };
    const work = async (): Promise<TasksEnd> => {
      const end = await runTasks();
      haveTasksEnded = true;
      if (end.kind === 'done' && !signal.aborted) await run.sleep(run.settings.holdMs, signal);
      return end;
    };
    const [watched, result] = await Promise.allSettled([watch(), work().finally(() => abort())]);
    if (result.status === 'rejected') throw result.reason;
    if (watched.status === 'rejected') throw watched.reason;
    return result.value;
  });
}

/** The epoch in which the first gate of the stage has passed, if it has. With `ofPreflight`, the write probe has not started yet. */
async function awaitStableEpoch(
  run: Run,
  stage: Stage,
  ofPreflight?: ClusterSnapshot,
): Promise<number | null> {
  const reading = await observeStage(run, stage, ofPreflight);
  if (reading.kind === 'refused') return null;
  const gate = await waitForStage(run, stage, reading.stageState, {
    holdMs: run.settings.holdMs,
    isBeforeProbe: ofPreflight !== undefined,
  });
  return gate.kind === 'passed' ? gate.evidence.epoch : null;
}

/** The tasks after a stage, and the run that the last gate of that stage must use so that their checks begin early. */
interface EarlyChecks {
  readonly tasks: readonly Task[];
  readonly lastGateRun: Run;
}

/**
 * Starts the read-only checks at the beginning of `tasks` as soon as all conditions of the stage's last gate are true. On
 * DC/OS, for example, the health checks then run while the gate waits. A check that passes early is not repeated. If it
 * does not pass, or if a condition of the gate breaks, its result is dropped and the task checks again at its usual time.
 * A check changes nothing, so the early ones need no journal record.
 */
export function checkDuringLastGate<T>(
  run: Run,
  tasks: readonly Task[],
  work: (early: EarlyChecks) => Promise<T>,
): Promise<T> {
  const firstChange = tasks.findIndex(({ kind }) => taskTraits[kind].onlyChecks !== true);
  const checks = firstChange < 0 ? tasks : tasks.slice(0, firstChange);
  const earlyReadings = new Map<Task, Promise<TaskReading | null>>();
  let abortChecks: (() => void) | undefined;
  const dropReadings = (): void => {
    abortChecks?.();
    earlyReadings.clear();
  };
  const startChecks = ({ signal, abort, ended }: Limit): Promise<void> => {
    abortChecks = abort;
    for (const task of checks) earlyReadings.set(task, checkSilently({ ...run, signal }, task));
    return ended;
  };
  const onProgress: Run['onProgress'] = (progress) => {
    if (progress.heldMs === 0) dropReadings();
    else if (earlyReadings.size < checks.length && progress.holdMs > 0)
      void withLimit({ stop: run.signal }, startChecks);
    run.onProgress(progress);
  };
  const withEarlyReading = (task: Task): Task => ({
    ...task,
    check: async (context) => {
      const reading = await earlyReadings.get(task);
      if (reading?.kind === 'done')
        return { ...reading, evidence: [...reading.evidence, 'checked at the end of the stage'] };
      // This task can now wait for minutes. The early readings of the later tasks would be too old by then.
      dropReadings();
      return task.check(context);
    },
  });
  const wrapped = tasks.map((task) => (checks.includes(task) ? withEarlyReading(task) : task));
  return work({ tasks: wrapped, lastGateRun: { ...run, onProgress } }).finally(dropReadings);
}

/** An error gives no reading. The task checks again at its usual time, and reports the error then. */
function checkSilently(run: Run, task: Task): Promise<TaskReading | null> {
  return task.check(contextOf(run, task)).catch(() => null);
}
