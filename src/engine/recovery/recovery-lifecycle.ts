// Starts, resumes and gives up recoveries. Unlike other runs (../lifecycle), they begin without the cluster's lock.

import { mkdir } from 'node:fs/promises';
import { recoveryOf } from '../../planner/recovery/recovery-plan.js';
import type { Failure } from '../contract/failure.js';
import { offer } from '../contract/next-command.js';
import { contextOf, doTasks } from '../tasks/run-tasks.js';
import { markOriginal, readMark, type RunFolder } from '../journal/run-folder.js';
import { hasBegunToStop, type RunState } from '../journal/run-state.js';
import { recordAbandoned } from '../lifecycle/abandon.js';
import {
  aboutProcess,
  holderOf,
  type LifecycleEnd,
  type NewRun,
  openLog,
  removeFolder,
  type RunPorts,
  runStartedEvent,
  withJournalClosed,
  withProcessLock,
  withUnfinishedRun,
} from '../lifecycle/lifecycle.js';
import { unanswered } from '../lock/held-lock.js';
import { lockFolder } from '../lock/process-lock.js';
import { recordEnd, type RunLog } from '../run/run.js';
import {
  executeRecovery,
  hasStoppedServer,
  type RecoveryRun,
  withOtherRecoveries,
} from './execute-recovery.js';
import { undoesUnfinished } from './failed-start.js';
import { lockBeforeStop, lockByHostMarks } from './recovery-lock.js';

/** A recovery that is refused before its first stop leaves no folder, and no mark on a host. */
export async function startRecovery(ports: RunPorts, request: NewRun): Promise<LifecycleEnd> {
  const { folder } = request;
  await mkdir(folder.path, { recursive: true, mode: 0o700 });
  return withProcessLock(ports, folder, async () => {
    const { journal, log } = await openLog(ports, folder.journal, null);
    return withJournalClosed(journal, async () => {
      await markOriginal(folder);
      await log.append(runStartedEvent(ports, request));
      const run = recoveryRun(ports, log);
      const early = await prepare(run);
      if (early === null) return stopAndRecover(ports, run);
      if (early.kind === 'paused') return recordEnd(run, early);
      await leaveHosts(run);
      return removeFolder(folder, early);
    });
  });
}

/** Continues a recovery that was paused, stopped or killed. */
export function resumeRecovery(ports: RunPorts, folder: RunFolder): Promise<LifecycleEnd> {
  return reopenRecovery(ports, folder, async (run) => {
    await run.log.append({ kind: 'run-resumed', ...aboutProcess(ports) });
    const early = hasBegunToStop(run.log.state()) ? null : await prepare(run);
    if (early === null) return stopAndRecover(ports, run);
    if (early.kind === 'refused')
      return recordEnd(run, { kind: 'stopped', failure: await withOtherRecoveries(run, early.failure) });
    return early.kind === 'paused' ? recordEnd(run, early) : early;
  });
}

/** Ends a recovery that has not stopped a server. Otherwise refuses, and names the recoveries that lead on. */
export function rollbackRecovery(ports: RunPorts, folder: RunFolder): Promise<LifecycleEnd> {
  return reopenRecovery(ports, folder, async (run) => {
    const state = run.log.state();
    if (await hasStoppedServer(run)) return { kind: 'refused', failure: await noRollback(run, state) };
    await leaveHosts(run);
    await run.log.append({
      kind: 'run-abandoned',
      by: ports.by,
      reason: 'rolled back before it stopped a server',
    });
    return { kind: 'recovery-given-up' };
  });
}

function recoveryRun(ports: RunPorts, log: RunLog): RecoveryRun {
  const holder = holderOf(ports, log.state().run);
  return { ...ports, log, holder, clusterLock: ports.lock, lock: lockByHostMarks(ports, holder) };
}

type EarlyEnd = Extract<LifecycleEnd, { readonly kind: 'refused' | 'locked' | 'paused' }>;

/** Everything before the first stop. Returns null if the recovery can go on. */
async function prepare(run: RecoveryRun): Promise<EarlyEnd | null> {
  const paused = {
    kind: 'paused',
    reason: 'at the request of the operator, before any server was stopped',
  } as const;
  if (servedAtStart(run.log.state())) {
    const taken = await lockBeforeStop({ ...run, lock: run.clusterLock }, run.holder);
    if (run.signal.aborted) return paused;
    if (taken.kind === 'held') return { kind: 'locked', by: taken.by };
    // The run needs this access at its end too. A lock that only has no answer must not prevent a restore.
    if (taken.kind === 'unknown' && taken.isRefused === true && !isUndo(run.log.state()))
      return { kind: 'refused', failure: unanswered(taken, run.log.state().clusterFile) };
  }
  const end = await doTasks(run, { when: 'before-run', stage: null }, run.runTasks?.beforeRun() ?? []);
  if (end.kind === 'done') return null;
  return end.kind === 'failed' ? { kind: 'refused', failure: end.failure } : paused;
}

async function stopAndRecover(ports: RunPorts, run: RecoveryRun): Promise<LifecycleEnd> {
  if (!hasBegunToStop(run.log.state())) await endOtherRuns(ports, run.log.state().run);
  return executeRecovery(run);
}

/** The plans of unfinished runs assume members and data that the recovery replaces. */
async function endOtherRuns({ runsOfCluster, now, by }: RunPorts, run: string): Promise<void> {
  for await (const { folder } of runsOfCluster?.() ?? []) {
    if (folder.run === run) continue;
    const folderLock = await lockFolder(folder.path);
    if (folderLock.kind === 'in-use') continue;
    try {
      await recordAbandoned({ now, by }, folder, `the recovery ${run} has begun instead`);
    } finally {
      await folderLock.release();
    }
  }
}

/** The access lists that refuse our login can have come with the recovery that this one undoes. */
function isUndo({ plan }: RunState): boolean {
  const recovery = recoveryOf(plan);
  return recovery !== null && undoesUnfinished(recovery);
}

function servedAtStart({ plan }: RunState): boolean {
  return (recoveryOf(plan)?.leaders ?? []).length > 0;
}

/** Removes the marks and the copies from the hosts that answer, and releases the lock of a serving ensemble. */
async function leaveHosts(run: RecoveryRun): Promise<void> {
  const state = run.log.state();
  const release = run.runTasks?.afterRun(state.plan.stages).find(({ kind }) => kind === 'release-hosts');
  await release?.perform(contextOf(run, release));
  if (!servedAtStart(state)) return;
  const view = await run.clusterLock.holder(run.signal);
  if (view.kind === 'held' && view.by.run === state.run)
    await run.clusterLock.release(view.by.token, run.signal);
}

async function noRollback(run: RecoveryRun, state: RunState): Promise<Failure> {
  const hasReplaced = state.tasks.some(({ kind }) => kind === 'replace-data');
  const failure = await withOtherRecoveries(run, {
    code: 'no-way-back',
    responsible: 'operator',
    message: "a recovery can't be rolled back once it has stopped a server",
    seen: [
      hasReplaced
        ? `it has begun to replace the data. Each survivor has its former files in succession-backup/${state.run}`
        : 'it has not replaced any data, but the servers that it has stopped do not start by themselves',
    ],
    expected: 'a recovery that has not stopped a server yet',
    next: [],
  });
  const resume = offer({ kind: 'resume', run: state.run }, 'finish this recovery');
  return { ...failure, commands: [resume, ...(failure.commands ?? [])] };
}

/** Takes the process lock of an unfinished recovery, opens its journal, and calls `work`. */
function reopenRecovery(
  ports: RunPorts,
  folder: RunFolder,
  work: (run: RecoveryRun) => Promise<LifecycleEnd>,
): Promise<LifecycleEnd> {
  return withUnfinishedRun(ports, folder, async (before) => {
    const isCopy = (await readMark(folder)) !== 'own';
    if (isCopy && ports.force !== true) return { kind: 'refused', failure: copiedFolder(before.run) };
    if (isCopy && before.verifiedWrites === null) await ports.writeProbe.forgetEarlier();
    await markOriginal(folder);
    const { journal, log } = await openLog(ports, folder.journal, before);
    return withJournalClosed(journal, () => work(recoveryRun(ports, log)));
  });
}

/** The marks on the hosts name the run, so they can't tell two copies of its folder apart. */
function copiedFolder(run: string): Failure {
  return {
    code: 'lock-unknown',
    responsible: 'operator',
    message: `this state folder is a copy, and it is unknown whether another process works on the recovery ${run}`,
    seen: ['the recovery has last run in another folder'],
    expected: 'one process for a recovery',
    next: ['resume on the machine and in the folder where the last process of the recovery worked'],
    commands: [
      offer(
        { kind: 'resume', run, consent: '--force' },
        'continue here, if you are sure that no other process works on it',
      ),
    ],
  };
}
