// Finds the data that the operator has asked for, or says which choice the operator must make.

import { type OfferedCommand, spell } from '../../../engine/contract/next-command.js';
import { idOf, quorumOf, type Address } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import { chooseDisk, type DiskChoice, rankedDisks } from '../../../planner/recovery/choose-disk.js';
import type { Damage, Disk } from '../../../planner/recovery/recovery.js';
import { recoverySourceWords, transactionWords } from '../../../planner/recovery/recovery-wording.js';
import type { BackupManifest } from '../../backup/create/manifest.js';
import { openLocalBackup } from '../../backup/open/local-backup.js';
import { strayRemedy } from '../../storage/disk/disk-content.js';
import { checkLocalBackup } from './check-local-backup.js';
import { type FoundSource, type SourceCandidate, findPointInTime } from './find-point-in-time.js';
import { notContained } from '../../storage/history/comparison-result.js';
import type { AnsweringHost } from '../preflight/host-state.js';
import { whyUnloadable } from '../preflight/later-version.js';
import { recoverCommandLine, type WantedSource, beforeZxid } from '../recovery-request.js';
import { type ReadingHosts, readOnHost, sourceFacts, readOnce } from './read-sources.js';
import {
  compareWithFirstRanked,
  findMissingTransactions,
  type MissingTransactions,
  formatHolder,
  isWithoutSign,
  missingTransactionsNote,
} from './missing-transactions.js';
import {
  sourceOptions,
  type SourceRefused,
  diskOptions,
  survivingDisks,
  type SourceSearch,
  backupOptions,
  sourceRefusal,
  sourceOption,
} from './source-choices.js';

/** The places that fit the request, the best first. The others count only if that one does not reach back to a moment. */
type Candidates = readonly [BestCandidate, ...SourceCandidate[]];

interface BestCandidate extends SourceCandidate {
  /** If Succession has chosen it among several: the comparison with the others. */
  readonly compared?: readonly MissingTransactions[];
}

/** The source, and what other disks have beyond it. */
export type CheckedSource = FoundSource & {
  readonly passedOver: readonly MissingTransactions[];
  readonly manifest: BackupManifest | null;
};

/** Read-only. */
export async function findSource(
  hosts: ReadingHosts,
  search: SourceSearch,
): Promise<CheckedSource | SourceRefused> {
  const candidates = await findCandidates(hosts, search);
  if ('kind' in candidates) return candidates;
  const { before } = search.request.source;
  const read =
    before === undefined
      ? latestData(search, candidates)
      : await findPointInTime(hosts, search, candidates, before);
  const found = read.kind === 'found' ? await checkLocalBackup(hosts, search, read) : read;
  if (found.kind !== 'found') return found;
  const { source } = found;
  if (source.integrity?.kind === 'damaged' && !search.request.overrides.includes('--allow-damaged-source'))
    return damagedSource(search, found, source.integrity.damage);
  const [{ manifest = null, compared }] = candidates;
  // No server loads the source of a restore, and no disk is replaced.
  if (search.request.subtree !== undefined) return { ...found, passedOver: [], manifest };
  const unloadable =
    'path' in source
      ? whyUnloadable(found.content, manifest?.zookeeper, hosts.cluster.zookeeper.version)
      : null;
  if (unloadable !== null)
    return sourceRefusal(
      search,
      `${recoverySourceWords(source)} ${unloadable}`,
      ['restore it to servers with the version that has written it'],
      [],
    );
  const passedOver = await findMissingTransactions(
    hosts,
    source,
    search.survivors,
    source.kind === 'best-disk' ? compared : undefined,
  );
  const rival = passedOver.find(({ kind }) => kind === 'other-history');
  if (source.kind !== 'best-disk' || rival === undefined) return { ...found, passedOver, manifest };
  const message = `the disk of ${source.host} ranks first, but ${formatHolder(rival)} has another history: ${rival.reason}. So you must choose the disk`;
  return sourceRefusal(
    search,
    message,
    [],
    [...olderDataOptions(search, passedOver), ...sourceOptions(search)],
  );
}

/** The commands for those of these transactions that are in a backup, or in the older logs of a disk. */
function olderDataOptions(
  search: SourceSearch,
  missing: readonly MissingTransactions[],
): readonly OfferedCommand[] {
  return missing.flatMap((passed) => {
    const part = { host: passed.host, before: beforeZxid(passed.before) };
    if (passed.backup !== null)
      return [
        sourceOption(
          search,
          { kind: 'backup', run: passed.backup, ...part },
          `use ${passed.before === null ? '' : 'the older logs of '}${formatHolder(passed)}`,
        ),
      ];
    return passed.before === null
      ? []
      : [sourceOption(search, { kind: 'disk', ...part }, `use the older logs of ${passed.host}`)];
  });
}

const askMount =
  'if that server has a dataLogDir, check that its disk is mounted, and repeat the command. A snapshot alone lacks all later writes, and can have parts of them';

/** Names what is missing, and everything that the operator could use instead. */
function damagedSource(
  search: SourceSearch,
  { source, content }: FoundSource,
  damage: Damage,
): SourceRefused {
  const { request } = search;
  const words = recoverySourceWords(source);
  const subject =
    source.kind === 'best-disk' ? `no disk is intact. The best is ${words}, but` : `${words} is not intact:`;
  const accept = {
    command: recoverCommandLine({ ...request, overrides: [...request.overrides, '--allow-damaged-source'] }),
    purpose:
      damage.kind === 'unproved' && damage.newest === null && content.laterStrays.length === 0
        ? `keep the data up to ${transactionWords(source.last)}, although writes can be missing`
        : `keep the data up to ${transactionWords(source.last)}, and give up all later transactions${damage.newest === null ? '' : `, up to ${damage.newest}`}`,
  };
  const isOwnDisk = source.kind === 'best-disk' || source.kind === 'disk';
  const backups = backupOptions(search, source.kind === 'backup' ? source.run : undefined);
  const next = [
    ...(content.laterStrays.length > 0 ? [strayRemedy] : []),
    ...(damage.kind === 'no-logs' ? ['path' in source ? bothFolders : askMount] : []),
    ...(backups.length === 0
      ? [`no host that answers has ${source.kind === 'backup' ? 'another' : 'a'} backup`]
      : []),
    ...('path' in source ? [] : [bringFolder]),
  ];
  const whole = diskOptions(search, ({ kind }) => kind === 'data');
  const disks = isOwnDisk
    ? survivingDisks(search)
    : [{ ...content.disk, host: words }, ...survivingDisks(search)];
  return sourceRefusal(
    search,
    `${subject} ${damage.reason}`,
    next,
    'path' in source ? [accept, ...whole, ...backups] : [...whole, ...backups, accept],
    disks,
  );
}

function latestData(
  search: SourceSearch,
  [{ place, content, compared = [] }]: Candidates,
): FoundSource | SourceRefused {
  const facts = sourceFacts(content);
  // The other answers about surviving disks become `passedOver`.
  const notes = compared
    .filter((answer) => answer.backup !== null || isWithoutSign(answer))
    .map(missingTransactionsNote);
  if (facts !== null) return { kind: 'found', source: { ...place, ...facts }, content, notes };
  const message = `${recoverySourceWords(place)} has no usable data`;
  return 'path' in place
    ? sourceRefusal(
        search,
        message,
        ['name a folder or an archive with the files snapshot.* and log.* of one server'],
        [],
        [content.disk],
      )
    : sourceRefusal(search, message, [], sourceOptions(search));
}

async function findCandidates(
  hosts: ReadingHosts,
  search: SourceSearch,
): Promise<Candidates | SourceRefused> {
  const { source } = search.request;
  switch (source.kind) {
    case 'best-disk':
      return servingDisks(search) ?? bestDisk(hosts, search);
    case 'disk':
      return namedDisk(search, source.host);
    case 'backup':
      return findBackup(hosts, search, source);
    case 'folder':
    case 'file':
      return findLocalBackup(hosts, search, source.path);
  }
}

/** For a moment in the history that one quorum serves, the disk of each member that serves it will do. */
function servingDisks({ request, survivors, leaders }: SourceSearch): Candidates | null {
  const leader = survivors.find(({ address }) => address === leaders[0]?.host);
  if (request.source.before === undefined || leader === undefined || leaders.length > 1) return null;
  return [
    diskCandidate(leader),
    ...survivors.filter(({ service }) => service.mode === 'follower').map(diskCandidate),
  ];
}

function diskCandidate({ address, content }: AnsweringHost): SourceCandidate {
  return { place: { kind: 'disk', host: address }, content };
}

async function bestDisk(hosts: ReadingHosts, search: SourceSearch): Promise<Candidates | SourceRefused> {
  const { survivors, leaders } = search;
  if (leaders.length > 0) {
    const message = `a quorum serves (${formatList(leaders.map(({ host }) => host))} leads), so the recovery needs a named source for the data`;
    const next = [
      'to replace or rebuild members without an outage, use `succession apply` instead: see `succession status`',
    ];
    return sourceRefusal(search, message, next, sourceOptions(search));
  }
  const half = survivors.find(({ place }) => place.replacedBy !== '');
  if (half !== undefined) {
    const run = half.place.replacedBy;
    const message = `the recovery ${run} has ended while it replaced the data on ${half.address}, so the best disk can be gone`;
    const kept = sourceOption(
      search,
      { kind: 'backup', run, host: null },
      'use the best disk from before that recovery',
    );
    return sourceRefusal(
      search,
      message,
      [`if you can, continue that recovery: ${spell({ kind: 'resume', run })}`],
      [kept, ...sourceOptions(search)],
    );
  }
  const unmounted = withoutLogs(search);
  if (unmounted !== undefined) {
    const message = `${unmounted.address} can have the newest data, but ${unmounted.content.damage?.reason}. Is its disk mounted?`;
    return sourceRefusal(search, message, [askMount], sourceOptions(search));
  }
  const read = survivors.map(({ content }) => content);
  const compared = await compareWithFirstRanked(hosts, read);
  const choice = chooseDisk(read, compared);
  if (choice.kind === 'in-doubt')
    return sourceRefusal(
      search,
      formatDiskDoubt(choice),
      [],
      [...olderDataOptions(search, compared), ...sourceOptions(search)],
    );
  const best = survivors.find(({ address }) => choice.kind === 'chosen' && address === choice.disk.host);
  if (best === undefined)
    return sourceRefusal(
      search,
      'no host that answers has usable data',
      [bringFolder],
      backupOptions(search),
    );
  const { address: host, content } = best;
  return [
    {
      place: { kind: search.request.source.before === undefined ? 'best-disk' : 'disk', host },
      content,
      compared,
    },
  ];
}

/** A survivor without logs, unless a quorum of intact disks has every acknowledged write anyway. */
function withoutLogs({ members, survivors }: SourceSearch): AnsweringHost | undefined {
  const whole = survivors.filter(
    ({ address, content }) => content.disk.kind === 'data' && idOf(members, address) !== undefined,
  );
  if (whole.length >= quorumOf(members.length)) return undefined;
  return survivors.find(({ content }) => content.damage?.kind === 'no-logs');
}

/** Why Succession does not choose between two disks. */
export function formatDiskDoubt({
  best,
  rival,
  sign,
  evidence,
}: Extract<DiskChoice, { readonly kind: 'in-doubt' }>): string {
  const has = {
    'later-transaction': 'has a later transaction',
    'other-history': 'has another history',
    'suspected-history': 'can have another history',
    'more-data': 'has far more data',
  }[sign];
  const doubt = rival === best ? 'its older logs have another history' : `${rival.host} ${has}`;
  return `the disk of ${best.host} ranks first, but ${doubt}${evidence === undefined ? '' : `: ${evidence}`}. Empty members that have elected each other can have the highest epoch and the latest writes, but not your data. So you must choose the disk`;
}

const bothFolders =
  'bring the files log.* too: a server with a dataLogDir has them in a second version-2 folder. A snapshot alone lacks all later writes, and can have parts of them';

const bringFolder =
  'if you have an archive or a copy of a version-2 folder, bring it to this machine, and add --from-file FILE or --from-folder PATH';

function namedDisk(search: SourceSearch, host: Address): Candidates | SourceRefused {
  const named = search.survivors.find(({ address }) => address === host);
  if (named !== undefined) return [diskCandidate(named)];
  const message = `--from-disk names ${host}, which is no surviving server of this ensemble`;
  return sourceRefusal(search, message, [], sourceOptions(search));
}

async function findBackup(
  hosts: ReadingHosts,
  search: SourceSearch,
  { run, host, before }: Extract<WantedSource, { readonly kind: 'backup' }>,
): Promise<Candidates | SourceRefused> {
  const holders = [...search.survivors, ...search.others].filter(
    ({ address, content }) =>
      content.at.backups.some(({ name }) => name === run) && (host ?? address) === address,
  );
  if (holders.length === 0) {
    const message =
      host === null
        ? `no host that answers has a backup of run ${run}`
        : `${host} has no backup of run ${run}, or does not answer`;
    return sourceRefusal(search, message, [bringFolder], backupOptions(search));
  }
  const readings = await Promise.all(
    holders.map(async ({ address }) => ({ address, reading: await readOnHost(hosts, address, run) })),
  );
  const disks = readings.map(({ address, reading }): Disk =>
    reading.kind === 'read' ? reading.disk : { kind: 'unusable', host: address, reason: reading.reason },
  );
  const read = readings.flatMap(({ reading }) => (reading.kind === 'read' ? [reading] : []));
  const compared = (await compareWithFirstRanked(hosts, read)).map((answer) => ({ ...answer, backup: run }));
  const choice = chooseDisk(read, compared);
  const candidate = (content: SourceCandidate['content']): SourceCandidate => ({
    place: { kind: 'backup', run, host: content.disk.host },
    content,
  });
  // A disk whose newest files are unusable can still have an earlier moment.
  const best = read.find(({ disk }) =>
    choice.kind === 'chosen' ? disk === choice.disk : host !== null && before !== undefined,
  );
  if (best !== undefined) {
    const peers = read.filter((other) => other !== best && other.highestEpoch === best.highestEpoch);
    const unread = readings.flatMap(({ address, reading }) =>
      reading.kind === 'read'
        ? []
        : [
            {
              ...notContained('unread', `its files can't be read: ${reading.reason}`),
              host: address,
              backup: run,
            },
          ],
    );
    return [{ ...candidate(best), compared: [...compared, ...unread] }, ...peers.map(candidate)];
  }
  if (choice.kind !== 'in-doubt')
    return sourceRefusal(
      search,
      `no backup of run ${run} has usable data`,
      [bringFolder],
      backupOptions(search, run),
      disks,
    );
  const options = rankedDisks(disks).map((disk) =>
    sourceOption(search, { kind: 'backup', run, host: disk.host }, `use the backup on ${disk.host}`),
  );
  const older = olderDataOptions(
    search,
    compared.filter((answer) => answer.before !== null),
  );
  return sourceRefusal(
    search,
    `in the backups of run ${run}, ${formatDiskDoubt(choice)}`,
    [],
    [...older, ...options],
    disks,
  );
}

async function findLocalBackup(
  { signal, say }: ReadingHosts,
  search: SourceSearch,
  path: string,
): Promise<Candidates | SourceRefused> {
  const disk = await openLocalBackup(path, signal, say);
  if (disk.kind === 'unknown') return sourceRefusal(search, disk.reason, [disk.remedy], []);
  const content = await readOnce(disk, say);
  if (content.kind === 'unknown')
    return sourceRefusal(search, `${path} can't be read: ${content.reason}`, [], []);
  return [{ place: { kind: disk.form, path }, content, manifest: disk.manifest }];
}
