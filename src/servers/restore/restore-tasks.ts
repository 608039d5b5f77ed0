// The work of a restore, as tasks in their order. They use only the client port, and the files in the folder of the run.

import { mkdir, rm } from 'node:fs/promises';
import { accessRemedy } from '../../clients/zookeeper/access-remedy.js';
import { createNode, deleteNode } from '../../clients/zookeeper/client.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { hasCode, ZooKeeperError } from '../../clients/zookeeper/error.js';
import { spell } from '../../engine/contract/next-command.js';
import { failed } from '../../engine/contract/outcome.js';
import type { Outcome } from '../../engine/contract/platform.js';
import type { RunTasks, Task, TaskContext } from '../../engine/contract/task.js';
import type { TaskOutputs } from '../../engine/contract/task-data.js';
import { countWords } from '../../model/wording.js';
import type { Restore } from '../../planner/restore/restore.js';
import { recoverCommandLine } from '../recovery/recovery-request.js';
import { repeatableTask } from '../recovery/task-builders.js';
import { ClientWrites } from './client-writes.js';
import {
  loadClientWrites,
  loadOverwritten,
  loadWrites,
  RestoreFileError,
  restoreFiles,
  saveClientWrites,
  saveOverwritten,
  saveWrites,
} from './restore-files.js';
import { type ServingEnsemble, throughAnyMember } from './restore-session.js';
import type { ReadyRestore } from './survey-restore.js';
import { progressNode, removeKey, writeBatches } from './write-batches.js';

type Result = Outcome & { readonly outputs?: TaskOutputs };

/** Call it before the journal begins. From then on, the run does not need its source. */
export async function saveRestore(folder: string, { writes, overwritten }: ReadyRestore): Promise<void> {
  const files = restoreFiles(folder);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  await saveWrites(files.writes, writes);
  await saveClientWrites(files.clientWrites, []);
  if (overwritten.length > 0) await saveOverwritten(files.overwritten, overwritten);
}

/** `folder`: that of the run. */
export function restoreTasks(
  servers: Omit<ServingEnsemble, 'signal'>,
  restore: Restore,
  folder: string,
): RunTasks {
  const task = (id: string, sentence: string, perform: (work: RestoreWork) => Promise<Result>): Task => ({
    ...repeatableTask('restore-znodes', sentence, (context) => {
      const work = {
        ensemble: { ...servers, signal: context.signal },
        restore,
        files: restoreFiles(folder),
        context,
      };
      return perform(work).catch((error: unknown) => outcomeOf(work, error));
    }),
    id,
  });
  const tasks = [
    task(
      'begin-restore',
      `count the transactions of the restore in ${progressNode(servers.reach)}`,
      beginRestore,
    ),
    task('restore-znodes', `write the znodes of ${restore.to}`, writeZnodes),
    task('end-restore', 'remove that count, and the run’s copy of the values', endRestore),
  ];
  return { beforeRun: () => [], beforeStage: () => [], afterStage: () => [], afterRun: () => tasks };
}

interface RestoreWork {
  readonly ensemble: ServingEnsemble;
  readonly restore: Restore;
  readonly files: ReturnType<typeof restoreFiles>;
  readonly context: TaskContext;
}

async function beginRestore({ ensemble, restore, files, context }: RestoreWork): Promise<Result> {
  const node = progressNode(ensemble.reach);
  await throughAnyMember(ensemble, null, async (connection) => {
    // An abandoned restore leaves it.
    await deleteIfPresent(connection, node);
    await createNode(connection, node, Buffer.from(context.run), 'persistent');
  });
  if (restore.overwrites.length === 0) return { kind: 'done', evidence: [] };
  const restoreWayBack = recoverCommandLine({
    clusterFile: context.clusterFile,
    gone: [],
    replacements: [],
    takesOver: [],
    overrides: [],
    source: { kind: 'file', path: files.overwritten },
    subtree: { path: restore.to, to: restore.to, overwrite: true },
  });
  return {
    kind: 'done',
    evidence: [`the present values are in ${files.overwritten}`],
    outputs: { restoreWayBack },
  };
}

async function writeZnodes({ ensemble, restore, files, context }: RestoreWork): Promise<Result> {
  const writes = await loadWrites(files.writes);
  const clients = new ClientWrites(writes, await loadClientWrites(files.clientWrites));
  const end = await throughAnyMember(ensemble, writes.key?.login ?? null, async (connection, onProgress) => {
    const written = await writeBatches({
      connection,
      reach: ensemble.reach,
      run: context.run,
      writes,
      clients,
      saveClients: () => saveClientWrites(files.clientWrites, clients.all),
      isPaused: context.pauseRequested,
      onWritten: (done) => {
        onProgress();
        context.progress({ kind: 'count', what: 'transactions written', done, total: writes.batches.length });
      },
    });
    if (written === 'done') await removeKey(connection, writes);
    return written;
  });
  if (end === 'paused')
    return { kind: 'unknown', reason: 'paused between two transactions', evidence: [], remedy: 'resume' };
  const { created, overwritten, clientWrites } = clients.result();
  // The way back must not undo the write of a client that the run has left alone.
  if (overwritten.size < restore.overwrites.length) {
    const kept = await loadOverwritten(files.overwritten);
    await saveOverwritten(
      files.overwritten,
      kept.filter(({ path }) => overwritten.has(path)),
    );
  }
  return {
    kind: 'done',
    evidence: [`${countWords(created, 'znode')} created, ${overwritten.size} overwritten`],
    outputs: { restored: { created, overwritten: overwritten.size, clientWrites } },
  };
}

async function endRestore({ ensemble, files }: RestoreWork): Promise<Result> {
  await throughAnyMember(ensemble, null, (connection) =>
    deleteIfPresent(connection, progressNode(ensemble.reach)),
  );
  for (const file of [files.writes, files.clientWrites]) await rm(file, { force: true });
  return { kind: 'done', evidence: [] };
}

async function deleteIfPresent(connection: Connection, path: string): Promise<void> {
  await deleteNode(connection, path).catch((error: unknown) => {
    if (!hasCode(error, 'NONODE')) throw error;
  });
}

function outcomeOf({ ensemble, context }: RestoreWork, error: unknown): Outcome {
  const anew = `end this run with \`${spell({ kind: 'abandon', run: context.run })}\`, and repeat the restore`;
  if (error instanceof RestoreFileError)
    return failed(error.message, `bring that file back. Otherwise ${anew}`);
  if (!(error instanceof ZooKeeperError)) throw error;
  const remedies: Partial<Record<ZooKeeperError['code'], string>> = {
    NONODE: `the run can't tell what it has written, so ${anew}`,
    NOAUTH: 'give our login the rights to create and to write there',
    QUOTAEXCEEDED: 'raise the quota of that path with ZooKeeper’s `setquota`',
  };
  const remedy = remedies[error.code] ?? accessRemedy(error, ensemble.reach);
  return remedy === null
    ? { kind: 'unknown', reason: error.message, evidence: [], remedy: 'make sure that a quorum serves' }
    : failed(error.message, remedy);
}
