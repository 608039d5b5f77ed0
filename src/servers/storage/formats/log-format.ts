// Finds the valid records of a transaction log. ../java/ScanData.java does the same on a host.
//
// A record (`FileTxnLog.append`, the same from 3.4 to 3.9) has: the Adler-32 checksum of its content as 8 bytes, the
// length of the content as 4 bytes, the content, and the byte 0x42. The content begins with the session (8 bytes), the
// client's number of the request (4), the zxid (8), the time (8) and the type (4). From 3.6, it ends with the version
// (4) and the value (8) of the digest that the leader's tree had after the transaction.

import { adler32 } from './adler32.js';
import { ByteWindow, longIn } from './byte-window.js';

/** The first bytes of each log: `ZKLG`, the version 2, and a database id that is always 0. */
export const logHeader: Buffer = Buffer.from('ZKLG\0\0\0\u0002\0\0\0\0\0\0\0\0', 'latin1');
export const recordPrefixBytes = 12;
export const transactionHeaderBytes = 32;
/** A record is so much longer than its content. */
export const recordFrameBytes: number = recordPrefixBytes + 1;
const endOfRecord = 0x42;
/** 128 times ZooKeeper's default limit. A damaged length must not make the reader hold more than this. */
const maxContentBytes = 128 * 1024 ** 2;
const createSession = -10;
const digestBytes = 12;
/** `DigestCalculator.DIGEST_VERSION` of 3.6 to 3.9. */
export const digestVersion = 2;

/** `at`: the leader's time of the transaction, in ms since 1970. */
export interface TimedZxid {
  readonly zxid: bigint;
  readonly at: number;
}

/** Valid records that follow each other in a log, each with the next zxid. */
export interface RecordRun {
  readonly first: TimedZxid;
  readonly last: TimedZxid;
  /** The places of its first byte, and behind its last one. */
  readonly from: number;
  readonly to: number;
  /** The digest of the tree before the run. Known only if its first transaction opens a session, and so changes no znode. */
  readonly digestBefore: string | null;
  readonly digestAfter: string | null;
  /** The length of its longest content. */
  readonly longestBytes: number;
}

/** What follows the last valid record of a log. */
export interface LogEnd {
  /** The place behind the last byte that is not zero. ZooKeeper fills the rest of a log with zeros. */
  readonly contentEnd: number;
  /** The length that the bytes after the last valid record claim for their content. */
  readonly claimedBytes: number;
}

export interface LogScan extends LogEnd {
  readonly kind: 'log';
  readonly hasHeader: boolean;
  readonly runs: readonly RecordRun[];
}

/** The latest time that a `Date` can have. */
const maxTimeMs = 8.64e15;

export function timedZxid(zxid: bigint, time: bigint): TimedZxid {
  return { zxid, at: Math.min(Math.max(Number(time), 0), maxTimeMs) };
}

/** The zxid and the time in the content of a record. */
export function timedZxidIn(content: Buffer): TimedZxid {
  const time = content.readInt32BE(20) * 2 ** 32 + content.readUInt32BE(24);
  return { zxid: longIn(content, 12), at: Math.min(Math.max(time, 0), maxTimeMs) };
}

/** The type in the content of a record: see `ZooDefs.OpCode`. */
export function transactionType(content: Buffer): number {
  return content.readInt32BE(28);
}

/** The id of the client's session in the content of a record. */
export function sessionIn(content: Buffer): bigint {
  return longIn(content, 0);
}

export function opensSession(content: Buffer): boolean {
  return transactionType(content) === createSession;
}

/** The first bytes of the content of a record. `at`: in ms since 1970. */
export function transactionHeader({
  session,
  zxid,
  at,
  type,
}: TimedZxid & { readonly session: bigint; readonly type: number }): Buffer {
  const header = Buffer.alloc(transactionHeaderBytes);
  header.writeBigInt64BE(session);
  header.writeBigInt64BE(zxid, 12);
  header.writeBigInt64BE(BigInt(Math.round(at)), 20);
  header.writeInt32BE(type, 28);
  return header;
}

/** A whole log with these transactions. */
export function logWithRecords(contents: readonly Buffer[]): Buffer {
  const records = contents.flatMap((content) => {
    const prefix = Buffer.alloc(recordPrefixBytes);
    prefix.writeUInt32BE(adler32(content), 4);
    prefix.writeInt32BE(content.length, 8);
    return [prefix, content, Buffer.of(endOfRecord)];
  });
  return Buffer.concat([logHeader, ...records]);
}

/** Only a file that is no log has more runs than this. They are then not listed, and count as damage. */
const maxRuns = 10_000;

/** `start`: the place of the first chunk in the log. It can be within a record. `visit` gets the content of each valid one. */
export async function scanLog(
  chunks: AsyncIterable<Buffer>,
  start = 0,
  visit?: (content: Buffer) => void,
): Promise<LogScan> {
  const window = new ByteWindow(chunks, start);
  const hasWholeHeader = start === 0 && (await window.hold(logHeader.length));
  const hasHeader = hasWholeHeader && logHeader.compare(window.bytes, 0, 4, 0, 4) === 0;
  if (hasWholeHeader) await window.skip(logHeader.length);
  const runs: RecordRun[] = [];
  // Of most records, only the zxid and the length are read.
  let open: OpenRun | undefined;
  const end = await forEachRecord(window, (content, from) => {
    visit?.(content);
    const zxid = longIn(content, 12);
    if (open?.to !== from || open.zxid + 1n !== zxid) {
      if (open !== undefined && runs.length < maxRuns) runs.push(closedRun(open));
      open = { first: content, last: content, zxid, from, to: from, longestBytes: 0 };
    }
    open.last = content;
    open.zxid = zxid;
    open.to = from + content.length + recordFrameBytes;
    open.longestBytes = Math.max(open.longestBytes, content.length);
  });
  if (open !== undefined && runs.length < maxRuns) runs.push(closedRun(open));
  return { kind: 'log', hasHeader, runs, ...end };
}

/** `first` and `last`: the contents of these records. `zxid`: that of the last one. */
interface OpenRun {
  readonly first: Buffer;
  last: Buffer;
  zxid: bigint;
  readonly from: number;
  to: number;
  longestBytes: number;
}

function closedRun({ first, last, from, to, longestBytes }: OpenRun): RecordRun {
  const hasDigest = opensSession(first) && first.length === transactionHeaderBytes + 4 + digestBytes;
  const digests = { digestBefore: hasDigest ? digestIn(first) : null, digestAfter: digestIn(last) };
  return { first: timedZxidIn(first), last: timedZxidIn(last), from, to, longestBytes, ...digests };
}

export function digestIn(content: Buffer): string | null {
  const at = content.length - digestBytes;
  return at >= transactionHeaderBytes && content.readInt32BE(at) === digestVersion
    ? content.readBigInt64BE(at + 4).toString()
    : null;
}

const leastBytes = recordFrameBytes + transactionHeaderBytes;

/** Calls `visit` with the content and the place of each valid record. After other bytes, it searches the next record. */
export async function forEachRecord(
  window: ByteWindow,
  visit: (content: Buffer, place: number) => void,
): Promise<LogEnd> {
  let [recordEnd, contentEnd, claimedBytes] = [window.place, window.place, 0];
  for (let hasMore = true; ;) {
    if (hasMore && window.held < leastBytes) hasMore = await window.hold(leastBytes);
    if (window.held === 0) return { contentEnd, claimedBytes };
    const length = window.held < leastBytes ? 0 : plausibleLength(window.bytes, window.at);
    if (hasMore && window.held < recordFrameBytes + length)
      hasMore = await window.hold(recordFrameBytes + length);
    const { bytes, at, place, held } = window;
    visitHeldRecords(window, visit);
    if (window.at > at) {
      [recordEnd, contentEnd, claimedBytes] = [window.place, window.place, 0];
      continue;
    }
    if (place === recordEnd && held >= recordPrefixBytes) claimedBytes = bytes.readUInt32BE(at + 8);
    const zeros = zerosAt(bytes, at);
    if (zeros === 0) contentEnd = place + 1;
    // The length of a record is not zero, so a record begins at most 11 zeros before other bytes.
    window.at += Math.max(1, zeros - (recordPrefixBytes - 1));
  }
}

/** Up to the first bytes that are no whole and valid record. */
function visitHeldRecords(window: ByteWindow, visit: (content: Buffer, place: number) => void): void {
  while (window.held >= leastBytes) {
    const length = plausibleLength(window.bytes, window.at);
    const content = length === 0 ? null : validContent(window.bytes, window.at, length);
    if (content === null) return;
    visit(content, window.place);
    window.at += recordFrameBytes + length;
  }
}

const zeroBlock = Buffer.alloc(4096);

/** How many zeros begin here. A log ends with up to 64 MB of them. */
function zerosAt(bytes: Buffer, start: number): number {
  let at = start;
  while (bytes[at] === 0)
    at +=
      (at - start) % zeroBlock.length === 0 &&
      at > start &&
      zeroBlock.equals(bytes.subarray(at, at + zeroBlock.length))
        ? zeroBlock.length
        : 1;
  return at - start;
}

/** The length of the content if a record can begin here, otherwise 0. */
function plausibleLength(bytes: Buffer, at: number): number {
  if (bytes.readInt32BE(at) !== 0) return 0;
  const [length, type] = [bytes.readInt32BE(at + 8), bytes.readInt32BE(at + recordPrefixBytes + 28)];
  const isPlausible = length >= transactionHeaderBytes && length <= maxContentBytes;
  return isPlausible && type !== 0 && Math.abs(type) < 128 ? length : 0;
}

function validContent(bytes: Buffer, at: number, length: number): Buffer | null {
  const start = at + recordPrefixBytes;
  if (bytes[start + length] !== endOfRecord) return null;
  const content = bytes.subarray(start, start + length);
  return adler32(content) === bytes.readUInt32BE(at + 4) ? content : null;
}
