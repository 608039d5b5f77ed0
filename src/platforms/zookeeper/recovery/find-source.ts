// Finds the data that the operator has asked for, or says which choice the operator must make.

import type { OfferedCommand } from '../../../engine/contract/lost-member.js';
import type { Failure } from '../../../engine/contract/failure.js';
import { formatList } from '../../../model/wording.js';
import { chooseDisk, type DiskChoice, rankedDisks } from '../../../planner/recovery/choose-disk.js';
import type { Disk, Recovery, RecoverySource } from '../../../planner/recovery/recovery.js';
import { diskLine } from '../../../planner/recovery/recovery-wording.js';
import type { DiskContent } from '../../health/disk/disk-content.js';
import { readDisk } from '../../health/disk/read-disk.js';
import { recoverCommandLine, type RecoveryRequest, type WantedSource } from '../../recovery-request.js';
import { backupsFolder } from '../backup/backup-task.js';
import type { ClusterHosts } from '../cluster-file.js';
import { readFolder } from './local-folder.js';
import { type AnsweringHost, diskOwnerOf } from './read-hosts.js';

export type FoundSource =
  | { readonly kind: 'found'; readonly source: RecoverySource; readonly content: DiskContent }
  | { readonly kind: 'refused'; readonly failure: Failure };

/** What the choice of a source depends on. `others`: the hosts that answer and are no survivors. They can have backups. */
export interface SourceSearch {
  readonly request: RecoveryRequest;
  readonly survivors: readonly AnsweringHost[];
  readonly others: readonly AnsweringHost[];
  readonly leaders: Recovery['leaders'];
}

/** The folder of a run's backup, below `dataDir` and `dataLogDir`. */
export function backupSubfolder(run: string): string {
  return `${backupsFolder}/${run}`;
}

/** Read-only. */
export async function findSource(hosts: ClusterHosts, search: SourceSearch): Promise<FoundSource> {
  const { source } = search.request;
  switch (source.kind) {
    case 'best-disk':
      return bestDisk(search);
    case 'disk':
      return namedDisk(search, source.host);
    case 'backup':
      return findBackup(hosts, search, source);
    case 'folder':
      return findFolder(search, source.path);
  }
}

function bestDisk(search: SourceSearch): FoundSource {
  const { survivors, leaders } = search;
  if (leaders.length > 0) {
    const message = `a quorum serves (${formatList(leaders.map(({ host }) => host))} leads), so the recovery needs a named source for the data`;
    const next = [
      'to replace or rebuild members without an outage, use `succession apply` instead: see `succession status`',
    ];
    return refusal(search, message, next, diskOptions(search));
  }
  const half = survivors.find(({ place }) => place.replacedBy !== '');
  if (half !== undefined) {
    const run = half.place.replacedBy;
    const message = `the recovery ${run} has ended while it replaced the data on ${half.address}, so the best disk can be gone`;
    const kept = option(
      search,
      { kind: 'backup', run, host: null },
      'use the best disk from before that recovery',
    );
    return refusal(
      search,
      message,
      [`if you can, continue that recovery: succession resume ${run}`],
      [kept, ...diskOptions(search)],
    );
  }
  const choice = chooseDisk(disksOf(search));
  if (choice.kind === 'in-doubt') return refusal(search, doubtWords(choice), [], diskOptions(search));
  const content = survivors.find(
    ({ address }) => choice.kind === 'chosen' && address === choice.disk.host,
  )?.content;
  if (choice.kind === 'no-data' || content === undefined)
    return refusal(search, 'no host that answers has usable data', [bringFolder], backupOptions(search));
  const { host, last, bytes } = choice.disk;
  return { kind: 'found', source: { kind: 'best-disk', host, last, bytes }, content };
}

/** Why Succession does not choose between two disks. */
export function doubtWords({
  best,
  rival,
  sign,
}: Extract<DiskChoice, { readonly kind: 'in-doubt' }>): string {
  const has = sign === 'later-transaction' ? 'a later transaction' : 'far more data';
  return `${best.host} has the highest epoch, but ${rival.host} has ${has}. That happens when empty members have elected each other, so you must choose the disk`;
}

const bringFolder =
  'if you have a copy of a version-2 folder, bring it to this machine and add --from-folder PATH';

function namedDisk(search: SourceSearch, host: string): FoundSource {
  const content = search.survivors.find(({ address }) => address === host)?.content;
  if (content?.disk.kind !== 'data') {
    const message = `--from-disk names ${host}, which ${content === undefined ? 'is no surviving server of this ensemble' : 'has no usable data'}`;
    return refusal(search, message, [], diskOptions(search));
  }
  const { last, bytes } = content.disk;
  return { kind: 'found', source: { kind: 'disk', host, last, bytes }, content };
}

async function findBackup(
  hosts: ClusterHosts,
  search: SourceSearch,
  { run, host }: Extract<WantedSource, { readonly kind: 'backup' }>,
): Promise<FoundSource> {
  const holders = [...search.survivors, ...search.others].filter(
    ({ address, place }) => place.backup.includes(run) && (host ?? address) === address,
  );
  if (holders.length === 0) {
    const message =
      host === null
        ? `no host that answers has a backup of run ${run}`
        : `${host} has no backup of run ${run}, or does not answer`;
    return refusal(search, message, [bringFolder], backupOptions(search));
  }
  const readings = await Promise.all(
    holders.map(async ({ address, view }) => ({
      address,
      reading: await readDisk(hosts, diskOwnerOf(view), backupSubfolder(run)),
    })),
  );
  const disks = readings.map(({ address, reading }): Disk =>
    reading.kind === 'read' ? reading.disk : { kind: 'unusable', host: address, reason: reading.reason },
  );
  const choice = chooseDisk(disks);
  const chosen = readings.find(
    ({ address }) => choice.kind === 'chosen' && address === choice.disk.host,
  )?.reading;
  if (choice.kind === 'chosen' && chosen?.kind === 'read') {
    const { last, bytes } = choice.disk;
    return {
      kind: 'found',
      source: { kind: 'backup', run, host: choice.disk.host, last, bytes },
      content: chosen,
    };
  }
  if (choice.kind !== 'in-doubt')
    return refusal(
      search,
      `no backup of run ${run} has usable data`,
      [bringFolder],
      backupOptions(search, run),
      disks,
    );
  const options = rankedDisks(disks).map((disk) =>
    option(search, { kind: 'backup', run, host: disk.host }, `use the backup on ${disk.host}`),
  );
  return refusal(search, `in the backups of run ${run}, ${doubtWords(choice)}`, [], options, disks);
}

async function findFolder(search: SourceSearch, path: string): Promise<FoundSource> {
  const content = await readFolder(path);
  const next = [
    'name a folder with the files snapshot.* and log.* of one server. If it had a dataLogDir, copy the files of both version-2 folders into one',
  ];
  if (content.kind === 'unknown')
    return refusal(search, `the folder ${path} can't be read: ${content.reason}`, next, []);
  if (content.disk.kind !== 'data')
    return refusal(search, `the folder ${path} has no usable data`, next, [], [content.disk]);
  const { last, bytes } = content.disk;
  return { kind: 'found', source: { kind: 'folder', path, last, bytes }, content };
}

function option({ request }: SourceSearch, source: WantedSource, purpose: string): OfferedCommand {
  return { command: recoverCommandLine({ ...request, source }), purpose };
}

function disksOf({ survivors }: SourceSearch): readonly Disk[] {
  return survivors.map(({ content }) => content.disk);
}

function diskOptions(search: SourceSearch): readonly OfferedCommand[] {
  const disks = rankedDisks(disksOf(search)).map(({ host }) =>
    option(search, { kind: 'disk', host }, `give all servers the data of ${host}`),
  );
  return [...disks, ...backupOptions(search)];
}

/** So many backups fit on a screen beside the disks. */
const shownBackups = 3;

/** The newest backups. The name of a run begins with its time. */
function backupOptions(search: SourceSearch, except?: string): readonly OfferedCommand[] {
  const runs = new Set([...search.survivors, ...search.others].flatMap(({ place }) => place.backup));
  return [...runs]
    .filter((run) => run !== except)
    .toSorted()
    .toReversed()
    .slice(0, shownBackups)
    .map((run) =>
      option(search, { kind: 'backup', run, host: null }, `go back to the data from before run ${run}`),
    );
}

function refusal(
  search: SourceSearch,
  message: string,
  next: readonly string[],
  commands: readonly OfferedCommand[],
  disks: readonly Disk[] = disksOf(search),
): FoundSource {
  const expected = 'one set of data that all servers can get';
  const seen = disks.length === 0 ? ['no host with a server of this ensemble answers'] : disks.map(diskLine);
  return {
    kind: 'refused',
    failure: { code: 'compare-disks', responsible: 'operator', message, seen, expected, next, commands },
  };
}
