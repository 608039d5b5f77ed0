// The records of a log or a manifest of LevelDB (doc/log_format.md and db/log_reader.cc in google/leveldb). Pure.
//
// A crash can tear the last write: the file is short, or some of its sectors are zeros. That write was never acknowledged,
// because Mesos syncs first (src/log/leveldb.cpp). Mesos opens LevelDB without `paranoid_checks`, so LevelDB drops each broken
// record of a log. Here only the last write may be broken: an earlier one was perhaps acknowledged.

import { maskedCrc32c } from './crc32c.js';

const blockSize = 32_768;
const headerSize = 7;
const types = { zero: 0, whole: 1, first: 2, middle: 3, last: 4 };

/** A record has one fragment in each block that it touches. `at`, `end` and `blockEnd` are offsets in the file. */
type Fragment = Readonly<Record<'at' | 'end' | 'blockEnd' | 'type' | 'checksum', number>>;

/** The complete records. Throws `RangeError` for damage that a torn last write does not explain. */
export function recordsIn(file: Buffer, kind: 'log' | 'manifest'): readonly Buffer[] {
  const records: Buffer[] = [];
  const parts: Buffer[] = [];
  for (let fragment = fragmentAt(file, 0); fragment !== null; fragment = fragmentAt(file, fragment.end)) {
    if (!isIntact(file, fragment)) {
      const isTorn =
        kind === 'log' ? looksTorn(file, fragment) : endsManifest(file, fragment, parts.length > 0);
      if (!isTorn || hasLaterRecord(file, fragment)) throw new RangeError(`broken record at ${fragment.at}`);
      break;
    }
    parts.push(file.subarray(fragment.at + headerSize, fragment.end));
    if (fragment.type === types.whole || fragment.type === types.last)
      records.push(Buffer.concat(parts.splice(0)));
  }
  return records;
}

/** Skips the end of a block that has no room for a header. Null at the end of the file. */
function fragmentAt(file: Buffer, at: number): Fragment | null {
  const blockEnd = at - (at % blockSize) + blockSize;
  if (at + headerSize > file.length) return null;
  if (at + headerSize > blockEnd) return fragmentAt(file, blockEnd);
  const end = at + headerSize + file.readUInt16LE(at + 4);
  return { at, end, blockEnd, type: file.readUInt8(at + 6), checksum: file.readUInt32LE(at) };
}

function isIntact(file: Buffer, { at, end, blockEnd, type, checksum }: Fragment): boolean {
  if (type === types.zero || type > types.last || end > Math.min(blockEnd, file.length)) return false;
  return maskedCrc32c(file.subarray(at + headerSize - 1, end)) === checksum;
}

/** False for foreign bytes, which can have replaced any number of writes. */
function looksTorn(file: Buffer, { end, blockEnd, type, checksum }: Fragment): boolean {
  if (end > blockEnd || type > types.last) return false;
  const hasHole = type === types.zero || checksum === 0 || file[end - 1] === 0;
  const continues = (type === types.first || type === types.middle) && end === blockEnd;
  return hasHole || continues || isZeroFrom(file, end);
}

/** LevelDB does not open a database with a wrong checksum in its manifest (`VersionSet::Recover`). */
function endsManifest(file: Buffer, { at, end, blockEnd }: Fragment, isInRecord: boolean): boolean {
  return (end > file.length && end <= blockEnd) || (!isInRecord && isZeroFrom(file, at + 4));
}

/** The length of a broken fragment can be wrong too, so the search tries each offset. */
function hasLaterRecord(file: Buffer, broken: Fragment): boolean {
  for (let fragment = fragmentAt(file, broken.at + 1); fragment !== null;) {
    const isFragment = isIntact(file, fragment);
    if (isFragment && (fragment.type === types.whole || fragment.type === types.first)) return true;
    fragment = fragmentAt(file, isFragment ? fragment.end : fragment.at + 1);
  }
  return false;
}

function isZeroFrom(file: Buffer, at: number): boolean {
  return file.subarray(at).every((byte) => byte === 0);
}
