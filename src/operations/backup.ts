// `backup`: copies the data of a running ensemble into an archive.

import { resolve } from 'node:path';
import { Writable } from 'node:stream';
import * as z from 'zod';
import { withReachabilityMonitor } from '../clients/reachability-monitor.js';
import { withClusterFile } from '../engine/contract/member-checks.js';
import { spell } from '../engine/contract/next-command.js';
import { capital } from '../model/wording.js';
import type { SavedBackup } from '../output/recovery/backup-document.js';
import type { LiveCluster } from '../platforms/contract/live-cluster.js';
import type {
  ArchiveOutput,
  BackupJob,
  NoBackup,
  TakenBackup,
} from '../servers/backup/create/take-backup.js';
import { backupWarnings } from './backup/backup-warnings.js';
import { intoNewFile, intoStream } from './backup/archive-output.js';
import { clusterFile, readClusterInOutage } from './cluster/cluster-file.js';
import { commonFields, lineSchema, operate, type OperationContext } from './operate.js';
import type { Operator } from './operator.js';
import { type Failed, notAsExpected, type ProblemError, refuseIfAborted } from './problem.js';
import { version } from './version.js';

const requestSchema = z.strictObject({
  ...commonFields,
  /** The cluster file. Default: `succession.yaml` in the current folder. */
  cluster: lineSchema.optional(),
  /** The path of a new file, or a stream. The caller ends the stream, and discards its content after a failure. */
  file: z.union([lineSchema.min(1), z.instanceof(Writable)]),
});

export type BackupOptions = z.input<typeof requestSchema>;

/** `saved`: the archive is intact, and has each write that was acknowledged before the call. Read its `warnings`. */
export type BackupOutcome = { readonly kind: 'saved'; readonly backup: SavedBackup } | Failed;

/** Writes the snapshots and logs of one member as a tar.gz. It stops no server, and changes no znode. */
export function backup(options: BackupOptions, operator: Operator = {}): Promise<BackupOutcome> {
  return operate(requestSchema, options, operator, async (context, { cluster, file }) => {
    const fill = (output: ArchiveOutput) =>
      copyCluster(context, cluster, output, typeof file === 'string' ? file : null);
    const saved =
      typeof file === 'string'
        ? { ...(await intoNewFile(file, fill)), file: resolve(file) }
        : { ...(await intoStream(file, context.signal, fill)), file: null };
    for (const warning of saved.warnings ?? []) context.warn(warning);
    return { kind: 'saved', backup: saved } as const;
  });
}

async function copyCluster(
  context: OperationContext,
  named: string | undefined,
  output: ArchiveOutput,
  file: string | null,
): Promise<Omit<SavedBackup, 'file'>> {
  const { signal, say, warn } = context;
  const createdAt = Date.now();
  const cluster = await withReachabilityMonitor(signal, (monitor) =>
    readClusterInOutage(context, clusterFile(context, named), monitor),
  );
  // Other users of the library do not load the code for tar.
  const { takeBackup } = await import('../servers/backup/create/take-backup.js');
  const about = aboutArchive(cluster, createdAt);
  const end = await takeBackup({ access: cluster.disks(signal), about, output, say, warn });
  if (end.kind === 'written') return describeBackup(end, cluster, file, named);
  refuseIfAborted(signal);
  throw noBackupProblem(end, named);
}

function aboutArchive(cluster: LiveCluster, createdAt: number): BackupJob['about'] {
  return {
    schema: 'succession.backup/1',
    createdBy: `succession ${version}`,
    createdAt,
    cluster: cluster.name,
    platform: cluster.platform,
    zookeeper: cluster.zookeeperVersion,
    members: cluster.ensemble.map(({ address }) => cluster.placeOf(address)),
  };
}

function noBackupProblem(end: NoBackup, named: string | undefined): ProblemError {
  const [fault, ...remedy] = noBackupWords(end, spell({ kind: 'status' }, named));
  const repairs = end.differing.map((finding) => capital(withClusterFile(finding, named ?? '').remedy));
  return notAsExpected(
    `There is no backup: ${fault}.`,
    ...[...end.seen, ...repairs, ...remedy].map((line) => `  ${line}`),
  );
}

function describeBackup(
  end: TakenBackup,
  cluster: LiveCluster,
  file: string | null,
  named: string | undefined,
): Omit<SavedBackup, 'file'> {
  const { manifest, leftOut, count, compared, agreement } = end;
  const notes = [
    ...leftOut.map(
      (reason) =>
        `On ${manifest.member}, ${reason}. The archive is intact without it, but can reach less far back.`,
    ),
    ...(cluster.services === null
      ? []
      : [
          "The archive has only ZooKeeper's data, and nothing of Mesos' logs or of the other stores of the masters.",
        ]),
  ];
  return {
    ...manifest,
    notes,
    compared,
    differing: agreement.differing.flatMap(({ host }) => host ?? []),
    fall: count.kind === 'counted' ? count.fall : null,
    warnings: backupWarnings(end, file, named ?? ''),
  };
}

/** What has failed, and then what helps. */
function noBackupWords({ kind }: NoBackup, status: string): readonly string[] {
  switch (kind) {
    case 'none-serves':
      return [
        'no member answers as leader or follower, so nothing shows which disk has all writes',
        `To see whether the quorum is lost, and what helps: ${status}`,
        'To keep the disks as they are, copy the folders version-2 of each member.',
      ];
    case 'two-ensembles':
      return [
        'two members lead, and both accept writes, so no disk has all of them',
        `To see what helps: ${spell({ kind: 'explain', code: 'two-leaders' })}`,
      ];
    case 'no-majority':
      return [
        'the members have different data, and no majority shows which are right',
        `To see what helps: ${spell({ kind: 'explain', code: 'data-differ' })}`,
        'To keep the disks as they are, copy the folders version-2 of each member.',
      ];
    case 'leader-differs':
      return [
        'the leader has other data than the majority. The others log its digests, so their files can’t be proved intact',
        'To keep the disks as they are, copy the folders version-2 of each member before any repair. After the repair, repeat the backup.',
      ];
    case 'none-whole':
      return ['no member has given an intact copy', `To check the members and their disks: ${status} --deep`];
    case 'broken-off':
      return ['the copy has broken off', 'Discard what was written, and try again.'];
  }
}
