// The backup of a run: each member keeps a copy of its own files.
//
// - The copies stay on the members, because the data can have gigabytes and contain secrets. Every member has a backup, so a lost
//   host does not matter.
// - They are in the data directory, because in a container only that is on a volume. A rebuild of a DC/OS master removes that
//   directory, so there they are in /var/lib/dcos/succession-backup.
// - They are not hard links, because a running server shortens logs (`FileTxnLog.truncate`), and writes a snapshot again under the
//   same name (`FileTxnSnapLog.save`). A recovery does keep hard links, because its servers are stopped.
//
// On DC/OS, the copy does not take Mesos' log, CockroachDB and etcd back to the same moment, but it has the apps of Marathon. No run
// advises the vendor's `dcos-zk backup`, which stops ZooKeeper on one master for minutes. With three masters, that uses up the
// failure tolerance, and up to 1.13.9 no service can start on any master meanwhile.

import * as z from 'zod';
import type { Task, TaskContext } from '../../../engine/contract/task.js';
import type { Backup } from '../../../engine/contract/task-data.js';
import type { Address } from '../../../model/ensemble.js';
import { invariant } from '../../../model/invariant.js';
import { countWords, formatList } from '../../../model/wording.js';
import { shellFile } from '../../../remote/shell-file.js';
import { type DiskOwner, hostDisk } from '../../storage/disk/host-disk.js';
import { type DiskReading, readDisk } from '../../storage/disk/read-disk.js';
import type { ScanCache } from '../../storage/disk/scan-cache.js';
import { spaceSchema } from '../../host/free-space.js';
import { printed, readHost } from '../../host/run-script.js';
import { dataFile, filesToKeep, largerSnapshot, megabytes, roomFor } from './backup-files.js';
import { backupsFolder, backupsLibrary } from '../../storage/copies/backup-folder.js';
import { addContainedBackups, backupLine } from '../../storage/history/contained-backups-znode.js';
import { servingLeader } from '../../storage/history/ensemble-history.js';
import type { DiskAccess } from '../../storage/disk-access.js';
import { catalogueFields } from '../../storage/copies/catalogue.js';
import { verifyEarlierBackups } from './earlier-backups.js';
import { atLowPriority } from '../../host/low-priority.js';
import { sizeOf } from '../../storage/disk/disk-files.js';

const listDataFiles = shellFile(new URL('./shell/list-data-files.sh', import.meta.url));
const copyDataFiles = shellFile(new URL('./shell/copy-data-files.sh', import.meta.url), [
  'obsolete',
  'outdated',
  'run',
  'stays',
]);

/** For a busy disk, and for each byte to copy: 10 MB/s. */
const timeoutMs = 60_000;
const copyMsPerByte = 1 / 10_000;

export type BackupAttempt =
  /** `runs`: the backups on that host that the served history contains if the member serves, also the new one. */
  | {
      readonly kind: 'kept';
      readonly backup: Backup;
      readonly runs: readonly string[];
      /** Its evidence names no damage, and no backup but those that each run prunes. */
      readonly isRoutine?: boolean;
      readonly evidence: string;
    }
  | { readonly kind: 'failed'; readonly evidence: string };

/** What a platform adds to the backup. */
export interface BackupSite {
  /** `ownerOf` knows each member. */
  readonly disks: (signal: AbortSignal) => DiskAccess;
  /** What the checks before the run have read already. */
  readonly readings?: ScanCache | undefined;
  /** The run passes a point of no return, so only the operator deletes this backup. */
  readonly stays?: boolean;
  /** Copies a backup to further hosts. */
  readonly further?: (
    context: TaskContext,
    made: readonly BackupAttempt[],
  ) => Promise<readonly BackupAttempt[]>;
}

/** Copies the snapshots and logs that each of the running `members` has before the run. */
export function runBackupTask(
  { disks, readings, stays = false, further }: BackupSite,
  members: readonly Address[],
): Task {
  let attempts: readonly BackupAttempt[] | null = null;
  return {
    id: 'backup',
    kind: 'backup',
    sentence: `copy the present snapshots and logs of ${countWords(members.length, 'member')}`,
    check: () => Promise.resolve(attempts === null ? { kind: 'to-do', evidence: [] } : judge(attempts)),
    perform: async (context) => {
      const hosts = disks(context.signal);
      const say = (text: string): void => context.progress({ kind: 'note', text });
      const read = await Promise.all(
        members.map(async (address) => {
          const host = hosts.ownerOf(address);
          invariant(host !== undefined, `${address} is a host of the cluster`);
          const checked = readings?.take(host);
          if (checked !== undefined) return { host, reading: checked };
          const disk = await hostDisk(hosts, host);
          const options = { transfer: 'without-java', say } as const;
          return { host, reading: disk.kind === 'unknown' ? disk : await readDisk(disk, options) };
        }),
      );
      // One at a time: a copy can delay the writes of a member.
      const made: BackupAttempt[] = [];
      for (const { host, reading } of read) {
        say(`copying the snapshots and logs of ${host.address}`);
        made.push(await keepFiles(hosts, host, reading, { run: context.run, members, stays }));
      }
      await listAsServed(hosts, members, made);
      made.push(...((await further?.(context, made)) ?? []));
      attempts = made;
      return { kind: 'done', evidence: made.map(({ evidence }) => evidence) };
    },
  };
}

/** If this fails, later runs ask the logs, and keep each backup about which these say nothing. */
async function listAsServed(
  access: DiskAccess,
  members: readonly Address[],
  made: readonly BackupAttempt[],
): Promise<void> {
  if (made.every(({ kind }) => kind === 'failed')) return;
  const services = await Promise.all(members.map(access.observeService));
  const leader = servingLeader(services);
  const serving = services.flatMap((one) => (one === leader || one.mode === 'follower' ? [one.address] : []));
  const lines = made.flatMap((attempt) =>
    attempt.kind === 'kept' && serving.includes(attempt.backup.host)
      ? attempt.runs.map((run) => backupLine(run, attempt.backup.host))
      : [],
  );
  if (leader !== undefined) await addContainedBackups(access, leader.address, lines);
}

/** One backup is enough: it restores every member. */
function judge(attempts: readonly BackupAttempt[]): Awaited<ReturnType<Task['check']>> {
  const evidence = attempts.map((attempt) => attempt.evidence);
  const backups = attempts.flatMap((attempt) => (attempt.kind === 'kept' ? [attempt.backup] : []));
  const isRoutine = attempts.every((attempt) => attempt.kind === 'kept' && attempt.isRoutine === true);
  if (backups.length > 0) return { kind: 'done', evidence, outputs: { backups }, isRoutine };
  return {
    kind: 'refused',
    failure: {
      code: 'backup',
      responsible: 'operator',
      message: 'no member could keep its snapshots and logs',
      seen: evidence,
      expected: 'at least one member has a backup',
      next: ['correct the cause. Or roll this run back, and repeat its `apply` with --no-backup'],
    },
  };
}

const listSchema = z.object({
  file: printed.texts,
  free: printed.texts.pipe(z.array(spaceSchema)),
  ...catalogueFields,
});
const keptSchema = z.object({ folder: printed.text, logFolder: printed.text });

async function keepFiles(
  hosts: DiskAccess,
  host: DiskOwner,
  reading: DiskReading,
  {
    run,
    members,
    stays,
  }: { readonly run: string; readonly members: readonly Address[]; readonly stays: boolean },
): Promise<BackupAttempt> {
  const { address, dial } = host;
  const fail = (reason: string): BackupAttempt => ({
    kind: 'failed',
    evidence: `${address}: no backup: ${reason}`,
  });
  if (reading.kind === 'unknown') return fail(reading.reason);
  const { disk, damage, needed } = reading;
  const verified = needed.find(({ file }) => file.kind === 'snapshot')?.file.name ?? null;
  if (disk.kind === 'unusable' && verified === null && reading.files.some(({ kind }) => kind === 'snapshot'))
    return fail(disk.reason);
  // The server has gone on writing, so the files are listed again.
  const listing = host.script(backupsLibrary, listDataFiles({}));
  const listed = await readHost(hosts, dial, listing, listSchema, { timeoutMs, onlyReads: true });
  if (listed.kind === 'unknown') return fail(listed.reason);
  const present = listed.file.map(dataFile);
  const files = filesToKeep(present, verified);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  if (files.length === 0) return fail(`no data in ${host.paths.data}/version-2`);
  const earlier = listed.copySize.map(({ name, device, ownBytes }) => ({
    name,
    disk: device,
    bytes: ownBytes,
  }));
  const copies = listed.copy.filter(({ name }) => name !== run);
  const { contained, others } = await verifyEarlierBackups(hosts, members, host, copies, listed.copySize);
  const staying = backupClause(
    others,
    'kept the backup of',
    ', which can have writes that the ensemble lacks',
  );
  const deletable = earlier.filter(({ name }) => name === run || contained.includes(name));
  const room = roomFor(run, files, listed.free, deletable, largerSnapshot(present, files));
  if (room.kind === 'lacking') return fail(`${room.reason}${staying}`);
  const { obsolete } = room;
  const remaining = contained.filter((name) => !obsolete.includes(name));
  // The backup before this one stays. After a faulty run, it is the better one.
  const outdated = remaining.slice(0, -1);
  const deleted =
    backupClause(obsolete, 'to make room, deleted the backup of') +
    backupClause(outdated, 'deleted the backup of');
  const damaged =
    damage?.kind === 'gap' || damage?.kind === 'unreadable' ? `; it is not intact: ${damage.reason}` : '';
  const stdin = files.map(({ name }) => `${name}\n`).join('');
  const priority = atLowPriority(sizeOf(needed.map(({ file }) => file)));
  const script = host.script(backupsLibrary, priority, copyDataFiles({ obsolete, outdated, run, stays }));
  const kept = await readHost(hosts, dial, script, keptSchema, {
    timeoutMs: timeoutMs + bytes * copyMsPerByte,
    stdin,
  });
  if (kept.kind === 'unknown') return fail(kept.reason);
  return {
    kind: 'kept',
    backup: {
      host: address,
      folder: kept.folder,
      ...(kept.logFolder === kept.folder ? {} : { logFolder: kept.logFolder }),
      bytes,
    },
    runs: [run, ...remaining.slice(-1)],
    isRoutine: damaged === '' && obsolete.length + others.length === 0,
    // ZooKeeper pads each log to 64 MB with zeros, which take no space on most file systems.
    evidence: `${address}: at most ${megabytes(bytes)} in ${backupsFolder}${stays ? ', until you delete it' : ''}${damaged}${deleted}${staying}`,
  };
}

function backupClause(runs: readonly string[], start: string, end = ''): string {
  return runs.length === 0 ? '' : `; ${start} ${formatList(runs)}${end}`;
}
