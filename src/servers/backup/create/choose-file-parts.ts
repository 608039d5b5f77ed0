// Chooses the bytes of a running member's disk that go into an archive. The order of the steps is the proof:
//
// 1. Find complete snapshots.
// 2. Let the member commit a transaction. It is later than all acknowledged writes, and than all that those snapshots contain.
// 3. Find that transaction in the logs. A follower can apply a transaction before it has logged it.
// 4. Let the member commit another one. If the leader is still the same, all records that step 3 has seen are committed too.
//
// A server only appends to committed records. So from then on, an election or a new log changes none of the chosen bytes.
//
// Without these commits, a disk can lack acknowledged writes, or end with proposals that no quorum accepts. So there is no backup
// without a quorum.
//
// Tar needs the size of a file before its content, so the files are checked on the host first. If no Java can run there, they travel
// twice. With a temporary copy instead, `backup - | age` would leave unencrypted data on the operator's machine.

import type { LastTransaction } from '../../../planner/recovery/recovery.js';
import {
  type DiskFile,
  type DiskFiles,
  DiskUnknownError,
  type FileScan,
  logsAfter,
  newestFirst,
  zxidText,
} from '../../storage/disk/disk-files.js';
import { unprovedChanges } from '../../storage/disk/epoch-gaps.js';
import type { LogScan, RecordRun } from '../../storage/formats/log-format.js';
import type { SnapshotScan } from '../../storage/formats/snapshot-format.js';
import { readDisk, scanFiles } from '../../storage/disk/read-disk.js';
import { compareSnapshotDigest } from '../../storage/tree/snapshot-digest.js';
import { type FilePart, piecesOf, type ScannedLog } from '../../storage/disk/transaction-chain.js';
import { type RestoreWindow, historyStart, maxSnapshots, restoreWindowOf } from './restore-window.js';

/** Each function can throw {@link DiskUnknownError}. */
export interface RunningMember {
  /** Lists its disk anew. */
  readonly list: () => Promise<DiskFiles>;
  /** See `committedZxid`. */
  readonly commit: () => Promise<bigint>;
  /** Gives the server time to write its log. */
  readonly wait: () => Promise<void>;
  readonly say: (text: string) => void;
}

type ValidSnapshot = Extract<SnapshotScan, { kind: 'snapshot' }>;

/** `scan`: what the bytes must be when they are copied. */
export interface ChosenPart extends FilePart {
  readonly scan: ValidSnapshot | LogScan;
}

export interface ChosenParts {
  readonly disk: DiskFiles;
  readonly last: LastTransaction;
  /** Whether that transaction has a digest. */
  readonly hasDigest: boolean;
  /** Whether the logs do not lead from the oldest snapshot to `last`. */
  readonly hasGap: boolean;
  /** Null: no snapshot leads to earlier moments. */
  readonly reach: RestoreWindow | null;
  /** The logs from the newest snapshot to `last`, the oldest first, and then that snapshot. */
  readonly needed: readonly ChosenPart[];
  /** What leads to earlier moments, the newest first. */
  readonly older: readonly ChosenPart[];
  /** Why older files are left out, a clause each. */
  readonly leftOut: readonly string[];
}

const maxWaitsForLog = 3;

/** Throws {@link DiskUnknownError} if this member can't give a whole backup now, or as `open` does. */
export async function chooseParts(member: RunningMember): Promise<ChosenParts> {
  const { valid, corrupt } = await findSnapshots(member);
  const committed = await member.commit();
  const { disk, snapshots, logs } = await filesUpTo(member, valid, committed);
  if ((await member.commit()) >> 32n !== committed >> 32n)
    throw new DiskUnknownError('the leader has changed while its logs were read');

  const content = await wholeContent(disk, [...snapshots, ...logs], committed, member.say);
  const { parts, flaw } = logsSinceFlaw(logs);
  const isNeeded = ({ file }: FilePart): boolean => content.needed.some((part) => part.file === file);
  const isChosen = ({ file, from }: FilePart): boolean =>
    [...snapshots, ...parts].some((part) => part.file === file && part.from <= from);
  if (!content.needed.every(isChosen)) throw new DiskUnknownError(`its files are not intact: ${flaw}`);
  const reachesBack = flaw === null ? 0n : (parts[0]?.scan.runs[0]?.first.zxid ?? 0n) - 1n;
  const start = historyStart(
    parts.flatMap(({ scan }) => scan.runs.map(({ first, last }) => ({ first: first.zxid, last: last.zxid }))),
    snapshots.map(({ file }) => file),
  );
  return {
    disk,
    last: content.last,
    hasDigest: content.hasDigest,
    hasGap: start !== 'empty-tree' && start !== snapshots.at(-1)?.file,
    reach: start && restoreWindowOf(start, disk.listing),
    needed: [...parts, ...snapshots].filter(isNeeded),
    older: [...parts, ...snapshots.filter(({ file }) => file.zxid >= reachesBack)]
      .filter((part) => !isNeeded(part))
      .toSorted((a, b) => Number(b.file.zxid - a.file.zxid)),
    leftOut: [...corrupt.map((name) => `${name} has a wrong checksum`), ...(flaw === null ? [] : [flaw])],
  };
}

/** Judges the scanned files as `recover` will. */
async function wholeContent(
  disk: DiskFiles,
  files: readonly { readonly file: DiskFile; readonly scan: FileScan }[],
  committed: bigint,
  say: RunningMember['say'],
): Promise<{ needed: readonly FilePart[]; last: LastTransaction; hasDigest: boolean }> {
  const scans = new Map(files.map(({ file, scan }) => [file, scan]));
  const chosen: DiskFiles = {
    ...disk,
    listing: { ...disk.listing, files: [...scans.keys()], strayFiles: [], absentLogs: [] },
    scanInPlace: async (wanted) => wanted.flatMap((file) => scans.get(file) ?? []),
  };
  const content = await readDisk(chosen, { transfer: 'as-needed', say });
  if (content.kind === 'unknown') throw new DiskUnknownError(content.reason);
  if (content.damage !== null)
    throw new DiskUnknownError(`its files are not intact: ${content.damage.reason}`);
  if (content.disk.kind !== 'data' || content.snapshotReach >= committed)
    throw new DiskUnknownError(`it has a snapshot that is later than the ensemble's ${zxidText(committed)}`);
  // The logs lack what the member has got as a leader's snapshot, and at the end of an epoch their zxids do not show that.
  const received = newestFirst(disk.listing.files, 'snapshot').find(({ zxid }) =>
    unprovedChanges(content).some(({ after, first }) => after < zxid && zxid < first),
  );
  if (received !== undefined)
    throw new DiskUnknownError(`some transactions can be only in ${received.name}, which is new or damaged`);
  const digests = await compareSnapshotDigest(chosen, content);
  if (digests.kind === 'differ') throw new DiskUnknownError(digests.reason);
  return { needed: content.needed, last: content.disk.last, hasDigest: content.digest !== null };
}

/** A snapshot that is incomplete or gone is no fault: the server writes and purges them at any time. */
async function findSnapshots({ list, say }: RunningMember) {
  const disk = await list();
  const unread = [...newestFirst(disk.listing.files, 'snapshot')];
  const valid = new Map<string, ValidSnapshot>();
  const corrupt: string[] = [];
  while (unread.length > 0 && valid.size < maxSnapshots) {
    const files = unread.splice(0, maxSnapshots - valid.size);
    for (const [name, scan] of await scanFiles(disk, files, { transfer: 'without-java', say })) {
      if (scan.kind === 'snapshot') valid.set(name, scan);
      if (scan.kind === 'corrupt') corrupt.push(name);
    }
  }
  return { valid, corrupt };
}

/** The valid snapshots with their final sizes, and their logs. These end with the run of records that has `committed`. */
async function filesUpTo(
  { list, wait, say }: RunningMember,
  valid: ReadonlyMap<string, ValidSnapshot>,
  committed: bigint,
): Promise<{ disk: DiskFiles; snapshots: readonly ChosenPart[]; logs: readonly ScannedLog[] }> {
  for (let waits = 0; ; waits += 1) {
    const disk = await list();
    const snapshots = newestFirst(disk.listing.files, 'snapshot').flatMap((file) => {
      const scan = valid.get(file.name);
      return scan === undefined ? [] : [{ file, from: 0, to: file.size, scan }];
    });
    // ZooKeeper 3.4 begins without a snapshot.
    const since = snapshots.at(-1)?.file.zxid ?? 0n;
    const files = logsAfter(disk.listing.files, since).filter(({ zxid }) => zxid <= committed);
    const scans = await scanFiles(disk, files, { transfer: 'without-java', say });
    const logs = files.flatMap((file) => {
      const scan = scans.get(file.name);
      return scan === undefined ? [] : [{ file, scan }];
    });
    const newest = logs.pop();
    if (newest?.scan.kind === 'unreadable')
      throw new DiskUnknownError(`${newest.file.name} can't be read: ${newest.scan.reason}`);
    const runs = newest?.scan.kind === 'log' ? newest.scan.runs : [];
    const end = runs.findIndex(({ first, last }) => first.zxid <= committed && committed <= last.zxid);
    if (newest !== undefined && end >= 0) {
      const { to, scan } = logPart(newest.file, runs.slice(0, end + 1));
      return { disk, snapshots, logs: [...logs, { file: { ...newest.file, size: to }, scan }] };
    }
    if (waits === maxWaitsForLog)
      throw new DiskUnknownError(`its logs lack the committed transaction ${zxidText(committed)}`);
    await wait();
  }
}

type LogPart = FilePart & { readonly scan: LogScan };

/** The records after the last flaw. Earlier ones are left out, because without the flaw nothing would show the gap. */
function logsSinceFlaw(logs: readonly ScannedLog[]): { parts: readonly LogPart[]; flaw: string | null } {
  const parts: LogPart[] = [];
  for (const log of logs.toReversed()) {
    const pieces = piecesOf(log, 'server', false);
    const flaw = pieces.findLast((piece) => 'words' in piece);
    const runs = pieces
      .slice(flaw === undefined ? 0 : pieces.indexOf(flaw))
      .filter((piece) => 'first' in piece);
    if (runs.length > 0) parts.unshift(logPart(log.file, runs));
    if (flaw !== undefined) return { parts, flaw: flaw.words };
  }
  return { parts, flaw: null };
}

function logPart(file: DiskFile, runs: readonly RecordRun[]): LogPart {
  const [from, to] = [runs[0]?.from ?? 0, runs.at(-1)?.to ?? 0];
  return { file, from, to, scan: { kind: 'log', hasHeader: true, runs, contentEnd: to, claimedBytes: 0 } };
}
