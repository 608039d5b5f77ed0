import * as z from 'zod';
import type { RunTasks, Task, TaskContext } from '../../../../engine/contract/task.js';
import type { Backup } from '../../../../engine/contract/task-data.js';
import type { Address } from '../../../../model/ensemble.js';
import { invariant } from '../../../../model/invariant.js';
import { countWords, formatList } from '../../../../model/wording.js';
import { backupMs } from '../../../../planner/durations.js';
import type { Plan } from '../../../../planner/plan.js';
import { shellFile, type ShellPart } from '../../../../remote/shell-file.js';
import type { Transport } from '../../../../remote/transport.js';
import { type DiskOwner, hostDisk } from '../../../../servers/disk/host-disk.js';
import { type DiskReading, readDisk } from '../../../../servers/disk/read-disk.js';
import { spaceLibrary, spaceSchema } from '../../../../servers/examine/free-space.js';
import { type HostReach, printed, readHost } from '../../../../servers/host/run-script.js';
import type { Cluster } from '../../cluster-file/cluster-file.js';
import { hostScript } from '../../observe/host-script.js';
import { type HostView, hostView } from '../../observe/host-view.js';
import { dataFile, filesToKeep, largerSnapshot, megabytes, roomFor } from './backup-files.js';

const backupsFile = shellFile(new URL('./shell/backups.sh', import.meta.url), ['backups']);
const listDataFiles = shellFile(new URL('./shell/list-data-files.sh', import.meta.url));
const copyDataFiles = shellFile(new URL('./shell/copy-data-files.sh', import.meta.url), ['obsolete', 'run']);

/** A folder in `dataDir` and in `dataLogDir`. Servers ignore it, and a wipe by a run leaves it. */
export const backupsFolder = 'succession-backup';
/** backups.sh: knows which backups a run may delete. */
export const backupsLibrary: ShellPart = backupsFile({ backups: backupsFolder });
/** For a busy disk, and for each byte to copy: 10 MB/s. */
const timeoutMs = 60_000;
const copyMsPerByte = 1 / 10_000;

type Attempt =
  | { readonly kind: 'kept'; readonly backup: Backup; readonly evidence: string }
  | { readonly kind: 'failed'; readonly evidence: string };

/** Copies the snapshots and logs that each running member has before the run (docs/internals/decisions.md). */
export function backupTasks(
  cluster: Cluster,
  transport: Transport,
  { from, down, size }: Pick<Plan, 'from' | 'down' | 'size'>,
): RunTasks {
  const members = from.map(({ address }) => address).filter((address) => !down.includes(address));
  let attempts: readonly Attempt[] | null = null;
  const task: Task = {
    id: 'backup',
    kind: 'backup',
    sentence: `copy the present snapshots and logs of ${countWords(members.length, 'member')}`,
    estimateMs: backupMs({ from, size }),
    check: () => Promise.resolve(attempts === null ? { kind: 'to-do', evidence: [] } : judge(attempts)),
    perform: async (context) => {
      const hosts = { transport, signal: context.signal };
      const say = (text: string): void => context.progress({ kind: 'note', text });
      const read = await Promise.all(
        members.map(async (address) => {
          const host = viewOf(cluster, address);
          const disk = await hostDisk(hosts, diskOwnerOf(host));
          const options = { transfer: 'without-java', say } as const;
          return { host, reading: disk.kind === 'unknown' ? disk : await readDisk(disk, options) };
        }),
      );
      // One at a time: a copy can delay the writes of a member.
      const made: Attempt[] = [];
      for (const { host, reading } of read) {
        say(`copying the snapshots and logs of ${host.address}`);
        made.push(await keepFiles(hosts, host, reading, context));
      }
      attempts = made;
      return { kind: 'done', evidence: made.map(({ evidence }) => evidence) };
    },
  };
  return { beforeRun: () => [task], beforeStage: () => [], afterStage: () => [], afterRun: () => [] };
}

/** One backup is enough: it restores every member. */
function judge(attempts: readonly Attempt[]): Awaited<ReturnType<Task['check']>> {
  const evidence = attempts.map((attempt) => attempt.evidence);
  const backups = attempts.flatMap((attempt) => (attempt.kind === 'kept' ? [attempt.backup] : []));
  if (backups.length > 0) return { kind: 'done', evidence, outputs: { backups } };
  return {
    kind: 'refused',
    failure: {
      code: 'backup',
      responsible: 'operator',
      message: 'no member could keep its snapshots and logs',
      seen: evidence,
      expected: 'at least one member has a backup',
      next: ['correct the cause, or run without a backup: `succession apply --no-backup`'],
    },
  };
}

/** Throws `InvariantError` if the cluster file has no such host. */
export function viewOf(cluster: Cluster, address: Address): HostView {
  const host = hostView(cluster, address);
  invariant(host !== undefined, `${address} is a host of cluster ${cluster.name}`);
  return host;
}

/** The server on this host, for {@link hostDisk}. */
export function diskOwnerOf(view: HostView): DiskOwner {
  const { address, dial, dataDirectory: data, dataLogDirectory: log } = view;
  return { address, dial, paths: { data, log }, script: (...parts) => hostScript(view, 'alive', ...parts) };
}

const listSchema = z.object({
  file: printed.texts,
  free: printed.texts.pipe(z.array(spaceSchema)),
  earlier: printed.texts,
});
const keptSchema = z.object({ folder: printed.text, logFolder: printed.text });

async function keepFiles(
  hosts: HostReach,
  host: HostView,
  reading: DiskReading,
  { run }: TaskContext,
): Promise<Attempt> {
  const { address, dial } = host;
  const fail = (reason: string): Attempt => ({
    kind: 'failed',
    evidence: `${address}: no backup: ${reason}`,
  });
  if (reading.kind === 'unknown') return fail(reading.reason);
  const { disk, damage, needed } = reading;
  const verified = needed.find(({ file }) => file.kind === 'snapshot')?.file.name ?? null;
  if (disk.kind === 'unusable' && verified === null && reading.files.some(({ kind }) => kind === 'snapshot'))
    return fail(disk.reason);
  // The server has gone on writing, so the files are listed again.
  const listing = hostScript(host, backupsLibrary, spaceLibrary, listDataFiles({}));
  const listed = await readHost(hosts, dial, listing, listSchema, { timeoutMs, onlyReads: true });
  if (listed.kind === 'unknown') return fail(listed.reason);
  const present = listed.file.map(dataFile);
  const files = filesToKeep(present, verified);
  const bytes = files.reduce((sum, file) => sum + file.bytes, 0);
  if (files.length === 0) return fail(`no data in ${host.dataDirectory}/version-2`);
  const room = roomFor(run, files, listed.free, listed.earlier.map(dataFile), largerSnapshot(present, files));
  if (room.kind === 'lacking') return fail(room.reason);
  const { obsolete } = room;
  const deleted =
    obsolete.length === 0 ? '' : `; to make room, deleted the backup of ${formatList(obsolete)}`;
  const damaged =
    damage?.kind === 'gap' || damage?.kind === 'unreadable' ? `; it is not whole: ${damage.reason}` : '';
  const stdin = files.map(({ name }) => `${name}\n`).join('');
  const script = hostScript(host, backupsLibrary, copyDataFiles({ obsolete, run }));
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
    // ZooKeeper pads each log to 64 MB with zeros, which take no space on most file systems.
    evidence: `${address}: at most ${megabytes(bytes)} in ${backupsFolder}${damaged}${deleted}`,
  };
}
