// The work of a backup: it tries the members that agree with the majority in turn, until one has given a whole archive.

import type { MemberFinding } from '../../../engine/contract/member-checks.js';
import type { Address } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { pause } from '../../../remote/pause.js';
import { type DiskFiles, DiskUnknownError } from '../../storage/disk/disk-files.js';
import { hostDisk } from '../../storage/disk/host-disk.js';
import { unknownBecause } from '../../storage/disk/read-disk.js';
import { dataQueriesOf } from '../../checks/data/data-queries.js';
import { servingLeader } from '../../storage/history/ensemble-history.js';
import type { DiskAccess } from '../../storage/disk-access.js';
import { type Agreement, agreeingMembers } from './agreeing-members.js';
import type { ComparedBy } from '../../checks/data/same-data.js';
import { chooseParts, type ChosenParts, type RunningMember } from './choose-file-parts.js';
import { committedZxid } from './committed-zxid.js';
import { type BackupCandidate, listedRestoreWindow, rankedMembers } from './restore-window.js';
import type { BackupManifest } from './manifest.js';
import type { WriteBytes } from './tar-writer.js';
import { writeArchive, type WrittenArchive } from './write-archive.js';

export interface ArchiveOutput {
  readonly write: WriteBytes;
  /** Takes back all that was written. False: that is not possible, as in a pipe. */
  readonly rewind: () => Promise<boolean>;
}

export interface BackupJob {
  readonly access: DiskAccess;
  /** `zookeeper` is for a member that does not tell its version. */
  readonly about: Omit<BackupManifest, 'member' | 'last' | 'znodes' | 'files'>;
  readonly output: ArchiveOutput;
  readonly say: (text: string) => void;
  readonly warn: (text: string) => void;
}

export interface NoBackup {
  /**
   * `broken-off`: the output has a part of an archive. `no-majority`: the members differ, and nothing shows which are right.
   * `leader-differs`: followers log the digests of their leader, so with a wrong leader their files look damaged too.
   */
  readonly kind:
    'none-serves' | 'two-ensembles' | 'no-majority' | 'leader-differs' | 'none-whole' | 'broken-off';
  /** A line for each member. */
  readonly seen: readonly string[];
  /** The members that were not tried, because their data differ from those of the majority. */
  readonly differing: readonly MemberFinding[];
}

export interface TakenBackup extends WrittenArchive {
  readonly kind: 'written';
  readonly agreement: Agreement;
  /** A member that logs no digests counts no wrong ones either. */
  readonly compared: ComparedBy;
  /** The leader when the members were compared. */
  readonly leader: Address | null;
}

type BackupEnd = TakenBackup | NoBackup;

/** Throws only as the output does. */
export function takeBackup(job: BackupJob): Promise<BackupEnd> {
  return withRetries(job, async () => {
    const members = await findServingMembers(job);
    if (members.kind !== 'serving') return members;
    const compared = await compareMembers(job, members);
    if (compared.kind !== 'compared') return compared;
    return tryEachMember(job, compared, {
      scan: (member) => chooseFiles(job, member),
      save: (member, parts) => saveArchive(job, compared, member, parts),
    });
  });
}

/** Further rounds outlast a usual election. */
const pausesMs = [2000, 5000];

async function withRetries(
  { access: { signal }, say }: BackupJob,
  round: () => Promise<BackupEnd>,
): Promise<BackupEnd> {
  let end = await round();
  for (const pauseMs of pausesMs) {
    if (end.kind === 'written' || end.kind === 'broken-off' || signal.aborted) break;
    say(`No member has given a backup. Trying again in ${pauseMs / 1000} s.`);
    await pause(pauseMs, signal);
    end = await round();
  }
  return end;
}

/** What was last seen of each member. */
type Evidence = ReadonlyMap<Address, string>;

function noBackup(
  kind: NoBackup['kind'],
  evidence: Evidence,
  differing: NoBackup['differing'] = [],
): NoBackup {
  return { kind, differing, seen: [...evidence].map(([address, seen]) => `${address}: ${seen}`) };
}

interface ServingMembers {
  readonly kind: 'serving';
  /** The followers, and then the leader. */
  readonly serving: readonly ServiceObservation[];
  readonly leader: Address | null;
  readonly evidence: Evidence;
}

async function findServingMembers({ access, about }: BackupJob): Promise<ServingMembers | NoBackup> {
  const services = await Promise.all(about.members.map(({ address }) => access.observeService(address)));
  const evidence = new Map(services.map((service) => [service.address, service.evidence]));
  if (await hasTwoQuorums(access, services)) return noBackup('two-ensembles', evidence);
  const leader = servingLeader(services);
  const serving = [...services.filter(({ mode }) => mode === 'follower'), ...(leader ? [leader] : [])];
  if (serving.length === 0) return noBackup('none-serves', evidence);
  return { kind: 'serving', serving, leader: leader?.address ?? null, evidence };
}

interface ComparedMembers extends Pick<ServingMembers, 'leader' | 'evidence'> {
  readonly kind: 'compared';
  readonly agreement: Agreement;
  /** The members whose data a backup may take. */
  readonly candidates: readonly Candidate[];
}

/** Compares their data, and lists their disks to see how far back each one reaches. */
async function compareMembers(
  { access, about }: BackupJob,
  { serving, leader, evidence: observed }: ServingMembers,
): Promise<ComparedMembers | NoBackup> {
  const [agreement, listings] = await Promise.all([
    agreeingMembers(dataQueriesOf(access), serving, about.members.length),
    Promise.all(serving.map(({ address }) => listDisk(access, address).catch(unknownBecause))),
  ]);
  const { differing, trusted, doubted } = agreement;
  const evidence = new Map(observed);
  for (const { host, seen } of differing) if (host !== null) evidence.set(host, seen);
  if (trusted.length === 0) return noBackup('no-majority', evidence);
  const candidates = serving.flatMap(({ address, version }, index): readonly Candidate[] => {
    const disk = listings[index];
    const reach = disk !== undefined && 'listing' in disk ? listedRestoreWindow(disk.listing) : null;
    const standing = { isLeader: address === leader, isDoubted: doubted.includes(address) };
    return trusted.includes(address) ? [{ address, version, ...standing, reach, wasScanned: false }] : [];
  });
  return { kind: 'compared', agreement, candidates, leader, evidence };
}

/** Both throw {@link DiskUnknownError} if this member can't give a whole archive. */
interface MemberSteps {
  readonly scan: (member: Candidate) => Promise<ChosenParts>;
  readonly save: (member: Candidate, parts: ChosenParts) => Promise<TakenBackup>;
}

/** The best member first. A failure leads to the next one, if the output can be rewound. */
async function tryEachMember(
  { access, output, say, warn }: BackupJob,
  { candidates, leader, agreement: { differing, byDigests }, evidence: compared }: ComparedMembers,
  { scan, save }: MemberSteps,
): Promise<BackupEnd> {
  const evidence = new Map(compared);
  let waiting = candidates;
  while (!access.signal.aborted) {
    const [best, ...others] = rankedMembers(waiting);
    if (best === undefined) break;
    const { address } = best;
    waiting = others;
    try {
      const parts = await scan(best);
      const scanned = { ...best, reach: parts.reach, wasScanned: true };
      if (!best.wasScanned && parts.hasGap && rankedMembers([scanned, ...others])[0] !== scanned) {
        say(`The logs of ${address} have a gap, so another member can reach further back.`);
        waiting = [scanned, ...others];
        continue;
      }
      return await save(best, parts);
    } catch (error) {
      const { reason } = unknownBecause(error);
      if (access.signal.aborted || !(await output.rewind()))
        return { kind: 'broken-off', seen: [`${address}: ${reason}`], differing };
      evidence.set(address, reason);
      warn(`No backup from ${address}: ${reason}`);
    }
  }
  const isLeaderWrong = byDigests && differing.some(({ host }) => host === leader);
  return noBackup(isLeaderWrong ? 'leader-differs' : 'none-whole', evidence, differing);
}

function chooseFiles({ access, say }: BackupJob, { address }: Candidate): Promise<ChosenParts> {
  say(`Reading the snapshots and logs of ${address}.`);
  return chooseParts(runningMember(access, address, say));
}

async function saveArchive(
  { about, output, say }: BackupJob,
  { agreement, leader }: ComparedMembers,
  { address, version }: Candidate,
  parts: ChosenParts,
): Promise<TakenBackup> {
  const source = { ...about, zookeeper: version ?? about.zookeeper, member: address };
  return {
    kind: 'written',
    agreement,
    compared: parts.hasDigest && agreement.byDigests ? 'digests' : agreement.byCounts,
    leader,
    ...(await writeArchive(parts, source, output.write, say)),
  };
}

interface Candidate extends BackupCandidate {
  readonly version: string | null;
  /** `reach` is from its scanned files, and not from their names. */
  readonly wasScanned: boolean;
}

/** A leader that is cut off still calls itself so for some seconds, but commits nothing. */
async function hasTwoQuorums(access: DiskAccess, services: readonly ServiceObservation[]): Promise<boolean> {
  const leaders = services.filter(({ mode }) => mode === 'leader');
  if (leaders.length < 2) return false;
  const commits = await Promise.allSettled(leaders.map(({ address }) => committedZxid(access, address)));
  return commits.filter(({ status }) => status === 'fulfilled').length > 1;
}

/** Throws {@link DiskUnknownError}. */
async function listDisk(access: DiskAccess, address: Address): Promise<DiskFiles> {
  const owner = access.ownerOf(address);
  if (owner === undefined) throw new DiskUnknownError('its data folder is not known');
  const disk = await hostDisk(access, owner);
  if (disk.kind === 'unknown') throw new DiskUnknownError(disk.reason);
  return disk;
}

function runningMember(access: DiskAccess, address: Address, say: BackupJob['say']): RunningMember {
  return {
    list: () => listDisk(access, address),
    commit: () => committedZxid(access, address),
    wait: () => pause(1000, access.signal),
    say,
  };
}
