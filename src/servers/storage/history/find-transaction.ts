// Looks for one transaction in the logs of the serving members.
//
// Two histories can give out the same zxid. So a transaction is known by its zxid together with the millisecond that its
// leader has written into it. No clocks are compared.

import { isEmptyTree } from '../disk/disk-content.js';
import { type DiskFile, type DiskFiles, logsAfter, newestFirst } from '../disk/disk-files.js';
import { ByteWindow, FormatError } from '../formats/byte-window.js';
import type { TimedZxid } from '../formats/log-format.js';
import { uncompressed } from '../formats/snapshot-format.js';
import { forEachZnode } from '../formats/znode-versions.js';
import { visitRecords } from '../disk/log-records.js';
import { unknownBecause } from '../disk/read-disk.js';
import { counterOf } from '../disk/transaction-chain.js';
import type { EnsembleHistory } from './ensemble-history.js';
import { outlineOf } from './log-segments.js';

/** The history on `host` goes from the zxid `after` straight to `next`. `after` is 0 if it begins with `next`. */
export interface Skipped {
  readonly kind: 'skipped';
  readonly host: string;
  readonly after: bigint;
  readonly next: bigint;
}

export type Lookup =
  | { readonly kind: 'found' }
  /** `host` has the transaction `other` with the same zxid. */
  | { readonly kind: 'differs'; readonly host: string; readonly other: TimedZxid }
  | Skipped
  /** The logs of that time are purged, or the members have got it as a snapshot. */
  | { readonly kind: 'no-log' }
  | { readonly kind: 'unread'; readonly reason: string };

const noLog: Lookup = { kind: 'no-log' };

/**
 * `logged`: any log with the transaction counts. `served`: that log must also lead to the tree that its server has now,
 * which takes a reading of the later logs. Never throws because of a host.
 */
export async function findTransaction(
  served: EnsembleHistory,
  mark: TimedZxid,
  proof: 'logged' | 'served',
): Promise<Lookup> {
  const answers = await Promise.all(
    served.disks.map(async (disk): Promise<Lookup> => {
      try {
        const lookup = await findOn(disk, mark, served.zxid);
        return lookup.kind === 'found' && proof === 'served' && !(await leadsToTree(disk, mark))
          ? noLog
          : lookup;
      } catch (error) {
        return {
          kind: 'unread',
          reason: `the logs of ${disk.name} can't be read: ${unknownBecause(error).reason}`,
        };
      }
    }),
  );
  const any = (wanted: Lookup['kind']): Lookup | undefined => answers.find(({ kind }) => kind === wanted);
  // Somebody can have deleted a log on one member.
  const conflict = proof === 'served' && any('found') && any('skipped') ? noLog : undefined;
  // A member whose logs were not read can have another transaction under that zxid.
  return any('differs') ?? conflict ?? any('skipped') ?? any('unread') ?? any('found') ?? noLog;
}

async function findOn(disk: DiskFiles, mark: TimedZxid, servedZxid: bigint): Promise<Lookup> {
  const { name: host, listing } = disk;
  const logged: { before?: TimedZxid; next?: bigint } = {};
  await visitRecords(disk, mark.zxid, ({ zxid, at }) => {
    if (zxid <= mark.zxid) logged.before = { zxid, at };
    else logged.next = zxid;
    return zxid < mark.zxid ? 'next' : 'stop';
  });
  const { before } = logged;
  if (before?.zxid === mark.zxid)
    return before.at === mark.at ? { kind: 'found' } : { kind: 'differs', host, other: before };

  // A leader that has had no transaction yet reports the zxid 0 of its epoch.
  const next = logged.next ?? servedZxid + 1n;
  const base = newestFirst(listing.files, 'snapshot').find(({ zxid }) => zxid < next);
  if (next <= mark.zxid || counterOf(next) !== 1n || listing.files.length === 0) return noLog;
  if (base !== undefined && base.zxid >= mark.zxid)
    return (await hasNeverHadZnodes(disk, base)) ? { kind: 'skipped', host, after: 0n, next } : noLog;
  if (mayBePurgedBefore(listing.files, next)) return noLog;
  if (before === undefined && listing.files.some(({ kind, zxid }) => kind === 'log' && zxid <= mark.zxid))
    return noLog;
  const [ofLog, ofSnapshot] = [before?.zxid ?? 0n, base?.zxid ?? 0n];
  return { kind: 'skipped', host, after: ofLog > ofSnapshot ? ofLog : ofSnapshot, next };
}

/**
 * Whether a purge can have deleted the snapshot by which a server got the transactions before `zxid`. Its files then say
 * nothing about them. Only 3.4 begins without a snapshot.
 */
export function mayBePurgedBefore(files: readonly DiskFile[], zxid: bigint): boolean {
  const oldest = newestFirst(files, 'snapshot').at(-1);
  return oldest !== undefined && oldest.zxid >= zxid;
}

/** A server loads its newest snapshot, and then the later transactions. */
async function leadsToTree(disk: DiskFiles, { zxid }: TimedZxid): Promise<boolean> {
  const { files } = disk.listing;
  const loaded = newestFirst(files, 'snapshot')[0]?.zxid ?? 0n;
  if (loaded <= zxid) return true;
  const { segments } = await outlineOf(disk, logsAfter(files, zxid));
  return segments.some(({ first, last }) => first.zxid <= zxid && loaded <= last.zxid);
}

/** Whether no client has ever created a znode in the tree of this snapshot. Throws as `open` does. */
export async function hasNeverHadZnodes({ open }: DiskFiles, snapshot: DiskFile): Promise<boolean> {
  if (!isEmptyTree(snapshot)) return false;
  const window = new ByteWindow(uncompressed(snapshot.name, open(snapshot, 'all')));
  const used: string[] = [];
  try {
    await forEachZnode(window, (path, { children }) => {
      if (path === '' ? children > 0 : !/^\/zookeeper(?:\/|$)/.test(path)) used.push(path);
    });
    return used.length === 0;
  } catch (error) {
    if (error instanceof FormatError) return false;
    throw error;
  } finally {
    await window.close();
  }
}
