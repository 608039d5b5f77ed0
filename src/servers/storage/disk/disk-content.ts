// What a set of snapshots and logs holds: the newest valid snapshot, and how far an unbroken chain of valid transactions
// leads from it. `recover`, the deep check of the members and the backup of a run all rely on this judgement. Pure.

import type { Damage, Disk, LastTransaction } from '../../../planner/recovery/recovery.js';
import {
  type DiskFile,
  type DiskListing,
  type FileScan,
  logsAfter,
  newestFirst,
  sizeOf,
  zxidText,
} from './disk-files.js';
import { snapshotEnd } from '../formats/snapshot-format.js';
import {
  type Chain,
  counterOf,
  type EpochChange,
  type FilePart,
  followChain,
  formatMissingZxids,
  piecesOf,
  type ScannedLog,
} from './transaction-chain.js';
import { formatList } from '../../../model/wording.js';

/** By the name of the file. */
export type Scans = ReadonlyMap<string, FileScan>;

/** A disk, with what only the work on its files needs. */
export interface DiskContent {
  readonly disk: Disk;
  /** Whether it has a valid snapshot. */
  readonly hasSnapshot: boolean;
  /** The lowest zxid in the names of its files, without the snapshots of an empty tree. */
  readonly oldestZxid: bigint | null;
  readonly files: readonly DiskFile[];
  /** What a server needs to reach the last transaction of `disk`: the snapshot, and then the logs in their order. */
  readonly needed: readonly FilePart[];
  /** The digest of the tree after that transaction. Null before ZooKeeper 3.6. */
  readonly digest: string | null;
  /** The longest transaction in `needed`. */
  readonly longestBytes: number;
  readonly epochChanges: readonly EpochChange[];
  /** The last transaction of which the snapshot can have parts. */
  readonly snapshotReach: bigint;
  /** The digest that the snapshot has recorded for `snapshotReach`. Null: it has none. */
  readonly snapshotDigest: string | null;
  /** Why the data are not intact, also of an unusable disk. */
  readonly damage: Damage | null;
  /** Damage that a server meets at its start, even if other files have the same transactions. */
  readonly brokenFiles: readonly string[];
  /** The files that are not in `needed`, and whose names show a later zxid. */
  readonly laterFiles: readonly string[];
  /** Those of them that have content, and a name or a folder that no server gives them. */
  readonly laterStrays: readonly string[];
  /** The highest epoch in the epoch files and in the files, also of a disk that is unusable. */
  readonly highestEpoch: number;
}

/** The newest snapshot that is not known to be invalid. */
function startOf({ files }: DiskListing, scans: Scans): DiskFile | undefined {
  return newestFirst(files, 'snapshot').find(
    ({ name }) => (scans.get(name)?.kind ?? 'snapshot') === 'snapshot',
  );
}

/** The files that must be scanned next. Empty: {@link diskContent} has all that it needs. */
export function filesToScan(listing: DiskListing, scans: Scans): readonly DiskFile[] {
  const start = startOf(listing, scans);
  const wanted = [...(start === undefined ? [] : [start]), ...logsAfter(listing.files, start?.zxid ?? 0n)];
  return wanted.filter(({ name }) => !scans.has(name));
}

/** The scanned files that decide about a disk. */
interface Evidence {
  readonly listing: DiskListing;
  readonly start: DiskFile | undefined;
  /** The invalid snapshots that are newer than `start`. */
  readonly skipped: readonly { readonly file: DiskFile; readonly scan: FileScan | undefined }[];
  readonly logs: readonly ScannedLog[];
  readonly snapshotReach: bigint;
  readonly snapshotDigest: string | null;
  readonly chain: Chain;
}

/** `host` names the disk. `holes`: see {@link followChain}. */
export function diskContent(
  host: string,
  listing: DiskListing,
  scans: Scans,
  holes: readonly bigint[] = [],
): DiskContent {
  const evidence = evidenceOf(listing, scans, holes);
  const { start, chain, logs, skipped, snapshotReach } = evidence;
  const { files, currentEpoch, acceptedEpoch, origin } = listing;
  const needed = [...(start === undefined ? [] : [{ file: start, from: 0, to: start.size }]), ...chain.parts];
  const damage = damageOf(evidence);
  const flaws = logs.flatMap((log) => piecesOf(log, origin, log === logs.at(-1)));
  const epochs = [...[...files, ...listing.strayFiles].map(({ zxid }) => zxid), newestOf(evidence)].map(
    (zxid) => Number(zxid >> 32n),
  );
  return {
    disk: diskOf(host, evidence, partBytes(needed), damage),
    hasSnapshot: start !== undefined,
    oldestZxid: oldestZxidOf(files),
    files,
    needed,
    digest: chain.digest,
    longestBytes: chain.longestBytes,
    epochChanges: chain.epochChanges,
    snapshotReach,
    snapshotDigest: evidence.snapshotDigest,
    damage,
    brokenFiles: [
      ...skipped.flatMap(({ file, scan }) => (scan?.kind === 'corrupt' ? [snapshotWords(file, scan)] : [])),
      ...flaws.flatMap((piece) => ('words' in piece && piece.kind === 'broken' ? [piece.words] : [])),
    ],
    laterFiles: [
      ...files.flatMap(({ name, zxid, size }) =>
        zxid > chain.reached ? [size === 0 ? `${name} (empty)` : name] : [],
      ),
      ...listing.strayFiles.flatMap(({ path, zxid }) => (zxid > chain.reached ? [path] : [])),
    ],
    laterStrays: laterStrays(evidence),
    highestEpoch: epochs.reduce((a, b) => Math.max(a, b), Math.max(currentEpoch, acceptedEpoch)),
  };
}

export function partBytes(parts: readonly FilePart[]): number {
  return sizeOf(parts.map(({ from, to }) => ({ bytes: to - from })));
}

function evidenceOf(listing: DiskListing, scans: Scans, holes: readonly bigint[]): Evidence {
  const start = startOf(listing, scans);
  const zxid = start?.zxid ?? 0n;
  const snapshots = newestFirst(listing.files, 'snapshot');
  const skipped = snapshots
    .slice(0, start === undefined ? undefined : snapshots.indexOf(start))
    .map((file) => ({ file, scan: scans.get(file.name) }));
  const logs = logsAfter(listing.files, zxid).flatMap((file) => {
    const scan = scans.get(file.name);
    return scan === undefined ? [] : [{ file, scan }];
  });
  const scan = scans.get(start?.name ?? '');
  const end = scan?.kind === 'snapshot' ? snapshotEnd(scan.tail) : null;
  const digest = end?.zxid === zxid ? end.digest : null;
  const chain = followChain({ reached: zxid, digest }, logs, listing.origin, holes);
  const snapshotReach = highest([zxid, end?.zxid ?? 0n]);
  // A server ignores a digest from before the name of the snapshot too (`DataTree.deserializeZxidDigest`).
  const snapshotDigest = end?.zxid === snapshotReach ? end.digest : null;
  return { listing, start, skipped, logs, snapshotReach, snapshotDigest, chain };
}

function highest(zxids: readonly bigint[]): bigint {
  return zxids.reduce((a, b) => (a > b ? a : b), 0n);
}

/** The highest zxid that the server is known to have had. */
function newestOf({ logs, skipped, snapshotReach }: Evidence): bigint {
  const logged = logs.flatMap(({ scan }) =>
    scan.kind === 'log' ? scan.runs.map(({ last }) => last.zxid) : [],
  );
  // The first transaction of a log can be one that a crash has kept from the disk. The one before it can't.
  const named = [...skipped.map(({ file }) => file.zxid), ...logs.map(({ file }) => file.zxid - 1n)];
  // A zxid with the counter 0 only begins an epoch.
  return highest([snapshotReach, ...logged, ...named.filter((zxid) => counterOf(zxid) > 0n)]);
}

function damageOf(evidence: Evidence): Damage | null {
  const { start, skipped, chain } = evidence;
  const { reached, resumesAt, flaw } = chain;
  const newest = newestOf(evidence);
  const damage = (kind: Damage['kind'], ...reasons: readonly (string | undefined)[]): Damage => ({
    kind,
    reason: reasons.filter((reason) => reason !== undefined).join(', and '),
    newest: newest > reached ? zxidText(newest) : null,
  });
  const noLogs = whyNoLogs(evidence);
  if (noLogs !== null) return damage('no-logs', noLogs);
  const [invalid] = skipped.filter(({ file }) => file.zxid > reached);
  const cause =
    flaw?.words ??
    (invalid && snapshotWords(invalid.file, invalid.scan)) ??
    (start === undefined ? 'there is no snapshot' : undefined);
  const isUnreadable = flaw?.kind === 'unreadable' || invalid?.scan?.kind === 'unreadable';
  if (resumesAt !== null)
    return damage(isUnreadable ? 'unreadable' : 'gap', cause, formatMissingZxids(reached, resumesAt));
  const lacking = newest > reached ? formatMissingZxids(reached, newest + 1n) : undefined;
  if (isUnreadable) return damage('unreadable', cause, lacking);
  if (flaw !== null) {
    const unknown = `any transactions after ${zxidText(reached)} are missing`;
    return damage(flaw.kind === 'cut' ? 'short' : 'gap', flaw.words, lacking ?? unknown);
  }
  if (lacking !== undefined) return damage('short', cause, lacking);
  const doubt = doubtAboutValidFiles(evidence);
  return doubt === null ? null : damage('unproved', doubt);
}

/** Why valid files can still lack transactions. */
function doubtAboutValidFiles(evidence: Evidence): string | null {
  const { start, chain } = evidence;
  const strays = laterStrays(evidence);
  if (strays.length > 0) return formatStrayFile(strays);
  const doubt = chain.epochChanges.find(
    ({ after, digests }) => digests === 'differ' || (after === 0n && start === undefined),
  );
  if (doubt === undefined) return null;
  return doubt.digests === 'differ'
    ? `the digests before and after a change of the leader differ, so transactions between ${zxidText(doubt.after)} and ${zxidText(doubt.first)} can be missing`
    : `there is no snapshot, so transactions before ${zxidText(doubt.first)} can be missing`;
}

function laterStrays({ listing, chain }: Evidence): readonly string[] {
  return listing.strayFiles.flatMap(({ path, zxid, size }) =>
    zxid > chain.reached && size > 0 ? [path] : [],
  );
}

export const strayRemedy = 'give that file its former name, format and folder';

export function formatStrayFile(paths: readonly string[]): string {
  return `${formatList(paths)} can have later transactions, but no server writes a file with that name or in that folder`;
}

function snapshotWords({ name }: DiskFile, scan: FileScan | undefined): string {
  if (scan?.kind === 'unreadable') return `${name} can't be read: ${scan.reason}`;
  return `${name} ${scan?.kind === 'corrupt' ? 'has a wrong checksum' : 'is incomplete'}`;
}

/** A member that has got the leader's snapshot has no log until the next write. Its folder for logs exists, though. */
function whyNoLogs({ listing, start, snapshotReach }: Evidence): string | null {
  const { files, absentLogs, origin } = listing;
  const [absent] = absentLogs;
  if (files.length > 0 && absent !== undefined) return `its logs are missing: ${absent} does not exist`;
  if (start === undefined || start.zxid === 0n || files.some(({ kind }) => kind === 'log')) return null;
  const hasApplied =
    snapshotReach > start.zxid || files.filter(({ zxid }) => counterOf(zxid) > 0n).length > 1;
  return origin === 'folder' || hasApplied ? 'it has no transaction log' : null;
}

function diskOf(
  host: string,
  { listing, start, chain }: Evidence,
  bytes: number,
  damage: Damage | null,
): Disk {
  // A new server writes the snapshot of an empty tree, snapshot.0.
  if (chain.reached === 0n)
    return damage === null
      ? { kind: 'empty', host }
      : {
          kind: 'unusable',
          host,
          reason: damage.reason,
          ...(damage.newest !== null && { newest: damage.newest }),
        };
  const zxid = zxidText(chain.reached);
  const last: LastTransaction =
    chain.last === null
      ? { zxid, foundIn: 'snapshot', at: start?.changedAt ?? 0 }
      : { zxid, foundIn: 'log', at: chain.last.at };
  const about = { host, epoch: Math.max(listing.currentEpoch, Number(chain.reached >> 32n)), last, bytes };
  return damage === null ? { kind: 'data', ...about } : { kind: 'damaged', ...about, damage };
}

/** The snapshot of an empty tree has about 300 to 800 bytes, with the server list in `/zookeeper/config`. */
const maxEmptyTreeBytes = 1024;

/** Whether the name and the size of a snapshot fit an empty tree. */
export function isEmptyTree({ zxid, size }: DiskFile): boolean {
  return zxid === 0n || (counterOf(zxid) === 0n && size <= maxEmptyTreeBytes);
}

function oldestZxidOf(files: readonly DiskFile[]): bigint | null {
  return (
    files.filter((file) => !isEmptyTree(file)).toSorted((a, b) => Number(a.zxid - b.zxid))[0]?.zxid ?? null
  );
}
