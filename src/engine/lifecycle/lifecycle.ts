// Starts, resumes and rolls back runs.
//
// Each of the three takes two locks, opens the journal, and then executes the plan in the same loop. The process lock keeps
// two processes on this machine out of one run folder. The cluster's lock, a node in the ensemble, keeps two runs from any
// machines out of one cluster.

import { randomUUID } from 'node:crypto';
import { mkdir, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { addressesIn } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import type { Plan } from '../../planner/plan.js';
import type { ApprovalScope } from '../contract/approvals.js';
import type { ClusterLock, LockHolder, Unanswered } from '../contract/cluster-lock.js';
import { doTasks } from '../tasks/run-tasks.js';
import type { Task } from '../contract/task.js';
import type { TaskPlace } from '../contract/task-data.js';
import { type Run, recordEnd, type RunEnd, type RunLog } from '../run/run.js';
import { execute } from '../loop/run-plan.js';
import { withNextCommands } from '../loop/next-commands.js';
import type { Failure } from '../contract/failure.js';
import { heldLock, released, resumeWithoutQuorum, unanswered } from '../lock/held-lock.js';
import type {
  GivenUp,
  JournalRecord,
  Purpose,
  RunEvent,
  RunOptions,
  SimulationFacts,
} from '../journal/events.js';
import { Journal, type JournalOptions, writing } from '../journal/journal.js';
import { type JournalFault, readJournal } from '../journal/read-journal.js';
import { takeLock, pidSpace } from '../lock/living-holder.js';
import type { KnownObserver } from '../contract/observer.js';
import type { RemainingDefect } from '../contract/member-checks.js';
import { type PassedCheck, preflight } from '../observe/preflight.js';
import {
  type FolderMark,
  markOriginal,
  readMark,
  type RunFolder,
  type RunWithState,
  unmark,
} from '../journal/run-folder.js';
import { observeServices } from '../observe/cluster-snapshot.js';
import { lockFolder } from '../lock/process-lock.js';
import { applyRecord, foldJournal } from '../journal/fold-journal.js';
import {
  areWritesVerified,
  endsInOutage,
  hasChangedCluster,
  isOver,
  isRollback,
  type RunState,
} from '../journal/run-state.js';
import type { RunSettings } from '../contract/settings.js';
import { abandonUnbegun, releaseEnded } from './abandon.js';
import { removeSeeds } from './remove-seeds.js';
import { rollbackObstacle } from './rollback-obstacle.js';
import { planRollback } from './undo-stage.js';
import { emptyMemory } from '../loop/memory.js';
import { holdDuringFirstTasks } from '../loop/overlap.js';
import { stopWrongServers } from '../loop/stop-wrong-servers.js';

/** What the caller provides for a run. The lifecycle adds the journal and takes the lock. */
export interface RunPorts extends Omit<Run, 'log' | 'lock'> {
  readonly lock: ClusterLock;
  /** `--force`: the operator is sure that no other process works on the run. */
  readonly force?: boolean;
  /** `--down` and `--gone` of `resume` and `rollback`, as `reviewLosses` has checked them and the operator has agreed. */
  readonly givenUp?: GivenUp | undefined;
  /** The runs in the state folder that have worked on the same servers, newest first. A rehearsal has none. */
  readonly runsOfCluster?: () => AsyncIterable<RunWithState>;
  /** Shows the operator what the run waits for before it continues. */
  readonly note?: (text: string) => void;
  /** This program's version. */
  readonly version: string;
  /** The commit that this program was built from. */
  readonly commit?: string;
  /** The options that these ports were built with. The journal keeps them, so that `resume` builds the same ports. */
  readonly options?: RunOptions;
  /** Called with each record once it is on disk, and with the new state. */
  readonly onRecord: (record: JournalRecord, state: RunState) => void;
}

/** How a start, a resume or a rollback has ended. With any kind that `RunEnd` lacks, this process has changed no member. */
export type LifecycleEnd =
  | RunEnd
  | { readonly kind: 'refused'; readonly failure: Failure }
  /** Another run has the cluster's lock. */
  | { readonly kind: 'locked'; readonly by: LockHolder }
  /** Another process on this machine works on the same run. */
  | { readonly kind: 'busy' }
  | { readonly kind: 'no-such-run' }
  | { readonly kind: 'damaged'; readonly fault: JournalFault }
  | { readonly kind: 'nothing-to-undo' }
  /** `rollback` has ended a recovery that had not stopped a server yet. */
  | { readonly kind: 'recovery-given-up' }
  | { readonly kind: 'already-over'; readonly state: RunState };

export interface NewRun {
  readonly folder: RunFolder;
  readonly purpose: Purpose;
  readonly cluster: string;
  /** The operator's cluster file, absolute. */
  readonly clusterFile: string;
  readonly plan: Plan;
  /** The check that has found the hosts ready before the operator has seen the plan. */
  readonly hostCheck?: PassedCheck | null;
  readonly settings: RunSettings;
  /** The observers of the ensemble, if it has any. */
  readonly observers?: readonly KnownObserver[];
  /** Whether a person must approve each stage or each step. By default the run asks for neither. */
  readonly approvals?: ApprovalScope | undefined;
  readonly simulation?: SimulationFacts;
}

/**
 * Checks the cluster, takes its lock, and executes the plan. The journal starts before the lock is taken, so that a run that
 * dies in between can be resumed. A refused run leaves no folder. A run whose new members are not ready stops without the lock: the
 * operator can resume it, or apply another plan.
 */
export async function startRun(ports: RunPorts, request: NewRun): Promise<LifecycleEnd> {
  const { folder, plan } = request;
  await mkdir(folder.path, { recursive: true, mode: 0o700 });
  return withProcessLock(ports, folder, async () => {
    // Ask for the lock first. In the middle of another run the preflight would fail, and blame the cluster.
    const before = await ports.lock.holder(ports.signal);
    const home = dirname(dirname(folder.path));
    if (before.kind === 'held' && !(await releaseEnded(ports, home, before.by)))
      return removeFolder(folder, { kind: 'locked', by: before.by });
    const found = await preflight(ports, plan, request.hostCheck, {
      say: ports.note,
      clusterFile: request.clusterFile,
      givenUpDisks: ports.options?.givenUpDisks,
    });
    if (found.kind === 'refused') return removeFolder(folder, found);
    const { journal, log } = await openLog(ports, folder.journal, null);
    return withJournalClosed(journal, async () => {
      const { defects } = found.kind === 'passed' ? found.check : found;
      await log.append(runStartedEvent(ports, request, defects));
      if (found.kind !== 'passed') return stopBeforeLock(log, found.failure);
      const holder = holderOf(ports, folder.run);
      const taken = await takeLock(ports, holder, true);
      if (taken.kind === 'held') return removeFolder(folder, { kind: 'locked', by: taken.by });
      if (taken.kind !== 'acquired') {
        const answer = taken.kind === 'unknown' ? taken : { reason: 'it is free, but could not be taken' };
        return removeFolder(folder, { kind: 'refused', failure: unanswered(answer, request.clusterFile) });
      }
      await markOriginal(folder);
      await abandonUnbegun(ports, ports.runsOfCluster?.() ?? [], folder.run);
      const lock = heldLock(ports, holder, true, request.clusterFile);
      const run = { ...ports, log, lock };
      const memory = { ...emptyMemory(), preflightCheck: found.check };
      const tasksEnd = await holdDuringFirstTasks(run, { memory, snapshot: found.snapshot }, () =>
        doTasks(run, beforeRun, ports.runTasks?.beforeRun() ?? []),
      );
      if (tasksEnd.kind === 'failed') {
        await lock.release();
        return removeFolder(folder, { kind: 'refused', failure: tasksEnd.failure });
      }
      if (tasksEnd.kind === 'interrupted') return pauseBeforeStages(run);
      return releaseIfUnchanged(run, folder, await execute(run, memory));
    });
  });
}

/** A run that has stopped before its first change must not keep the lock from the plan that repairs the cause. */
async function releaseIfUnchanged<End extends LifecycleEnd>(
  run: Run,
  folder: RunFolder,
  end: End,
): Promise<End> {
  const state = run.log.state();
  if (end.kind !== 'stopped' || hasChangedCluster(state)) return end;
  // If this machine has lost the network, the release would only delay the closing message.
  if (end.failure.code === 'host-unknown' && (await run.lock.confirmQuickly()).kind === 'unknown') return end;
  if ((await run.lock.release()).kind !== 'unknown') await unmark(folder);
  return end;
}

async function stopBeforeLock(log: RunLog, failure: Failure): Promise<RunEnd> {
  await log.append({ kind: 'run-stopped', failure });
  return { kind: 'stopped', failure };
}

const beforeRun: TaskPlace = { when: 'before-run', stage: null };

/** Continues the journal whose state is `before`, or creates it. The log keeps the state up to date with each record. */
export async function openLog(
  ports: RunPorts,
  file: string,
  before: RunState | null,
): Promise<{ readonly journal: Journal; readonly log: RunLog }> {
  let state = before;
  const options: JournalOptions = {
    now: ports.now,
    elapsedMs: ports.elapsedMs,
    onRecord: (record) => {
      state = applyRecord(state, record);
      ports.onRecord(record, state);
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
export function aboutProcess({ by, version, commit, options, force }: RunPorts) {
  return { by, version, commit, options, force: force === true ? force : undefined };
}

/** A release that would misread a plan must also refuse its journal. */
const journalVersions = {
  'succession.plan/1': 'succession.journal/1',
  'succession.plan/2': 'succession.journal/2',
  'succession.plan/3': 'succession.journal/3',
  'succession.plan/4': 'succession.journal/4',
  'succession.plan/5': 'succession.journal/5',
  'succession.plan/6': 'succession.journal/6',
  'succession.plan/7': 'succession.journal/7',
  'succession.plan/8': 'succession.journal/8',
  'succession.plan/9': 'succession.journal/9',
  'succession.plan/10': 'succession.journal/10',
  'succession.plan/11': 'succession.journal/11',
} as const;

export function runStartedEvent(
  ports: RunPorts,
  request: NewRun,
  defects: readonly RemainingDefect[] = [],
): RunEvent {
  const { folder, purpose, cluster, clusterFile, plan, settings, observers, approvals, simulation } = request;
  const schema = journalVersions[plan.schema];
  const { run } = folder;
  const about = { schema, ...aboutProcess(ports), run, purpose, cluster, clusterFile } as const;
  return {
    kind: 'run-started',
    ...about,
    plan,
    settings,
    observers,
    approvals,
    simulation,
    ...(defects.length > 0 && { defects }),
  };
}

export function holderOf(ports: RunPorts, run: string): LockHolder {
  const since = new Date(ports.now()).toISOString();
  return { run, owner: ports.by, since, token: randomUUID(), pid: process.pid, pidSpace: pidSpace() };
}

export async function removeFolder(folder: RunFolder, end: LifecycleEnd): Promise<LifecycleEnd> {
  // The caller can still be writing its live file into the folder.
  await rm(folder.path, { recursive: true, maxRetries: 5 });
  return end;
}

/** Continues a run that was paused, stopped or killed. */
export async function resumeRun(ports: RunPorts, folder: RunFolder): Promise<LifecycleEnd> {
  return reopen(
    ports,
    folder,
    async (run) => releaseIfUnchanged(run, folder, await continueRun(run, ports)),
    (state) => checkAgain(ports, folder, state),
  );
}

/** Repeats the checks of {@link startRun} for a run that they have stopped. Returns null if the run can begin now. */
async function checkAgain(ports: RunPorts, folder: RunFolder, state: RunState): Promise<LifecycleEnd | null> {
  const holder = await ports.lock.holder(ports.signal);
  if (holder.kind === 'held' && holder.by.run !== state.run) return { kind: 'locked', by: holder.by };
  const unexpected = await preflight(ports, state.plan, null, {
    say: ports.note,
    givenUpDisks: ports.options?.givenUpDisks,
  });
  if (unexpected.kind === 'passed') return null;
  if (unexpected.kind === 'refused')
    return { kind: 'refused', failure: await withNextCommands(ports, state, unexpected.failure) };
  const { journal, log } = await openLog(ports, folder.journal, state);
  return withJournalClosed(journal, async () => {
    await log.append({ kind: 'run-resumed', ...aboutProcess(ports) });
    return stopBeforeLock(log, unexpected.failure);
  });
}

async function continueRun(run: Run, ports: RunPorts): Promise<RunEnd> {
  await run.log.append({ kind: 'run-resumed', ...aboutProcess(ports) });
  const tasksEnd = await doTasks(run, beforeRun, beforeRunOf(run));
  if (tasksEnd.kind === 'failed') return recordEnd(run, { kind: 'stopped', failure: tasksEnd.failure });
  if (tasksEnd.kind === 'interrupted') return pauseBeforeStages(run);
  return execute(run);
}

/** The tasks before the run expect the original ensemble, so they are not repeated once a stage has begun. */
function beforeRunOf({ runTasks, log }: Run): readonly Task[] {
  return log.state().stages.length === 0 ? (runTasks?.beforeRun() ?? []) : [];
}

async function pauseBeforeStages(run: Run): Promise<RunEnd> {
  return recordEnd(run, { kind: 'paused', reason: 'at the request of the operator, before the first stage' });
}

/** Returns to the ensemble before the present stage. If a rollback has begun already, this continues it. */
export async function rollbackRun(ports: RunPorts, folder: RunFolder): Promise<LifecycleEnd> {
  const undo = async (run: Run): Promise<LifecycleEnd> => {
    const state = run.log.state();
    if (isRollback(state)) return continueRun(run, ports);
    const rollback = await planRollback(run, state);
    if (rollback.kind === 'nothing-to-undo') return (await removeSeeds(run, [])) ?? rollback;
    const refused = async (failure: Failure): Promise<LifecycleEnd> => ({
      kind: 'refused',
      failure: await withNextCommands(run, state, failure),
    });
    if (rollback.kind === 'refused') return refused(rollback.failure);
    const { stage, copies } = rollback;
    const failure = await rollbackObstacle(run, stage);
    if (failure) return refused(failure);
    const stopped = await removeSeeds(run, copies);
    if (stopped !== null) return stopped;
    await run.log.append({
      kind: 'rollback-started',
      ...aboutProcess(ports),
      undoes: stage.number - 1,
      stage,
    });
    return execute(run);
  };
  return reopen(ports, folder, undo, () => Promise.resolve({ kind: 'nothing-to-undo' }));
}

/**
 * Takes both locks for an unfinished run, opens its journal, and calls `work`. If the run never had the cluster's lock,
 * `unbegun` is called first, and can end the command.
 */
function reopen(
  ports: RunPorts,
  folder: RunFolder,
  work: (run: Run) => Promise<LifecycleEnd>,
  unbegun: (state: RunState) => Promise<LifecycleEnd | null>,
): Promise<LifecycleEnd> {
  return withUnfinishedRun(ports, folder, async (before) => {
    const mark = await readMark(folder);
    const isUnbegun = mark === 'none' && !hasChangedCluster(before);
    const early = isUnbegun ? await unbegun(before) : await stopWrongStart(ports, { folder, before, mark });
    return early ?? retakeLock(ports, { folder, before, mark }, work);
  });
}

/**
 * The last process can have died after it started a server with a wrong server list. This comes before the lock and the write
 * probe, because both could talk to that server. Null: there is none.
 */
async function stopWrongStart(
  ports: RunPorts,
  { folder, before, mark }: StoredRun,
): Promise<LifecycleEnd | null> {
  // With a copy of the folder, another process can be working on the run.
  if (mark !== 'own') return null;
  const { lock: _, ...withoutLock } = ports;
  const failure = await stopWrongServers(withoutLock, before);
  if (failure === null) return null;
  const { journal, log } = await openLog(ports, folder.journal, before);
  return withJournalClosed(journal, async () => {
    await log.append({ kind: 'run-resumed', ...aboutProcess(ports) });
    return stopBeforeLock(log, await withNextCommands(ports, log.state(), failure));
  });
}

/** Calls `work` under the process lock, with the state that the journal has then. Ends early if the run is over. */
export async function withUnfinishedRun(
  ports: RunPorts,
  folder: RunFolder,
  work: (before: RunState) => Promise<LifecycleEnd>,
): Promise<LifecycleEnd> {
  if ((await readJournal(folder.journal)).kind === 'missing') return { kind: 'no-such-run' };
  return withProcessLock(ports, folder, async () => {
    const reading = await readJournal(folder.journal);
    if (reading.kind === 'damaged') return { kind: 'damaged', fault: reading.fault };
    const before = reading.kind === 'read' ? foldJournal(reading.records) : null;
    if (before === null) return { kind: 'no-such-run' };
    if (isOver(before)) return { kind: 'already-over', state: before };
    // The questions of a killed process look open until this one has the cluster's lock, and writes its first record.
    // An answer that it has not read still holds. But a task can ask about other things under the same id.
    for (const { id, isOpen, task } of before.approvals)
      if (isOpen === true) ports.approvalChannel?.close(id, task === undefined);
    return work(before);
  });
}

interface StoredRun {
  readonly folder: RunFolder;
  readonly before: RunState;
  /** Whether this folder is the one that took the cluster's lock, or a copy of it. */
  readonly mark: FolderMark;
}

/**
 * A run that has begun expects its own lock in the cluster. If the lock is free, somebody has ended the run elsewhere, and the
 * cluster can have changed since. The run then continues only with `--force`.
 */
async function retakeLock(
  ports: RunPorts,
  { folder, before, mark }: StoredRun,
  work: (run: Run) => Promise<LifecycleEnd>,
): Promise<LifecycleEnd> {
  const isForced = ports.force === true;
  const holder = holderOf(ports, before.run);
  // A process can also die between the release of the lock and its last record. It has then verified all writes.
  const mayBeFree = isForced || mark === 'none' || areWritesVerified(before);
  const taken = (await lastingOutage(ports, before)) ?? (await takeLock(ports, holder, mayBeFree));
  if (taken.kind === 'held') return { kind: 'locked', by: taken.by };
  if (taken.kind === 'free') return { kind: 'refused', failure: released(before.run, before.clusterFile) };
  if (taken.kind === 'unknown') {
    const verdict = resumeWithoutQuorum(isForced, mark, before, taken);
    if (verdict.kind === 'refused')
      return { ...verdict, failure: await withNextCommands(ports, before, verdict.failure) };
  }
  // Another process can have gone on with this run and deleted the probe's nodes, so the ledger in this folder would report
  // lost writes. After a verification the ledger stays: writes that are known to be lost must not be forgotten.
  // A run without a mark has released its lock, or is from the first release, which wrote no marks.
  const wasReleased = mark === 'none' && !hasChangedCluster(before);
  const isLedgerOutdated = (mark === 'copied' || wasReleased || isForced) && before.verifiedWrites === null;
  if (isLedgerOutdated) await writing(() => ports.writeProbe.forgetEarlier());
  await markOriginal(folder);
  const { journal, log } = await openLog(ports, folder.journal, before);
  const lock = heldLock(ports, holder, taken.kind === 'acquired', before.clusterFile);
  return withJournalClosed(journal, async () => {
    const { givenUp, by } = ports;
    if (givenUp !== undefined)
      await log.append({ kind: 'members-given-up', schema: 'succession.journal/2', by, ...givenUp });
    return work({ ...ports, lock, log });
  });
}

/** The lock is a znode. A client would wait 20 s for the servers that the run itself has stopped, and that only it starts. */
async function lastingOutage({ platform, signal }: RunPorts, state: RunState): Promise<Unanswered | null> {
  if (!endsInOutage(state)) return null;
  const addresses = state.plan.stages.flatMap(({ from, ensemble }) => addressesIn(from, ensemble));
  const services = await observeServices(platform, [...new Set(addresses)], signal);
  const isDown = [...services.values()].every(
    ({ mode, isStatusUnknown }) => mode === null && isStatusUnknown !== true,
  );
  return isDown ? { kind: 'unknown', reason: 'no server serves' } : null;
}

export async function withJournalClosed(
  journal: Journal,
  work: () => Promise<LifecycleEnd>,
): Promise<LifecycleEnd> {
  try {
    return await work();
  } finally {
    await journal.close();
  }
}

export async function withProcessLock(
  { lock }: RunPorts,
  folder: RunFolder,
  work: () => Promise<LifecycleEnd>,
): Promise<LifecycleEnd> {
  const folderLock = await lockFolder(folder.path);
  if (folderLock.kind === 'in-use') return { kind: 'busy' };
  try {
    return await work();
  } finally {
    await lock.disconnect();
    await folderLock.release();
  }
}
