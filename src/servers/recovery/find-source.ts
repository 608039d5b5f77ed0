// Finds the data that the operator has asked for, or says which choice the operator must make.

import type { Failure } from '../../engine/contract/failure.js';
import { type OfferedCommand, spell } from '../../engine/contract/next-command.js';
import { type Ensemble, idOf, quorumOf } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import {
  chooseDisk,
  type DiskChoice,
  rankedDisks,
  isKeptDiskName,
} from '../../planner/recovery/choose-disk.js';
import type { Damage, Disk, Recovery, RecoverySource } from '../../planner/recovery/recovery.js';
import { diskLine, recoverySourceWords, transactionWords } from '../../planner/recovery/recovery-wording.js';
import { type DiskContent, strayRemedy } from '../disk/disk-content.js';
import type { AnsweringHost } from './host-state.js';
import {
  recoverCommandLine,
  type RecoveryRequest,
  type WantedSource,
  withSource,
} from './recovery-request.js';
import { readFolder, type ReadingHosts, readOnHost, sourceFacts } from './read-sources.js';
import { findPassedOver, type PassedOver, holderWords } from './passed-over.js';

type FoundSource =
  | { readonly kind: 'found'; readonly source: RecoverySource; readonly content: DiskContent }
  | { readonly kind: 'refused'; readonly failure: Failure };

type Refused = Extract<FoundSource, { readonly kind: 'refused' }>;

/** The source, and what other disks have beyond it. */
export type CheckedSource = Exclude<FoundSource, Refused> & { readonly passedOver: readonly PassedOver[] };

/** What the choice of a source depends on. `others`: the hosts that answer and are no survivors. They can have backups. */
export interface SourceSearch {
  readonly request: RecoveryRequest;
  readonly members: Ensemble;
  readonly survivors: readonly AnsweringHost[];
  readonly others: readonly AnsweringHost[];
  readonly leaders: Recovery['leaders'];
}

/** Read-only. */
export async function findSource(
  hosts: ReadingHosts,
  search: SourceSearch,
): Promise<CheckedSource | Refused> {
  const found = await findWanted(hosts, search);
  if (found.kind !== 'found') return found;
  const { source } = found;
  if (source.integrity?.kind === 'damaged' && !search.request.overrides.includes('--allow-damaged-source'))
    return damagedSource(search, found, source.integrity.damage);
  const passedOver = await findPassedOver(hosts, source, search.survivors);
  const rival = passedOver.find(({ kind }) => kind === 'other-history');
  if (source.kind !== 'best-disk' || rival === undefined) return { ...found, passedOver };
  const message = `the disk of ${source.host} ranks first, but ${holderWords(rival)} has another history: ${rival.reason}. So you must choose the disk`;
  const older = passedOver.flatMap((passed) => {
    const part = { host: passed.host, before: passed.before ?? undefined };
    if (passed.backup !== null)
      return [option(search, { kind: 'backup', run: passed.backup, ...part }, `use ${holderWords(passed)}`)];
    return passed.before === null
      ? []
      : [option(search, { kind: 'disk', ...part }, `use the older logs of ${passed.host}`)];
  });
  return refusal(search, message, [], [...older, ...sourceOptions(search)]);
}

const askMount =
  'if that server has a dataLogDir, check that its disk is mounted, and repeat the command. A snapshot alone lacks all later writes, and can have parts of them';

/** Names what is missing, and everything that the operator could use instead. */
function damagedSource(
  search: SourceSearch,
  { source, content }: Extract<FoundSource, { readonly kind: 'found' }>,
  damage: Damage,
): Refused {
  const { request } = search;
  const words = recoverySourceWords(source);
  const subject =
    source.kind === 'best-disk' ? `no disk is whole. The best is ${words}, but` : `${words} is not whole:`;
  const accept = {
    command: recoverCommandLine({ ...request, overrides: [...request.overrides, '--allow-damaged-source'] }),
    purpose: `keep the data up to ${transactionWords(source.last)}, and give up all later transactions${damage.newest === null ? '' : `, up to ${damage.newest}`}`,
  };
  const isOwnDisk = source.kind === 'best-disk' || source.kind === 'disk';
  const backups = backupOptions(search, source.kind === 'backup' ? source.run : undefined);
  const next = [
    ...(content.laterStrays.length > 0 ? [strayRemedy] : []),
    ...(damage.kind === 'no-logs' ? [source.kind === 'folder' ? bothFolders : askMount] : []),
    ...(backups.length === 0
      ? [`no host that answers has ${source.kind === 'backup' ? 'another' : 'a'} backup`]
      : []),
    ...(source.kind === 'folder' ? [] : [bringFolder]),
  ];
  const whole = diskOptions(search, ({ kind }) => kind === 'data');
  const disks = isOwnDisk ? disksOf(search) : [{ ...content.disk, host: words }, ...disksOf(search)];
  return refusal(search, `${subject} ${damage.reason}`, next, [...whole, ...backups, accept], disks);
}

async function findWanted(hosts: ReadingHosts, search: SourceSearch): Promise<FoundSource> {
  const { source } = search.request;
  switch (source.kind) {
    case 'best-disk':
      return bestDisk(search);
    case 'disk':
      return namedDisk(hosts, search, source);
    case 'backup':
      return findBackup(hosts, search, source);
    case 'folder':
      return findFolder(hosts, search, source.path);
  }
}

function bestDisk(search: SourceSearch): FoundSource {
  const { survivors, leaders } = search;
  if (leaders.length > 0) {
    const message = `a quorum serves (${formatList(leaders.map(({ host }) => host))} leads), so the recovery needs a named source for the data`;
    const next = [
      'to replace or rebuild members without an outage, use `succession apply` instead: see `succession status`',
    ];
    return refusal(search, message, next, sourceOptions(search));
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
      [`if you can, continue that recovery: ${spell({ kind: 'resume', run })}`],
      [kept, ...sourceOptions(search)],
    );
  }
  const unmounted = withoutLogs(search);
  if (unmounted !== undefined) {
    const message = `${unmounted.address} can have the newest data, but ${unmounted.content.damage?.reason}. Is its disk mounted?`;
    return refusal(search, message, [askMount], sourceOptions(search));
  }
  const choice = chooseDisk(survivors.map(({ content }) => content));
  if (choice.kind === 'in-doubt') return refusal(search, doubtWords(choice), [], sourceOptions(search));
  const best = survivors.find(({ address }) => choice.kind === 'chosen' && address === choice.disk.host);
  const facts = best && sourceFacts(best.content);
  if (!facts)
    return refusal(search, 'no host that answers has usable data', [bringFolder], backupOptions(search));
  return {
    kind: 'found',
    source: { kind: 'best-disk', host: best.address, ...facts },
    content: best.content,
  };
}

/** A survivor without logs, unless a quorum of whole disks has every acknowledged write anyway. */
function withoutLogs({ members, survivors }: SourceSearch): AnsweringHost | undefined {
  const whole = survivors.filter(
    ({ address, content }) => content.disk.kind === 'data' && idOf(members, address) !== undefined,
  );
  if (whole.length >= quorumOf(members.length)) return undefined;
  return survivors.find(({ content }) => content.damage?.kind === 'no-logs');
}

/** Why Succession does not choose between two disks. */
export function doubtWords({
  best,
  rival,
  sign,
}: Extract<DiskChoice, { readonly kind: 'in-doubt' }>): string {
  const has = {
    'later-transaction': 'a later transaction',
    'other-history': 'another history',
    'more-data': 'far more data',
  }[sign];
  return `the disk of ${best.host} ranks first, but ${rival.host} has ${has}. Empty members that have elected each other can have the highest epoch and the latest writes, but not your data. So you must choose the disk`;
}

const bothFolders =
  'if the server had a dataLogDir, copy the files of both version-2 folders into one. A snapshot alone lacks all later writes, and can have parts of them';

const bringFolder =
  'if you have a copy of a version-2 folder, bring it to this machine and add --from-folder PATH';

async function namedDisk(
  hosts: ReadingHosts,
  search: SourceSearch,
  { host, before }: Extract<WantedSource, { readonly kind: 'disk' }>,
): Promise<FoundSource> {
  const whole = search.survivors.find(({ address }) => address === host)?.content;
  const content = whole && before !== undefined ? await readOnHost(hosts, host, null, before) : whole;
  if (content?.kind === 'unknown')
    return refusal(search, `the disk of ${host} can't be read: ${content.reason}`, [], sourceOptions(search));
  const facts = content && sourceFacts(content);
  if (!facts) {
    const message = `--from-disk names ${host}, which ${content === undefined ? 'is no surviving server of this ensemble' : `has no usable data${before === undefined ? '' : ` before ${before}`}`}`;
    return refusal(search, message, [], sourceOptions(search));
  }
  return {
    kind: 'found',
    source: { kind: 'disk', host, ...facts, ...(before !== undefined && { before }) },
    content,
  };
}

async function findBackup(
  hosts: ReadingHosts,
  search: SourceSearch,
  { run, host, before }: Extract<WantedSource, { readonly kind: 'backup' }>,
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
    holders.map(async ({ address }) => ({ address, reading: await readOnHost(hosts, address, run, before) })),
  );
  const disks = readings.map(({ address, reading }): Disk =>
    reading.kind === 'read' ? reading.disk : { kind: 'unusable', host: address, reason: reading.reason },
  );
  const read = readings.flatMap(({ reading }) => (reading.kind === 'read' ? [reading] : []));
  const choice = chooseDisk(read);
  const content = read.find(({ disk }) => choice.kind === 'chosen' && disk === choice.disk);
  const facts = content && sourceFacts(content);
  if (facts)
    return {
      kind: 'found',
      source: {
        kind: 'backup',
        run,
        host: content.disk.host,
        ...facts,
        ...(before !== undefined && { before }),
      },
      content,
    };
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

async function findFolder(hosts: ReadingHosts, search: SourceSearch, path: string): Promise<FoundSource> {
  const content = await readFolder(hosts, path);
  const next = [
    'name a folder with the files snapshot.* and log.* of one server. If it had a dataLogDir, copy the files of both version-2 folders into one',
  ];
  if (content.kind === 'unknown')
    return refusal(search, `the folder ${path} can't be read: ${content.reason}`, next, []);
  const facts = sourceFacts(content);
  if (facts === null)
    return refusal(search, `the folder ${path} has no usable data`, next, [], [content.disk]);
  return { kind: 'found', source: { kind: 'folder', path, ...facts }, content };
}

function option({ request }: SourceSearch, source: WantedSource, purpose: string): OfferedCommand {
  return { command: recoverCommandLine(withSource(request, source)), purpose };
}

function disksOf({ survivors }: SourceSearch): readonly Disk[] {
  return survivors.map(({ content }) => content.disk);
}

function diskOptions(search: SourceSearch, isOffered: (disk: Disk) => boolean): readonly OfferedCommand[] {
  return rankedDisks(disksOf(search).filter(isOffered)).map(({ host }) =>
    option(search, { kind: 'disk', host }, `give all servers the data of ${host}`),
  );
}

function sourceOptions(search: SourceSearch): readonly OfferedCommand[] {
  return [...diskOptions(search, () => true), ...backupOptions(search)];
}

/** So many backups fit on a screen beside the disks. */
const shownBackups = 3;

/** The newest backups. The name of a run begins with its time. */
function backupOptions(search: SourceSearch, except?: string): readonly OfferedCommand[] {
  const runs = new Set([...search.survivors, ...search.others].flatMap(({ place }) => place.backup));
  const ofRuns = [...runs]
    .filter((run) => run !== except && !isKeptDiskName(run))
    .toSorted()
    .toReversed()
    .slice(0, shownBackups)
    .map((run) =>
      option(search, { kind: 'backup', run, host: null }, `go back to the data from before run ${run}`),
    );
  const kept = [...runs].filter((run) => run !== except && isKeptDiskName(run)).slice(0, shownBackups);
  return [
    ...ofRuns,
    ...kept.map((run) => option(search, { kind: 'backup', run, host: null }, `use the kept ${run}`)),
  ];
}

function refusal(
  search: SourceSearch,
  message: string,
  next: readonly string[],
  commands: readonly OfferedCommand[],
  disks: readonly Disk[] = disksOf(search),
): Refused {
  const expected = 'one set of data that all servers can get';
  const seen = disks.length === 0 ? ['no host with a server of this ensemble answers'] : disks.map(diskLine);
  return {
    kind: 'refused',
    failure: { code: 'compare-disks', responsible: 'operator', message, seen, expected, next, commands },
  };
}
