// Finds transactions that are missing at the end of an epoch.
//
// Example: log.100000097 is deleted. The log before it ends with 0x100000096, and the next one begins with 0x200000001.
// The zxids fit, and a server starts. But each write records a counter of its znode. If the first child that the new
// epoch creates under /jobs is the 301st, and the files before it know only 150, then 150 writes are missing.

import type { DiskContent } from './disk-content.js';
import type { DiskFiles } from './disk-files.js';
import { ByteWindow } from '../formats/byte-window.js';
import { forEachRecord, timedZxidIn } from '../formats/log-format.js';
import { uncompressed } from '../formats/snapshot-format.js';
import { type Counter, forEachZnode, type ZnodeChange, znodeChanges } from '../formats/znode-versions.js';
import type { EpochChange, FilePart } from './transaction-chain.js';

type Open = DiskFiles['open'];

/** The first znodes that each new epoch writes are watched. The limits keep the memory flat. */
const maxWatched = { forEachChange: 10_000, inAll: 100_000 };

/** A value, and the transaction at which the files last showed it. */
interface Known<Value> {
  readonly value: Value;
  readonly at: bigint;
}

interface Znode {
  exists: Known<boolean>;
  counters: Partial<Record<Counter, Known<number>>>;
}

/** The changes of the epoch that no digest proves. If there are any, {@link findHoles} must look at the znodes. */
export function unprovedChanges({ epochChanges }: DiskContent): readonly EpochChange[] {
  return epochChanges.filter(({ digests }) => digests !== 'equal');
}

/** The `first` of each change before which writes are missing. Reads the needed files again. Throws as `open` does. */
export async function findHoles(open: Open, content: DiskContent): Promise<readonly bigint[]> {
  const firsts = unprovedChanges(content).map(({ first }) => first);
  const snapshot = content.needed.find(({ file }) => file.kind === 'snapshot')?.file;
  const logs = content.needed.filter(({ file }) => file.kind === 'log');
  const start = snapshot?.zxid ?? 0n;
  const paths = await watchedPaths(open, logs, firsts);
  if (paths.size === 0) return [];

  const absent = (): Znode => ({ exists: { value: false, at: start }, counters: {} });
  const znodes = new Map([...paths].map((path) => [path, absent()]));
  const load = (path: string, counters: Readonly<Record<Counter, number>>): void => {
    if (paths.has(path)) znodes.set(path, znodeWith(counters, start));
  };
  if (snapshot === undefined) load('', zeros);
  else
    await reading(uncompressed(snapshot.name, open(snapshot, 'all')), (window) => forEachZnode(window, load));

  const holes = new Set<bigint>();
  await forEachChange(open, logs, (change, zxid) => {
    const znode = znodes.get(change.path);
    if (znode === undefined || zxid <= start) return;
    const since = contradictedSince(znode, change);
    // Up to `snapshotReach`, the snapshot can already lack a znode that a later transaction deletes.
    const hole = firsts.find((first) => since !== null && since < first && first <= zxid);
    if (hole !== undefined && zxid > content.snapshotReach) holes.add(hole);
    znodes.set(change.path, changed(znode, change, zxid));
  });
  return [...holes];
}

const zeros = { children: 0, data: 0, acl: 0 };

function znodeWith({ children, data, acl }: Readonly<Record<Counter, number>>, at: bigint): Znode {
  const counters = { children: { value: children, at }, data: { value: data, at }, acl: { value: acl, at } };
  return { exists: { value: true, at }, counters };
}

/** Null if the change fits the znode. Otherwise a write is missing after the transaction that is returned. */
function contradictedSince({ exists, counters }: Znode, change: ZnodeChange): bigint | null {
  if (change.kind === 'create') return null;
  if (!exists.value) return exists.at;
  if (change.kind !== 'count') return null;
  const known = counters[change.counter];
  // After an overflow, some versions leave out -1.
  return known !== undefined && known.value >= 0 && change.value > known.value + 1 ? known.at : null;
}

function changed({ counters }: Znode, change: ZnodeChange, at: bigint): Znode {
  switch (change.kind) {
    case 'create':
      return znodeWith(zeros, at);
    case 'delete':
      return { exists: { value: false, at }, counters: {} };
    case 'count':
      return {
        exists: { value: true, at },
        counters: { ...counters, [change.counter]: { value: change.value, at } },
      };
  }
}

async function watchedPaths(
  open: Open,
  logs: readonly FilePart[],
  firsts: readonly bigint[],
): Promise<ReadonlySet<string>> {
  const paths = new Set<string>();
  let limit = 0;
  const coming = [...firsts];
  const from = logs.findLastIndex(({ file }) => file.zxid <= (firsts[0] ?? 0n));
  await forEachChange(open, logs.slice(Math.max(from, 0)), ({ kind, path }, zxid) => {
    for (; coming[0] !== undefined && coming[0] <= zxid; coming.shift())
      limit = Math.min(paths.size + maxWatched.forEachChange, maxWatched.inAll);
    // A server creates and changes the znodes below /zookeeper without transactions.
    if (kind !== 'create' && paths.size < limit && !/^\/zookeeper(?:\/|$)/.test(path)) paths.add(path);
  });
  return paths;
}

async function forEachChange(
  open: Open,
  logs: readonly FilePart[],
  visit: (change: ZnodeChange, zxid: bigint) => void,
): Promise<void> {
  for (const { file, from, to } of logs)
    await reading(open(file, { from, to }), (window) =>
      forEachRecord(window, (content) => {
        const { zxid } = timedZxidIn(content);
        for (const change of znodeChanges(content)) visit(change, zxid);
      }),
    );
}

async function reading(
  chunks: AsyncIterable<Buffer>,
  read: (window: ByteWindow) => Promise<unknown>,
): Promise<void> {
  const window = new ByteWindow(chunks);
  try {
    await read(window);
  } finally {
    await window.close();
  }
}
