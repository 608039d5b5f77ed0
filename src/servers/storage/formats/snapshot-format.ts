// Verifies a snapshot, plain or compressed. ../java/ScanData.java does the same on a host.
//
// The tree is followed by a seal (`SnapStream.sealStream`): the Adler-32 checksum of all bytes before it as 8 bytes, and
// the string "/". From 3.6, the zxid and the digest of the tree at the end of the snapshot follow, with a second seal.
// From 3.9, that zxid follows once more, with a third seal. So the last seal covers the whole file.

import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { uncompress } from 'snappyjs';
import { adler32 } from './adler32.js';
import { ByteWindow, FormatError } from './byte-window.js';
import { digestVersion } from './log-format.js';

export type SnapshotScan =
  /** `tail`: its last bytes, for {@link snapshotEnd}. */
  | { readonly kind: 'snapshot'; readonly tail: Buffer }
  /** `incomplete`: it has no seal at its end. A server can be writing it now. */
  | { readonly kind: 'incomplete' | 'corrupt' };

const sealBytes = 13;
const digestPartBytes = 20;
const zxidPartBytes = 8;
export const snapshotTailBytes: number = 3 * sealBytes + digestPartBytes + zxidPartBytes;

export async function scanSnapshot(name: string, chunks: AsyncIterable<Buffer>): Promise<SnapshotScan> {
  let [sum, tail]: [number, Buffer] = [1, Buffer.alloc(0)];
  try {
    for await (const chunk of uncompressed(name, chunks)) {
      const isShort = chunk.length < snapshotTailBytes;
      const bytes = isShort ? Buffer.concat([tail, chunk]) : chunk;
      if (!isShort) sum = adler32(tail, sum);
      tail = bytes.subarray(-snapshotTailBytes);
      sum = adler32(bytes.subarray(0, bytes.length - tail.length), sum);
    }
  } catch (error) {
    if (error instanceof FormatError || zlibCode(error) === 'Z_BUF_ERROR') return { kind: 'incomplete' };
    if (isCompressionFault(error)) return { kind: 'corrupt' };
    throw error;
  }
  if (!endsWithSeal(tail, tail.length)) return { kind: 'incomplete' };
  const isRight = adler32(tail.subarray(0, -sealBytes), sum) === tail.readUInt32BE(tail.length - 9);
  return isRight ? { kind: 'snapshot', tail } : { kind: 'corrupt' };
}

/** Whether {@link uncompressed} has met bytes that its method can't unpack. */
export function isCompressionFault(error: unknown): boolean {
  return error instanceof SnappyError || zlibCode(error) !== null;
}

/** Null for an error that zlib has not raised. */
export function zlibCode(error: unknown): string | null {
  return error instanceof Error && 'code' in error && String(error.code).startsWith('Z_')
    ? String(error.code)
    : null;
}

function endsWithSeal(bytes: Buffer, end: number): boolean {
  const at = end - sealBytes;
  return at >= 0 && bytes.readInt32BE(at) === 0 && bytes.readInt32BE(at + 8) === 1 && bytes[at + 12] === 0x2f;
}

/**
 * The last transaction that the server had applied when it finished the snapshot, and the digest after it. Clients write
 * meanwhile, so this zxid can be higher than the one in the name. Null before 3.6, with `digest.enabled=false`,
 * and if the server has applied no transaction since it has loaded its tree.
 */
export function snapshotEnd(tail: Buffer): { readonly zxid: bigint; readonly digest: string | null } | null {
  for (const after of [sealBytes, 2 * sealBytes + zxidPartBytes]) {
    const at = tail.length - after - digestPartBytes;
    if (!endsWithSeal(tail, at) || !endsWithSeal(tail, at + digestPartBytes + sealBytes)) continue;
    if (tail.readBigInt64BE(at) === 0n) return null;
    const isKnown = tail.readInt32BE(at + 8) === digestVersion;
    return {
      zxid: tail.readBigInt64BE(at),
      digest: isKnown ? tail.readBigInt64BE(at + 12).toString() : null,
    };
  }
  return null;
}

/** The zxid at the end of a snapshot. From 3.9, one without a digest has it too. Null: it has none. */
export function recordedZxid(tail: Buffer): bigint | null {
  const at = tail.length - sealBytes - zxidPartBytes;
  const zxid = snapshotEnd(tail)?.zxid ?? (endsWithSeal(tail, at) ? tail.readBigInt64BE(at) : 0n);
  return zxid > 0n ? zxid : null;
}

/** What follows the first seal. The settings of a server decide what it writes there, and what it expects. */
export interface SnapshotParts {
  readonly hasDigest: boolean;
  readonly hasLastZxid: boolean;
}

/** Reads to the end of the snapshot. `window` is at its first seal. */
export async function snapshotParts(window: ByteWindow): Promise<SnapshotParts> {
  await window.hold(snapshotTailBytes + 1);
  const [bytes, ofZxid] = [window.held - sealBytes, zxidPartBytes + sealBytes];
  return { hasDigest: bytes > ofZxid, hasLastZxid: bytes === ofZxid || window.held === snapshotTailBytes };
}

/** The content of the snapshot with this name. Its ending names the compression (`SnapStream.getStreamMode`). */
export function uncompressed(name: string, chunks: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
  if (name.endsWith('.snappy')) return snappyBlocks(chunks);
  // An error of either stream reaches the reader of the last one.
  return name.endsWith('.gz')
    ? pipeline(Readable.from(chunks, { objectMode: false }), createGunzip(), () => undefined)
    : chunks;
}

class SnappyError extends Error {}

const snappyMagic = Buffer.from('\u0082SNAPPY\0', 'latin1');
/** `SnappyOutputStream` writes blocks of 32 kB. */
const maxBlockBytes = 1024 ** 2;

/** `SnappyOutputStream`: a header of 16 bytes, then blocks, each after its length. */
async function* snappyBlocks(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const window = new ByteWindow(chunks);
  try {
    if (!(await window.take(16)).subarray(0, snappyMagic.length).equals(snappyMagic)) throw new SnappyError();
    while (await window.hold(1)) {
      const length = (await window.take(4)).readInt32BE();
      if (length <= 0 || length > maxBlockBytes) throw new SnappyError();
      yield snappyBlock(await window.take(length));
    }
  } finally {
    await window.close();
  }
}

function snappyBlock(block: Buffer): Buffer {
  try {
    return uncompress(block, maxBlockBytes);
  } catch {
    throw new SnappyError();
  }
}
