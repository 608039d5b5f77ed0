// Whether the heap of a running server has room for its data. Pure.

import { type MemberFinding, memberFinding } from '../../../engine/contract/member-checks.js';
import { bytesWords } from '../../../model/wording.js';
import { heapBytesOf } from '../../member/heap-size.js';
import { type CheckedMember, restartRemedy } from '../../member/read-server.js';

/** A node takes about this much of the heap besides its path and its data. */
const bytesPerNode = 400;

/**
 * A server also keeps its last 500 transactions, and needs room for a snapshot that it receives. With nodes of 1 MB,
 * a server with a heap of 256 MB has failed at 123 MB of data.
 */
export function heapFindings({ address, host, service }: CheckedMember): readonly MemberFinding[] {
  const heapBytes = heapBytesOf(host.options, '-Xmx');
  const usedBytes = (service.dataBytes ?? host.snapshotBytes) + (service.nodeCount ?? 0) * bytesPerNode;
  if (heapBytes === undefined || 3 * usedBytes <= heapBytes) return [];
  const seen = `its data take about ${bytesWords(usedBytes)} of a heap of ${bytesWords(heapBytes)}`;
  const remedy = restartRemedy(
    address,
    `raise its option -Xmx to ${bytesWords(4 * usedBytes)} or more, then restart it`,
  );
  return [memberFinding('small-heap', address, seen, remedy)];
}
