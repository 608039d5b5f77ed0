// The work of a restore, as tasks in their order. They write through the client port, from the files in the folder of the run.

import { accessRemedy } from '../../clients/zookeeper/access-remedy.js';
import { createNode, deleteNode } from '../../clients/zookeeper/client.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { hasCode, ZooKeeperError } from '../../clients/zookeeper/error.js';
import type { Failure } from '../../engine/contract/failure.js';
import { spell } from '../../engine/contract/next-command.js';
import { failed } from '../../engine/contract/outcome.js';
import type { Outcome } from '../../engine/contract/platform.js';
import type { RunTasks, Task, TaskContext } from '../../engine/contract/task.js';
import type { TaskOutputs } from '../../engine/contract/task-data.js';
import { countWords, formatList } from '../../model/wording.js';
import type { Restore } from '../../planner/restore/restore.js';
import type { ClusterClient } from '../host/cluster-spec.js';
import { recoverCommandLine } from '../recovery/recovery-request.js';
import { repeatableTask } from '../recovery/task-builders.js';
import { ClientWrites } from './client-writes.js';
import { findLowNumbers } from './find-low-numbers.js';
import { outdateSnapshots } from './outdate-snapshots.js';
import {
  loadClientWrites,
  loadOverwritten,
  loadWrites,
  RestoreFileError,
  restoreFiles,
  saveClientWrites,
  saveOverwritten,
} from './restore-files.js';
import { removeLeftovers } from './restore-leftovers.js';
import { type ServingEnsemble, throughAnyMember } from './restore-session.js';
import type { SourceZnode } from './wanted-znodes.js';
import { type MembersInTrouble, whileWatching } from './watch-members.js';
import { removeKey } from './write-acls.js';
import { type BatchWriter, progressNode, writeBatches } from './write-batches.js';

type Result = Outcome & { readonly outputs?: TaskOutputs };

/** `hosts`: only old releases need them, and only to list snapshots. */
export interface RestoreServers extends Omit<ServingEnsemble, 'signal'> {
  readonly hosts: Omit<ClusterClient, 'signal'>;
}

/** `folder`: that of the run. */
export function restoreTasks(
  { hosts, ...servers }: RestoreServers,
  restore: Restore,
  folder: string,
): RunTasks {
  const task = (id: string, sentence: string, perform: (work: RestoreWork) => Promise<Result>): Task => {
    let refusal: Failure | null = null;
    const refuse = (failure: Failure): Outcome => {
      refusal = failure;
      return { kind: 'unknown', reason: failure.message, evidence: [], remedy: 'resume' };
    };
    const repeatable = repeatableTask('restore-znodes', sentence, (context) => {
      const { signal } = context;
      const work = {
        ensemble: { ...servers, signal },
        hosts: { ...hosts, signal },
        restore,
        folder,
        context,
        refuse,
      };
      return perform(work).catch((error: unknown) => outcomeOf(work, error));
    });
    const check: Task['check'] = async (context) =>
      refusal === null ? repeatable.check(context) : { kind: 'refused', failure: refusal };
    return { ...repeatable, id, check };
  };
  const tasks = [
    task(
      'begin-restore',
      `count the transactions of the restore in ${progressNode(servers.reach)}`,
      beginRestore,
    ),
    {
      ...task('restore-znodes', `write the znodes of ${restore.to}`, writeZnodes),
      estimateMs: restore.load?.estimateMs ?? 1000,
    },
    task('end-restore', 'remove that count, and the run’s copy of the values', endRestore),
  ];
  return { beforeRun: () => [], beforeStage: () => [], afterStage: () => [], afterRun: () => tasks };
}

interface RestoreWork {
  readonly ensemble: ServingEnsemble;
  readonly hosts: ClusterClient;
  readonly restore: Restore;
  readonly folder: string;
  readonly context: TaskContext;
  /** Stops the run with a failure that has another code than the task. */
  readonly refuse: (failure: Failure) => Outcome;
}

async function beginRestore({ ensemble, restore, folder, context }: RestoreWork): Promise<Result> {
  const files = restoreFiles(folder);
  const node = progressNode(ensemble.reach);
  await throughAnyMember(ensemble, null, async (connection) => {
    // A restore that was abandoned on another machine leaves it.
    await deleteIfPresent(connection, node);
    await createNode(connection, node, Buffer.from(context.run), 'persistent');
  });
  if (restore.overwrites.length + (restore.overwrittenAcls?.length ?? 0) === 0)
    return { kind: 'done', evidence: [] };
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

async function writeZnodes({
  ensemble,
  hosts,
  restore,
  folder,
  context,
  refuse,
}: RestoreWork): Promise<Result> {
  const files = restoreFiles(folder);
  const writes = await loadWrites(files.writes);
  const clients = new ClientWrites(writes, await loadClientWrites(files.clientWrites));
  const end = await whileWatching(ensemble, ({ signal, keepUp }) =>
    throughAnyMember({ ...ensemble, signal }, writes.key?.login ?? null, async (connection, onProgress) => {
      const writer: BatchWriter = {
        connection,
        reach: ensemble.reach,
        run: context.run,
        writes,
        clients,
        saveClients: () => saveClientWrites(files.clientWrites, clients.all),
        isPaused: context.pauseRequested,
        membersKeepUp: keepUp,
        onWritten: (done) => {
          onProgress();
          context.progress({
            kind: 'count',
            what: 'transactions written',
            done,
            total: writes.batches.length,
          });
        },
      };
      if ((await writeBatches(writer)) === 'paused') return 'paused';
      const lowNumbers = await findLowNumbers(connection, writes.work);
      await removeKey(connection, writes);
      const unchecked = await outdateSnapshots(hosts, ensemble.members, writer, (members) => {
        onProgress();
        context.progress({
          kind: 'note',
          text: `sending empty transactions, for a new snapshot on ${formatList(members)}`,
        });
      });
      return unchecked === 'paused' ? unchecked : { unchecked, lowNumbers };
    }),
  );
  if (end.kind === 'trouble') return refuse(troubleFailure(end, context.clusterFile));
  if (end.result === 'paused')
    return { kind: 'unknown', reason: 'paused between two transactions', evidence: [], remedy: 'resume' };
  const { created, values, acls, clientWrites } = clients.result();
  // The way back must not undo the write of a client that the run has left alone.
  if (values.size + acls.size < restore.overwrites.length + (restore.overwrittenAcls?.length ?? 0)) {
    const kept = (await loadOverwritten(files.overwritten)).flatMap((znode): readonly SourceZnode[] => {
      const [hasValue, hasAcl] = [values.has(znode.path), acls.has(znode.path)];
      return hasValue || hasAcl
        ? [{ ...znode, only: hasValue === hasAcl ? undefined : hasValue ? 'value' : 'acl' }]
        : [];
    });
    await saveOverwritten(files.overwritten, kept);
  }
  const members = { ...end.members, withUncheckedSnapshot: end.result.unchecked };
  return {
    kind: 'done',
    evidence: [`${countWords(created, 'znode')} created, ${values.size} overwritten`],
    outputs: {
      restored: {
        created,
        overwritten: values.size,
        overwrittenAcls: acls.size,
        clientWrites,
        lowNumbers: end.result.lowNumbers,
        members,
      },
    },
  };
}

function troubleFailure({ troubles, serving }: MembersInTrouble, clusterFile: string): Failure {
  const clauses = (['stopped', 'behind'] as const).flatMap((kind) => {
    const members = troubles
      .filter((one) => one.kind === kind)
      .map(({ member }) => member)
      .sort();
    return members.length === 0
      ? []
      : [`${formatList(members)} ${kind === 'stopped' ? 'stopped serving' : 'fell behind'}`];
  });
  return {
    code: 'member-lost-in-restore',
    responsible: 'cluster',
    message: `${clauses.join(', and ')} while the restore was writing`,
    seen: [
      ...troubles.map(({ member, reason }) => `${member}: ${reason}`),
      serving.length === 0 ? 'no member has answered throughout' : `${formatList(serving)} still answered`,
    ],
    expected: 'each member keeps serving',
    next: [
      `see which members serve now, and why not: ${spell({ kind: 'status' }, clusterFile)}`,
      'the restore can be the cause, so find that before you resume. After an OutOfMemoryError, raise -Xmx on all members',
    ],
  };
}

async function endRestore({ ensemble, folder, context }: RestoreWork): Promise<Result> {
  await removeLeftovers(ensemble, { run: context.run, path: folder }, null);
  return { kind: 'done', evidence: [] };
}

async function deleteIfPresent(connection: Connection, path: string): Promise<void> {
  await deleteNode(connection, path).catch((error: unknown) => {
    if (!hasCode(error, 'NONODE')) throw error;
  });
}

function outcomeOf({ ensemble, folder, context }: RestoreWork, error: unknown): Outcome {
  const anew = `end this run with \`${spell({ kind: 'abandon', run: context.run })}\`, and repeat the restore`;
  if (error instanceof RestoreFileError)
    return failed(error.message, `bring that file back. Otherwise ${anew}`);
  if (error instanceof Error && 'syscall' in error)
    return failed(
      `the restore is unfinished, because the folder ${folder} on this machine can't be written: ${error.message}`,
      'make room on that disk, or make the folder writable',
    );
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
