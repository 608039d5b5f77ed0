// Whether the heap of a running server, and that of its next start, has room for its data. Pure.

import { type MemberFinding, memberFinding } from '../../../engine/contract/member-checks.js';
import { bytesWords } from '../../../model/wording.js';
import { heapBytesOf } from '../../member/heap-size.js';
import type { ConfiguredMember } from '../../member/read-member.js';
import { type CheckedMember, restartRemedy } from '../../member/read-server.js';

/** A node takes about this much of the heap besides its path and its data. */
const bytesPerNode = 400;

/** `snapshotBytes` counts if the server does not report the size of its data. */
export function dataHeapBytes(
  { dataBytes, nodeCount }: CheckedMember['service'],
  snapshotBytes: number,
): number {
  return (dataBytes ?? snapshotBytes) + (nodeCount ?? 0) * bytesPerNode;
}

/**
 * A server also keeps its last 500 transactions, and needs room for a snapshot that it receives. With nodes of 1 MB,
 * a server with a heap of 256 MB has failed at 123 MB of data.
 */
export function neededHeapBytes({ service, host }: Pick<CheckedMember, 'service' | 'host'>): number {
  return 3 * dataHeapBytes(service, host.snapshotBytes);
}

export function heapFindings({
  address,
  host,
  service,
  next,
}: CheckedMember & Partial<Pick<ConfiguredMember, 'next'>>): readonly MemberFinding[] {
  const usedBytes = dataHeapBytes(service, host.snapshotBytes);
  const runningBytes = heapBytesOf(host.options, '-Xmx') ?? Infinity;
  const heapBytes = Math.min(runningBytes, heapBytesOf(next?.all ?? [], '-Xmx') ?? Infinity);
  if (neededHeapBytes({ service, host }) <= heapBytes) return [];
  const heap = `a heap of ${bytesWords(heapBytes)}`;
  const seen = `its data take about ${bytesWords(usedBytes)}${heapBytes < runningBytes ? `, and its next start gets ${heap}` : ` of ${heap}`}`;
  const remedy = restartRemedy(
    address,
    `see what fills the heap with \`succession tree\`. Or raise its option -Xmx to ${bytesWords(4 * usedBytes)} or more, then restart it`,
  );
  return [memberFinding('small-heap', address, seen, remedy)];
}
