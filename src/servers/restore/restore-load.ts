// What a restore costs the servers in heap, disk and time, and whether each member has room for it. Pure.

import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { bytesWords } from '../../model/wording.js';
import type { Restore } from '../../planner/restore/restore.js';
import { dataHeapBytes } from '../checks/data/small-heap.js';
import { formatLackOfSpace, lackingSpace, logBlockBytes, spaceRemedy } from '../host/free-space.js';
import { doubtfulFactor, emptyServerBytes } from '../recovery/preflight/check-load.js';
import type { AnsweringHost } from '../recovery/preflight/host-state.js';
import { HeapCount } from '../storage/tree/heap-use.js';
import type { PresentZnode, ZnodeWork } from './plan-changes.js';

/** Null: not known, because its server does not run, or no command reaches its host. */
export interface MemberCapacity {
  readonly address: Address;
  readonly service: ServiceObservation;
  readonly settings: ReadonlyMap<string, string> | null;
  readonly heapBytes: number | null;
  readonly place: Pick<AnsweringHost['place'], 'logFilesSpace' | 'dataFilesSpace' | 'backups'> | null;
  /** The size of its newest snapshot, if it does not report that of its data. */
  readonly snapshotBytes: number;
}

export interface LackOfRoom {
  readonly seen: string;
  readonly remedy: string;
}

/** Three servers and the command, all on two cores, raise a counter faster than this. */
const writesPerSecond = 25_000;
const [bytesPerSecond, transactionsPerSecond] = [20 * 1024 ** 2, 2000];

export const maxExtraMs = 3_600_000;
/** For versions and counters. */
export const maxExtraWrites = (maxExtraMs / 1000) * writesPerSecond;

export const writesMs = (writes: number): number => (writes / writesPerSecond) * 1000;

/** The heap that a kept transaction takes, for each of its bytes. Before 3.9.2 a server has it three times, and as objects (ZOOKEEPER-4794). */
const keptFactor = 4;
/** Our transactions get this share of the free heap. The rest is for clients, and for the garbage collector. */
const keptShare = 1 / 4;
/** For a member whose heap is not known. Pulsar's chart gives a server 128 MB. */
const assumedFreeBytes = 100 * 1024 ** 2;

/** What the tree of each server grows by. */
export function addedHeap(work: readonly ZnodeWork[], present: ReadonlyMap<string, PresentZnode>): HeapCount {
  const count = new HeapCount();
  for (const { path, value, sets } of work) {
    const now = present.get(path);
    if (now === undefined) count.addZnode(path, value?.length ?? 0);
    else if (sets > 0 && now.kind === 'read') {
      count.addValue(value?.length ?? 0);
      count.addValue(now.value?.length ?? 0, -1);
    }
  }
  return count;
}

/** `keptBytes`: see `BatchLimits`. `largestBytes`: the largest single write. */
export function roomInHeaps(
  members: readonly MemberCapacity[],
  added: HeapCount,
  largestBytes: number,
): { readonly keptBytes: number; readonly lacks: readonly LackOfRoom[] } {
  const rooms = members.map(({ address, service, heapBytes, snapshotBytes }) => {
    if (heapBytes === null) return { freeBytes: assumedFreeBytes, lacks: [] };
    // The snapshot can be from before the deletion.
    const usedBytes = emptyServerBytes + dataHeapBytes(service, Math.max(0, snapshotBytes - added.bytes));
    // The default collector has small regions up to this size.
    const dataBytes = usedBytes + added.bytes + (heapBytes <= 2 * 1024 ** 3 ? added.regionBytes : 0);
    const freeBytes = heapBytes - doubtfulFactor * dataBytes;
    const lack = {
      seen: `${address}: its data would take about ${bytesWords(dataBytes)} and need room to work, and its heap has ${bytesWords(heapBytes)}`,
      remedy: `give the servers the Java option -Xmx${Math.ceil((3 * dataBytes) / 1024 ** 2 / 64) * 64}m, and restart them. A start purges logs, so first run \`succession backup now.tar.gz\`, and later restore from that file. Or restore only a deeper path`,
    };
    return { freeBytes, lacks: freeBytes < keptFactor * largestBytes ? [lack] : [] };
  });
  const freeBytes = Math.min(...rooms.map((room) => room.freeBytes));
  return { keptBytes: (freeBytes * keptShare) / keptFactor, lacks: rooms.flatMap(({ lacks }) => lacks) };
}

/** The header of a transaction, our count, and a digest. */
const bytesPerTransaction = 140;

/** `bytes`: the size of the writes in all these transactions. */
export function loadOf(
  members: readonly MemberCapacity[],
  work: readonly ZnodeWork[],
  { transactions, bytes }: { readonly transactions: number; readonly bytes: number },
): NonNullable<Restore['load']> {
  const events = work.reduce(
    (sum, { present, sets, counts }) => sum + Number(present === null) + sets + 2 * counts,
    0,
  );
  const heaps = members.flatMap(({ heapBytes }) => heapBytes ?? []);
  const seconds = Math.max(bytes / bytesPerSecond, transactions / transactionsPerSecond);
  return {
    estimateMs: Math.ceil(Math.max(writesMs(events), seconds * 1000)),
    logBytes: bytes + transactions * bytesPerTransaction,
    events,
    raisedCounters: work.filter(({ counts }) => counts > 0).length,
    smallestHeapBytes: heaps.length < members.length ? null : Math.min(...heaps),
  };
}

/** A log that grows beyond its last block gets a further one. The next snapshot has the restored data too. */
export function lacksOfSpace(
  members: readonly MemberCapacity[],
  logBytes: number,
  addedBytes: number,
): readonly LackOfRoom[] {
  return members.flatMap(({ address, place, settings }) => {
    if (place === null) return [];
    const blockBytes = logBlockBytes(settings ?? new Map());
    const uses = [
      { ...place.logFilesSpace, bytes: logBytes + blockBytes },
      { ...place.dataFilesSpace, bytes: Math.max(0, addedBytes) },
    ];
    return lackingSpace(uses).map((lack) => ({
      seen: `${address}: ${formatLackOfSpace(lack, 'the restore needs')}`,
      remedy: `${spaceRemedy(lack.folder, place.backups)}. Do not delete files in version-2: they have the deleted znodes`,
    }));
  });
}
