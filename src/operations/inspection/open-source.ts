// From the options of `tree` and `history` to snapshots and logs that can be read. It needs no quorum, and writes nothing.

import type * as z from 'zod';
import { ownNode } from '../../clients/zookeeper/access.js';
import { spell } from '../../engine/contract/next-command.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { capital } from '../../model/wording.js';
import { rankedDisks } from '../../planner/recovery/choose-disk.js';
import type { PastMoment, SourcePlace } from '../../planner/recovery/recovery.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { listedRestoreWindow } from '../../servers/backup/create/restore-window.js';
import { openLocalBackup } from '../../servers/backup/open/local-backup.js';
import { type ClusterClient, serverView, whyNoView } from '../../servers/host/cluster-spec.js';
import type { WantedSource } from '../../servers/recovery/recovery-request.js';
import { readOnce } from '../../servers/recovery/source/read-sources.js';
import { backupSubfolder } from '../../servers/storage/copies/backup-folder.js';
import { diskOwnerOf } from '../../servers/storage/disk-access.js';
import type { DiskFiles } from '../../servers/storage/disk/disk-files.js';
import { hostDisk } from '../../servers/storage/disk/host-disk.js';
import { clusterFile, readClusterInOutage } from '../cluster/cluster-file.js';
import { lineSchema, type OperationContext } from '../operate.js';
import { namesOf } from '../planning/full-names.js';
import { badInput, notAsExpected, refuseIfAborted } from '../problem.js';
import { recoveryFields, sourceOf } from '../recovery/recovery-fields.js';

const { fromDisk, fromBackup, fromFolder, fromFile } = recoveryFields;

export const sourceFields = {
  /** The cluster file. Default: `succession.yaml` in the current folder. `fromFolder` and `fromFile` need none. */
  cluster: lineSchema.optional(),
  fromDisk,
  fromBackup,
  fromFolder,
  fromFile,
};

type SourceFields = z.output<z.ZodObject<typeof sourceFields>> & {
  readonly before?: string | undefined;
  readonly beforeDelete?: string | undefined;
};

/** Files that are listed, and not yet judged. */
export interface ListedSource {
  readonly place: SourcePlace;
  readonly files: DiskFiles;
}

export interface OpenedSource {
  /** The best first: followers before the leader, or without a quorum the newest data. Read a later one only if the earlier ones fail. */
  readonly disks: readonly [ListedSource, ...ListedSource[]];
  /** The options as `restore` takes them, with the moment. */
  readonly wanted: WantedSource;
  /** Null: the files are on this machine. */
  readonly cluster: { readonly file: string; readonly live: LiveCluster } | null;
  /** The top of Succession's own znodes. */
  readonly ownNode: string;
  /** False: an archive is cut off, or differs from its manifest. */
  readonly isIntact: boolean;
  /** What the result must say about the source, a sentence each. */
  readonly warnings: readonly string[];
}

/** `now`: from then a time such as `5m` counts. Throws a `ProblemError`. */
export async function listSource(
  context: OperationContext,
  fields: SourceFields,
  now: number,
): Promise<OpenedSource> {
  const unnamed = sourceOf(fields, undefined, now);
  if ('path' in unnamed) return openLocal(context, unnamed);
  const file = clusterFile(context, fields.cluster);
  const live = await readClusterInOutage(context, file);
  const wanted = sourceOf(fields, namesOf(live), now);
  const hosts = { ...live.serversFor(wanted), signal: context.signal };
  const platform = live.platformFor([]);
  const named = 'host' in wanted ? wanted.host : null;
  const run = wanted.kind === 'backup' ? wanted.run : null;
  const addresses = named === null ? addressesIn(hosts.cluster.ensemble) : [named];
  const listed = await Promise.all(
    addresses.map(async (address) => {
      const [disk, service] = await Promise.all([
        listOnHost(hosts, address, run),
        named === null && run === null ? platform.observeService(address, context.signal) : null,
      ]);
      return typeof disk === 'string' ? `${address}: ${disk}` : { ...disk, mode: service?.mode ?? null };
    }),
  );
  const unread = listed.filter((one) => typeof one === 'string');
  const found = listed.filter((one) => typeof one !== 'string');
  const [best, ...others] = await ranked(context, found);
  refuseIfAborted(context.signal);
  if (best === undefined)
    throw notAsExpected(
      run === null ? 'No files of a member can be read.' : `No backup of run ${run} can be read.`,
      ...unread.map((line) => `  ${line}`),
      run === null
        ? `  To see why: ${spell({ kind: 'status' }, fields.cluster)}`
        : '  `succession backups` lists the backups.',
      '  If you have an archive or a copy of a version-2 folder, name it with --from-file FILE or --from-folder PATH.',
    );
  const isGuess = named === null && run === null && !found.some(serves);
  const warnings = isGuess
    ? [
        `No member that serves can be read. The disk of ${best.files.name} ranks first, but can differ from the others: --from-disk names another.`,
        ...unread.map((line) => `The files of a member were not read. ${line}.`),
      ]
    : [];
  return {
    disks: [best, ...others],
    wanted,
    cluster: { file, live },
    ownNode: ownNode(live.reach),
    isIntact: true,
    warnings,
  };
}

async function openLocal(
  { signal, say }: OperationContext,
  wanted: {
    readonly kind: 'folder' | 'file';
    readonly path: string;
    readonly before?: PastMoment | undefined;
  },
): Promise<OpenedSource> {
  const damages: string[] = [];
  const files = await openLocalBackup(wanted.path, signal, say, (clause) => void damages.push(clause));
  refuseIfAborted(signal);
  // The first damage causes the others.
  const warnings = damages
    .slice(0, 1)
    .map((clause) => `${wanted.path} ${clause}. Only what is left of it is read.`);
  if (files.kind === 'unknown')
    throw badInput(
      `${files.reason}.`,
      ...[...warnings, `${capital(files.remedy)}.`].map((line) => `  ${line}`),
    );
  const place = { kind: files.form, path: wanted.path };
  return {
    disks: [{ place, files }],
    wanted,
    cluster: null,
    ownNode: ownNode({}),
    isIntact: damages.length === 0,
    warnings,
  };
}

/** A text says why there are no files. */
async function listOnHost(
  hosts: ClusterClient,
  host: Address,
  run: string | null,
): Promise<ListedSource | string> {
  const view = serverView(hosts.cluster, host);
  if (view === undefined) return whyNoView(hosts.cluster);
  const files = await hostDisk(hosts, diskOwnerOf(view), run === null ? '.' : backupSubfolder(run));
  if (files.kind === 'unknown') return files.reason;
  if (files.listing.files.length === 0) return run === null ? 'it has no snapshot and no log' : 'it has none';
  return { place: run === null ? { kind: 'disk', host } : { kind: 'backup', run, host }, files };
}

type MemberSource = ListedSource & { readonly mode: ServiceObservation['mode'] };

const serves = ({ mode }: MemberSource): boolean =>
  mode === 'follower' || mode === 'leader' || mode === 'standalone';

/** Members that serve have one history, so their listings are enough. Other disks must be read to be compared. */
async function ranked(
  { say }: OperationContext,
  found: readonly MemberSource[],
): Promise<readonly ListedSource[]> {
  const start = ({ files }: MemberSource): number =>
    Number(listedRestoreWindow(files.listing)?.zxid ?? 2n ** 63n);
  const serving = found
    .filter(serves)
    .toSorted((a, b) => Number(a.mode === 'leader') - Number(b.mode === 'leader') || start(a) - start(b));
  if (serving.length > 0) return serving;
  if (found.length < 2) return found;
  const read = await Promise.all(found.map(({ files }) => readOnce(files, say)));
  const order = rankedDisks(read.flatMap((one) => (one.kind === 'read' ? [one.disk] : [])));
  const rank = ({ files }: MemberSource): number => order.findIndex(({ host }) => host === files.name) >>> 0;
  return found.toSorted((a, b) => rank(a) - rank(b));
}
