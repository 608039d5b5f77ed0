// Starts, resumes and rolls back runs: lock, journal, engine.

import { randomUUID } from 'node:crypto';
import { mkdir, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { invariant } from '../../model/invariant.js';
import type { Plan } from '../../planner/plan.js';
import type { ApprovalScope } from '../contract/approvals.js';
import type { ClusterLock, LockHolder } from '../contract/cluster-lock.js';
import { doTasks } from '../tasks/run-tasks.js';
import type { Task, WatchEnd } from '../contract/task.js';
import type { TaskPlace } from '../contract/task-data.js';
import { type EngineHost, recordEnd, type RunEnd, type RunLog } from '../run/run.js';
import { execute, areWritesVerified } from '../loop/run-stages.js';
import { obstacleToUndo } from '../observe/observe-stage.js';
import type { Failure } from '../contract/failure.js';
import { heldLock, released, unanswered, objectionWithoutQuorum } from '../lock/held-lock.js';
import type { JournalRecord, Purpose, RunEvent, RunOptions, SimulationFacts } from '../journal/events.js';
import { Journal, type JournalOptions, writing } from '../journal/journal.js';
import { type JournalFault, readJournal } from '../journal/read-journal.js';
import { takeLock, pidSpace } from '../lock/living-holder.js';
import type { KnownObserver } from '../contract/observer.js';
import { preflight } from '../observe/preflight.js';
import { markOriginal, readMark, type RunFolder } from '../journal/run-folder.js';
import { type ReleaseProcessLock, takeProcessLock } from '../lock/process-lock.js';
import { applyRecord, foldJournal } from '../journal/fold-journal.js';
import type { RunState } from '../journal/run-state.js';
import type { RunSettings } from '../contract/settings.js';
import { abandonUnbegun, releaseEnded } from './abandon.js';
import { removeSeeds } from './remove-seeds.js';
import { planRollback } from './undo-stage.js';

export interface SessionHost extends Omit<EngineHost, 'log' | 'lock'> {
  readonly lock: ClusterLock;
  /** The operator is sure that no other process works on the run. */
  readonly force?: boolean;
  /** Shows the operator what the run waits for before it continues. */
  readonly note?: (text: string) => void;
  /** This program's version. */
  readonly version: string;
  /** The commit that this program was built from. */
  readonly commit?: string;
  /** The options that the ports of this host were built with, for the journal. */
  readonly options?: RunOptions;
  /** Called with each record once it is on disk, and with the new state. */
  readonly onRecord: (record: JournalRecord, state: RunState) => void;
}

/** Only the ends of `RunEnd` can follow a change. */
export type SessionEnd =
  | RunEnd
  | { readonly kind: 'refused'; readonly failure: Failure }
  | { readonly kind: 'locked'; readonly by: LockHolder }
  | { readonly kind: 'busy' }
  | { readonly kind: 'no-such-run' }
  | { readonly kind: 'damaged'; readonly fault: JournalFault }
  | { readonly kind: 'nothing-to-undo' }
  | { readonly kind: 'already-over'; readonly state: RunState };

export interface NewRun {
  readonly folder: RunFolder;
  readonly purpose: Purpose;
  readonly cluster: string;
  /** The operator's cluster file, absolute. */
  readonly clusterFile: string;
  readonly plan: Plan;
  /** The hosts were checked for this plan a moment ago, and can run it. */
  readonly areHostsReady?: boolean;
  readonly settings: RunSettings;
  /** The observers of the ensemble; absent: none. */
  readonly observers?: readonly KnownObserver[];
  /** What must be approved; absent: nothing. */
  readonly approvals?: ApprovalScope | undefined;
  readonly simulation?: SimulationFacts;
}

/**
 * Checks the cluster, takes its lock, and executes the plan. The journal starts before the lock is taken, so that a run that
 * dies in between can be resumed. A refused run leaves no folder. A run whose new members are not ready stops without the lock: the
 * operator can resume it, or apply another plan.
 */
export async function startRun(host: SessionHost, request: NewRun): Promise<SessionEnd> {
  const { folder, plan } = request;
  await mkdir(folder.path, { recursive: true, mode: 0o700 });
  return withProcessLock(host, folder, async () => {
    // The lock comes first: the traces of another run are no fault of the cluster.
    const before = await host.lock.holder(host.signal);
    const home = dirname(dirname(folder.path));
    if (before.kind === 'held' && !(await releaseEnded(host, home, before.by)))
      return forget(folder, { kind: 'locked', by: before.by });
    const unexpected = await preflight(host.platform, plan, host.signal, request.areHostsReady);
    if (unexpected?.kind === 'refused') return forget(folder, unexpected);
    const { journal, log } = await openLog(host, folder.journal, null);
    return closing(journal, async () => {
      await log.append(beginning(host, request));
      if (unexpected) return stopBeforeLock(log, unexpected.failure);
      const holder = holderOf(host, folder.run);
      const taken = await takeLock(host, holder, true);
      if (taken.kind === 'held') return forget(folder, { kind: 'locked', by: taken.by });
      if (taken.kind !== 'acquired') {
        const answer = taken.kind === 'unknown' ? taken : { reason: 'it is free, but could not be taken' };
        return forget(folder, { kind: 'refused', failure: unanswered(answer) });
      }
      await markOriginal(folder);
      await abandonUnbegun(host, home, log.state());
      const lock = heldLock(host, holder, true);
      const engine = { ...host, log, lock };
      const first = await doTasks(engine, beforeRun, host.runTasks?.beforeRun() ?? [], nothingToWatch);
      if (first.kind === 'failed') {
        await lock.release();
        return forget(folder, { kind: 'refused', failure: first.failure });
      }
      if (first.kind === 'interrupted') return pauseBeforeStages(engine);
      return execute(engine);
    });
  });
}

async function stopBeforeLock(log: RunLog, failure: Failure): Promise<RunEnd> {
  await log.append({ kind: 'run-stopped', failure });
  return { kind: 'stopped', failure };
}

const beforeRun: TaskPlace = { when: 'before-run', stage: null };

/** Before the run there is no ensemble of a stage to watch. */
const nothingToWatch = (): Promise<WatchEnd> => Promise.resolve({ kind: 'interrupted' });

/** Opens the journal of a run, and keeps the state that follows from it. `before`: null for a new journal. */
async function openLog(
  host: SessionHost,
  file: string,
  before: RunState | null,
): Promise<{ readonly journal: Journal; readonly log: RunLog }> {
  let state = before;
  const options: JournalOptions = {
    now: host.now,
    elapsedMs: host.elapsedMs,
    onRecord: (record) => {
      state = applyRecord(state, record);
      host.onRecord(record, state);
    },
  };
  const journal = await (before === null ? Journal.create(file, options) : Journal.continue(file, options));
  const log: RunLog = {
    state: () => {
      invariant(state !== null, 'the first record is written before the engine starts');
      return state;
    },
    append: async (event) => {
      await journal.append(event);
    },
  };
  return { journal, log };
}

/** What this process writes about itself into its first record. */
function aboutProcess({ by, version, commit, options, force }: SessionHost) {
  return { by, version, commit, options, force: force === true ? force : undefined };
}

function beginning(host: SessionHost, request: NewRun): RunEvent {
  const { folder, purpose, cluster, clusterFile, plan, settings, observers, approvals, simulation } = request;
  const schema = 'succession.journal/1';
  const { run } = folder;
  const about = { schema, ...aboutProcess(host), run, purpose, cluster, clusterFile } as const;
  return { kind: 'run-started', ...about, plan, settings, observers, approvals, simulation };
}

function holderOf(host: SessionHost, run: string): LockHolder {
  const since = new Date(host.now()).toISOString();
  return { run, owner: host.by, since, token: randomUUID(), pid: process.pid, pidSpace: pidSpace() };
}

async function forget(folder: RunFolder, end: SessionEnd): Promise<SessionEnd> {
  // The live file can be written at the same time.
  await rm(folder.path, { recursive: true, maxRetries: 5 });
  return end;
}

/** Continues a run that was paused, stopped or killed. */
export async function resumeRun(host: SessionHost, folder: RunFolder): Promise<SessionEnd> {
  return reopen(
    host,
    folder,
    (engine) => resumeEngine(engine, host),
    (state) => checkAgain(host, folder, state),
  );
}

/** The checks of {@link startRun}, for a run that they have stopped. Null: it can begin. */
async function checkAgain(host: SessionHost, folder: RunFolder, state: RunState): Promise<SessionEnd | null> {
  const holder = await host.lock.holder(host.signal);
  if (holder.kind === 'held' && holder.by.run !== state.run) return { kind: 'locked', by: holder.by };
  const unexpected = await preflight(host.platform, state.plan, host.signal);
  if (unexpected?.kind !== 'stopped') return unexpected;
  const { journal, log } = await openLog(host, folder.journal, state);
  return closing(journal, async () => {
    await log.append({ kind: 'run-resumed', ...aboutProcess(host) });
    return stopBeforeLock(log, unexpected.failure);
  });
}

async function resumeEngine(engine: EngineHost, host: SessionHost): Promise<RunEnd> {
  await engine.log.append({ kind: 'run-resumed', ...aboutProcess(host) });
  const first = await doTasks(engine, beforeRun, beforeRunOf(engine), nothingToWatch);
  if (first.kind === 'failed') return recordEnd(engine, { kind: 'stopped', failure: first.failure });
  if (first.kind === 'interrupted') return pauseBeforeStages(engine);
  return execute(engine);
}

/** The tasks before the run expect the cluster as it is before the first stage. */
function beforeRunOf({ runTasks, log }: EngineHost): readonly Task[] {
  return log.state().stages.length === 0 ? (runTasks?.beforeRun() ?? []) : [];
}

async function pauseBeforeStages(engine: EngineHost): Promise<RunEnd> {
  return recordEnd(engine, { kind: 'paused', reason: 'paused by the operator before the first stage' });
}

/** Returns to the ensemble before the present stage. A repetition continues the rollback. */
export async function rollbackRun(host: SessionHost, folder: RunFolder): Promise<SessionEnd> {
  const undo = async (engine: EngineHost): Promise<SessionEnd> => {
    const state = engine.log.state();
    if (state.undoes !== null) return resumeEngine(engine, host);
    const way = await planRollback(engine, state);
    if (way.kind === 'nothing-to-undo') return (await removeSeeds(engine, [])) ?? way;
    if (way.kind === 'refused') return way;
    const { stage, copies = [] } = way;
    const failure = await obstacleToUndo(engine, stage);
    if (failure) return { kind: 'refused', failure };
    const stopped = await removeSeeds(engine, copies);
    if (stopped !== null) return stopped;
    await engine.log.append({
      kind: 'rollback-started',
      ...aboutProcess(host),
      undoes: stage.number - 1,
      stage,
    });
    return execute(engine);
  };
  return reopen(host, folder, undo, () => Promise.resolve({ kind: 'nothing-to-undo' }));
}

/** Opens the journal of an unfinished run under the process lock. `unbegun`: comes first for a run that never had the cluster's lock. */
async function reopen(
  host: SessionHost,
  folder: RunFolder,
  work: (engine: EngineHost) => Promise<SessionEnd>,
  unbegun: (state: RunState) => Promise<SessionEnd | null>,
): Promise<SessionEnd> {
  const known = await readJournal(folder.journal);
  if (known.kind === 'missing') return { kind: 'no-such-run' };
  return withProcessLock(host, folder, async () => {
    const reading = await readJournal(folder.journal);
    if (reading.kind === 'missing') return { kind: 'no-such-run' };
    if (reading.kind === 'damaged') return { kind: 'damaged', fault: reading.fault };
    const before = foldJournal(reading.records);
    if (before === null) return { kind: 'no-such-run' };
    if (before.status === 'finished' || before.status === 'abandoned')
      return { kind: 'already-over', state: before };
    const holder = holderOf(host, before.run);
    const mark = await readMark(folder);
    const isUnbegun = mark === 'none' && before.stages.length + before.tasks.length === 0;
    const early = isUnbegun ? await unbegun(before) : null;
    if (early !== null) return early;
    // A process can die after it released the lock and before its last record. It has then verified all writes.
    const begins = host.force === true || mark === 'none' || areWritesVerified(before);
    const taken = await takeLock(host, holder, begins);
    if (taken.kind === 'held') return { kind: 'locked', by: taken.by };
    if (taken.kind === 'free') return { kind: 'refused', failure: released(before.run) };
    if (taken.kind === 'unknown') {
      const failure = objectionWithoutQuorum(host.force === true, mark, before, taken);
      if (failure !== null) return { kind: 'refused', failure };
    }
    // Writes that are known to be lost are never forgotten.
    const isBehind = (mark === 'copied' || host.force === true) && before.verifiedWrites === null;
    if (isBehind) await writing(() => host.writeProbe.forgetEarlier());
    await markOriginal(folder);
    const { journal, log } = await openLog(host, folder.journal, before);
    const lock = heldLock(host, holder, taken.kind === 'acquired');
    return closing(journal, () => work({ ...host, lock, log }));
  });
}

async function closing(journal: Journal, work: () => Promise<SessionEnd>): Promise<SessionEnd> {
  try {
    return await work();
  } finally {
    await journal.close();
  }
}

async function withProcessLock(
  { lock }: SessionHost,
  folder: RunFolder,
  work: () => Promise<SessionEnd>,
): Promise<SessionEnd> {
  const release: ReleaseProcessLock | null = await takeProcessLock(folder.path);
  if (release === null) return { kind: 'busy' };
  try {
    return await work();
  } finally {
    await lock.disconnect();
    await release();
  }
}
