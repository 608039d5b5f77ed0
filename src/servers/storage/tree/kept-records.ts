// The search for a deletion reads whole logs. It keeps the few records that concern the subtree, so that these logs need
// not travel again when that subtree is read.

import { operationCache } from '../../host/connections/operation-cache.js';
import type { DiskFile, DiskFiles } from '../disk/disk-files.js';
import type { FilePart } from '../disk/transaction-chain.js';
import { recordFrameBytes } from '../formats/log-format.js';
import type { Operation } from '../formats/transaction-format.js';
import { concernsSubtree, type KeptRecords } from './read-znodes.js';

interface KeptLog {
  /** Each valid record between these places was seen, and there are no other bytes. */
  readonly from: number;
  to: number;
  readonly records: { readonly place: number; readonly content: Buffer }[];
}

/** For one subtree of one disk. `logs`: by {@link keyOf}. */
interface Store {
  bytes: number;
  readonly logs: Map<string, KeptLog>;
}

const stores = operationCache<Store>();
const maxBytes = 16 * 1024 ** 2;
/** About what a record takes beside its content. */
const bytesPerRecord = 200;

const keyOf = ({ name, identity }: DiskFile): string => `${name} ${identity}`;

function storeOf({ name }: Pick<DiskFiles, 'name'>, top: string): Store {
  const key = JSON.stringify([name, top]);
  const store = stores().get(key) ?? { bytes: 0, logs: new Map<string, KeptLog>() };
  stores().set(key, store);
  return store;
}

/** The result takes each valid record of the log in its order. It keeps nothing after damage, or once its memory is full. */
export function recordKeeper(
  disk: Pick<DiskFiles, 'name'>,
  file: DiskFile,
  top: string,
): (content: Buffer, place: number, operations: readonly Operation[]) => void {
  const store = storeOf(disk, top);
  let log: KeptLog | undefined;
  return (content, place, operations) => {
    if (log === undefined) store.logs.set(keyOf(file), (log = { from: place, to: place, records: [] }));
    if (place !== log.to || store.bytes > maxBytes) return;
    log.to += recordFrameBytes + content.length;
    if (!concernsSubtree(content, operations, top)) return;
    store.bytes += bytesPerRecord + content.length;
    log.records.push({ place, content: Buffer.from(content) });
  };
}

/** For `readSubtree`, within the operation that has searched this disk. */
export function keptRecords(disk: Pick<DiskFiles, 'name'>, top: string): KeptRecords {
  const { logs } = storeOf(disk, top);
  return ({ file, from, to }: FilePart) => {
    const log = logs.get(keyOf(file));
    if (log === undefined || from < log.from || to > log.to) return null;
    return log.records.flatMap(({ place, content }) => (place >= from && place < to ? [content] : []));
  };
}
