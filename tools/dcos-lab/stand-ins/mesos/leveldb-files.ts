// Writes records as Mesos stores them, so that `succession recover` can read a replica of the stand-in.

import { maskedCrc32c } from '../../../../src/platforms/dcos/recovery/mesos/crc32c.js';
import type { LogRecord } from './replica.js';

const blockSize = 32_768;
const statusNumbers = { VOTING: 1, RECOVERING: 2, STARTING: 3, EMPTY: 4 };

/** The stand-in itself never truncates its log. */
export type StoredRecord =
  LogRecord | { readonly position: number; readonly truncateTo: number } | { readonly tombstone: number };

/** A LevelDB without tables. */
export function levelDbFiles(records: readonly StoredRecord[]): ReadonlyMap<string, Buffer> {
  const batches = records.flatMap(keyAndValue).map(([key, value], index) => {
    const header = Buffer.alloc(12);
    header.writeUInt32LE(index + 1);
    header.writeUInt32LE(1, 8);
    return Buffer.concat([
      header,
      Buffer.of(1),
      sized(Buffer.from(String(key).padStart(10, '0'))),
      sized(value),
    ]);
  });
  return new Map([
    ['000003.log', framed(batches)],
    ['MANIFEST-000002', framed([Buffer.of(2, 3)])],
    ['CURRENT', Buffer.from('MANIFEST-000002\n')],
  ]);
}

function keyAndValue(record: StoredRecord): readonly (readonly [number, Buffer])[] {
  if ('status' in record)
    return [[0, message({ 1: 3, 4: message({ 1: statusNumbers[record.status], 2: 0 }) })]];
  if ('truncateTo' in record) return [action(record.position, { 8: message({ 1: record.truncateTo }) })];
  if ('tombstone' in record) return [action(record.tombstone, { 6: message({ 1: 1 }) })];
  if (!('entry' in record) || record.entry.value === '') return [];
  const { position, performed, value } = record.entry;
  // In Mesos, position 0 has no write.
  return [action(position + 1, { 3: performed ?? 0, 7: message({ 1: Buffer.from(value) }) })];
}

type Fields = Readonly<Record<number, number | Buffer>>;

function action(position: number, fields: Fields): readonly [number, Buffer] {
  return [position + 1, message({ 1: 2, 3: message({ 1: position, ...fields }) })];
}

function message(fields: Fields): Buffer {
  return Buffer.concat(
    Object.entries(fields).flatMap(([field, value]) =>
      typeof value === 'number'
        ? [varint(Number(field) * 8), varint(value)]
        : [varint(Number(field) * 8 + 2), sized(value)],
    ),
  );
}

function varint(value: number): Buffer {
  return value < 128
    ? Buffer.of(value)
    : Buffer.concat([Buffer.of(128 + (value % 128)), varint(Math.floor(value / 128))]);
}

function sized(bytes: Buffer): Buffer {
  return Buffer.concat([varint(bytes.length), bytes]);
}

function framed(records: readonly Buffer[]): Buffer {
  const parts: Buffer[] = [];
  let room = blockSize;
  for (const record of records)
    for (let at = 0; at < record.length;) {
      if (room < 7) {
        parts.push(Buffer.alloc(room));
        room = blockSize;
      }
      const piece = record.subarray(at, at + room - 7);
      const [whileOpen, atEnd] = at === 0 ? ([2, 1] as const) : ([3, 4] as const);
      at += piece.length;
      const fragment = Buffer.concat([
        Buffer.alloc(6),
        Buffer.of(at < record.length ? whileOpen : atEnd),
        piece,
      ]);
      fragment.writeUInt32LE(maskedCrc32c(fragment.subarray(6)));
      fragment.writeUInt16LE(piece.length, 4);
      parts.push(fragment);
      room -= fragment.length;
    }
  return Buffer.concat(parts);
}
