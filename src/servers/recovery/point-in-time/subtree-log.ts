// Reads what the logs of one history show of a subtree.
//
// Each member purges at its own times, and does not log what it gets in the leader's snapshot. So the logs of all disks
// are joined, and what is found in them does not depend on which member leads.

import { type DiskFile, type DiskFiles, newestFirst } from '../../storage/disk/disk-files.js';
import { ByteWindow } from '../../storage/formats/byte-window.js';
import { forEachRecord, timedZxidIn, sessionIn, type TimedZxid } from '../../storage/formats/log-format.js';
import { isRefusedAsNotEmpty, operationsIn } from '../../storage/formats/transaction-format.js';
import { unknownBecause } from '../../storage/disk/read-disk.js';
import { canFollow } from '../../storage/disk/transaction-chain.js';
import type { SubtreeStep } from '../../storage/tree/group-deletions.js';
import { recordKeeper } from '../../storage/tree/kept-records.js';

/** Transactions of which none is missing. */
interface LoggedRange {
  readonly first: TimedZxid;
  readonly last: bigint;
}

/** Both lists have the oldest first. */
export interface SubtreeLog {
  readonly steps: readonly SubtreeStep[];
  readonly ranges: readonly LoggedRange[];
}

/** A disk whose logs can't be read. */
export interface UnreadDisk {
  readonly name: string;
  readonly reason: string;
}

/** `ownNode`: the znode of Succession, below which each transaction of a restore writes first. */
export interface SearchedPlace {
  readonly top: string;
  readonly ownNode: string;
}

/** Reads the newest log first, and no older one once `isEnough`. Of a further disk, it reads only the logs that can add something. */
export async function readSubtreeLog(
  disks: readonly DiskFiles[],
  place: SearchedPlace,
  isEnough: (log: SubtreeLog) => boolean,
): Promise<SubtreeLog & { readonly unread: readonly UnreadDisk[] }> {
  let log: SubtreeLog = { steps: [], ranges: [] };
  const unread: UnreadDisk[] = [];
  for (const disk of disks) {
    const files = newestFirst(disk.listing.files, 'log');
    for (const [index, file] of files.entries()) {
      const end = files[index - 1]?.zxid;
      // The newest log of a further disk adds only the transactions of the last seconds.
      const newest = log.ranges.at(-1);
      if (
        end === undefined &&
        newest !== undefined &&
        newest.first.zxid <= file.zxid &&
        file.zxid <= newest.last
      )
        continue;
      if (end !== undefined) {
        if (log.ranges.some(({ first, last }) => first.zxid <= file.zxid && end <= last)) continue;
        const isOlder = end <= (log.ranges[0]?.first.zxid ?? 0n);
        if (isOlder && isEnough(log)) break;
      }
      const further = await readLog(disk, file, place).catch(unknownBecause);
      if ('reason' in further) {
        unread.push({ name: disk.name, reason: further.reason });
        break;
      }
      log = joined(log, further);
    }
  }
  return { ...log, unread };
}

function joined(known: SubtreeLog, further: SubtreeLog): SubtreeLog {
  const ranges: LoggedRange[] = [];
  for (const range of [...known.ranges, ...further.ranges].toSorted((one, other) =>
    Number(one.first.zxid - other.first.zxid),
  )) {
    const previous = ranges.at(-1);
    if (
      previous === undefined ||
      (range.first.zxid > previous.last && !canFollow(previous.last, range.first.zxid))
    )
      ranges.push(range);
    else if (range.last > previous.last) ranges[ranges.length - 1] = { ...previous, last: range.last };
  }
  const steps = [...further.steps, ...known.steps]
    .toSorted((one, other) => Number(one.zxid - other.zxid))
    .filter(({ zxid }, index, all) => zxid !== all[index - 1]?.zxid);
  return { steps, ranges };
}

/** One array for all steps, because a search can hold a million. */
const none: readonly never[] = [];

async function readLog(
  disk: DiskFiles,
  file: DiskFile,
  { top, ownNode }: SearchedPlace,
): Promise<SubtreeLog> {
  const steps: SubtreeStep[] = [];
  const ranges: { readonly first: TimedZxid; last: bigint }[] = [];
  const below = top === '/' ? top : `${top}/`;
  /** The sessions whose last step has only set values. More of these tell nothing new. */
  const setting = new Set<bigint>();
  const keep = recordKeeper(disk, file, top);
  await forEachRecord(new ByteWindow(disk.open(file, 'all')), (content, place) => {
    const [mark, operations] = [timedZxidIn(content), operationsIn(content)];
    keep(content, place, operations);
    const range = ranges.at(-1);
    if (mark.zxid <= (range?.last ?? 0n)) return;
    if (range !== undefined && canFollow(range.last, mark.zxid)) range.last = mark.zxid;
    else ranges.push({ first: mark, last: mark.zxid });
    const { zxid, at } = mark;
    if (operations.length === 0 && isRefusedAsNotEmpty(content))
      steps.push({ zxid, at, session: sessionIn(content), created: none, deleted: none, sign: 'not-empty' });
    const changes = operations.filter(({ path }) => path === top || path.startsWith(below));
    if (changes.length === 0) return;
    // A `multi` can create and delete one path several times. The last of these stays. A znode that it first creates
    // and last deletes was never there: a restore raises a counter in that way.
    const ofNames = changes.filter(({ kind }) => kind === 'create' || kind === 'delete');
    const firstKinds = new Map(ofNames.toReversed().map(({ path, kind }) => [path, kind]));
    const lasting = [...new Map(ofNames.map((one) => [one.path, one])).values()].filter(
      ({ path, kind }) => kind === 'create' || firstKinds.get(path) === 'delete',
    );
    const session = sessionIn(content);
    if (lasting.length > 0) setting.delete(session);
    else if (setting.has(session)) return;
    else setting.add(session);
    const created = lasting.flatMap((one) =>
      one.kind === 'create' ? [{ path: one.path, isEphemeral: one.life === 'ephemeral' }] : [],
    );
    const deleted = lasting.filter(({ kind }) => kind === 'delete').map(({ path }) => path);
    steps.push({
      zxid,
      at,
      session,
      created: created.length === 0 ? none : created,
      deleted: deleted.length === 0 ? none : deleted,
      sign: operations[0]?.path.startsWith(`${ownNode}/`) === true ? 'restore' : undefined,
    });
  });
  return { steps, ranges };
}
