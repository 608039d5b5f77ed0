// Reads a LevelDB database from its files, with all checksums. Pure.
//
// The libraries for LevelDB are native code, and change a database when they open it. Formats: doc/log_format.md,
// doc/table_format.md and db/version_edit.cc in google/leveldb.

import { uncompress } from 'snappyjs';
import { ByteCursor } from './byte-cursor.js';
import { maskedCrc32c } from './crc32c.js';
import { recordsIn } from './leveldb-records.js';

/** `value` is null for a deletion. Of the writes to a key, the highest `sequence` counts. */
interface Write {
  readonly key: Buffer;
  readonly sequence: bigint;
  readonly value: Buffer | null;
}

/** The present value of each key. Throws `RangeError` if a file is missing or damaged. */
export function levelDbValues(files: ReadonlyMap<string, Buffer>): readonly Buffer[] {
  const read = <Content>(name: string, parse: (bytes: Buffer) => Content): Content => {
    const bytes = files.get(name);
    if (bytes === undefined) throw new RangeError(`the file ${name} is missing`);
    try {
      return parse(bytes);
    } catch (cause) {
      throw new RangeError(`the file ${name} is damaged`, { cause });
    }
  };
  const { tables, firstLog } = read(read('CURRENT', manifestNameIn), liveFilesIn);
  const laterLogs = [...files.keys()].filter((name) => Number(/^(\d+)\.log$/.exec(name)?.[1]) > firstLog);
  const logs = firstLog === 0 ? laterLogs : [`${stem(firstLog)}.log`, ...laterLogs];
  const writes = [
    ...tables
      .map(stem)
      .flatMap((name) => read(`${name}.${files.has(`${name}.sst`) ? 'sst' : 'ldb'}`, tableWrites)),
    ...logs.flatMap((name) => read(name, (bytes) => recordsIn(bytes, 'log').flatMap(batchWrites))),
  ].sort((a, b) => Number(a.sequence - b.sequence));
  const newest = new Map(writes.map(({ key, value }) => [key.toString('latin1'), value]));
  return [...newest.values()].filter((value) => value !== null);
}

function stem(number: number): string {
  return String(number).padStart(6, '0');
}

function manifestNameIn(current: Buffer): string {
  const name = /^(MANIFEST-\d{1,20})\n$/.exec(current.toString('latin1'))?.[1];
  if (name === undefined) throw new RangeError('no manifest');
  return name;
}

const editTags = { comparator: 1, log: 2, compactPointer: 5, deletedTable: 6, newTable: 7 };

function liveFilesIn(manifest: Buffer): { readonly tables: readonly number[]; readonly firstLog: number } {
  const tables = new Set<number>();
  let firstLog: number | null = null;
  for (const edit of recordsIn(manifest, 'manifest').map((record) => new ByteCursor(record)))
    while (!edit.isAtEnd()) {
      // A number follows each tag: a length, a level, or the value itself.
      const [tag, number] = [edit.varint(), edit.varint()];
      if (tag === editTags.comparator) edit.take(number);
      if (tag === editTags.log) firstLog = number;
      if (tag === editTags.compactPointer) edit.sized();
      if (tag === editTags.deletedTable) tables.delete(edit.varint());
      if (tag === editTags.newTable) {
        tables.add(edit.varint());
        // Its size, and its first and last key.
        edit.varint();
        edit.sized();
        edit.sized();
      }
    }
  if (firstLog === null) throw new RangeError('no log');
  return { tables: [...tables], firstLog };
}

function requireChecksum(bytes: Buffer, stored: number): void {
  if (maskedCrc32c(bytes) !== stored) throw new RangeError('wrong checksum');
}

function batchWrites(record: Buffer): readonly Write[] {
  const batch = new ByteCursor(record);
  const writes: Write[] = [];
  for (let sequence = batch.take(12).readBigUInt64LE(); !batch.isAtEnd(); sequence += 1n) {
    const isDeletion = batch.varint() === 0;
    writes.push({ sequence, key: batch.sized(), value: isDeletion ? null : batch.sized() });
  }
  return writes;
}

const tableMagic = 0xdb47_7524_8b80_fb57n;

function tableWrites(file: Buffer): readonly Write[] {
  if (file.readBigUInt64LE(file.length - 8) !== tableMagic) throw new RangeError('no table');
  const footer = new ByteCursor(file.subarray(-48));
  // The block of filters comes before the index.
  blockEntries(file, footer);
  return blockEntries(file, footer)
    .flatMap(({ value }) => blockEntries(file, new ByteCursor(value)))
    .map(({ key, value }) => {
      const tag = key.readBigUInt64LE(key.length - 8);
      return { key: key.subarray(0, -8), sequence: tag >> 8n, value: tag % 256n === 0n ? null : value };
    });
}

/** `handle` is at the offset and the size of the block. */
function blockEntries(file: Buffer, handle: ByteCursor): readonly Record<'key' | 'value', Buffer>[] {
  const start = handle.varint();
  const end = start + handle.varint();
  requireChecksum(file.subarray(start, end + 1), file.readUInt32LE(end + 1));
  const stored = file.subarray(start, end);
  const block = file.readUInt8(end) === 0 ? stored : Buffer.from(uncompress(stored));
  const restarts = block.readUInt32LE(block.length - 4);
  const cursor = new ByteCursor(block.subarray(0, -4 * (restarts + 1)));
  const entries = [];
  for (let key = Buffer.alloc(0); !cursor.isAtEnd();) {
    const [shared, own, valueSize] = [cursor.varint(), cursor.varint(), cursor.varint()];
    key = Buffer.concat([key.subarray(0, shared), cursor.take(own)]);
    entries.push({ key, value: cursor.take(valueSize) });
  }
  return entries;
}
