// Whether the heap of a running server has room for its data. Pure.

import { type MemberFinding, memberFinding } from '../../engine/contract/member-checks.js';
import { bytesWords } from '../../model/wording.js';
import { type CheckedMember, restartRemedy } from '../read/read-server.js';

/** A node takes about this much of the heap besides its path and its data. */
const bytesPerNode = 400;
const bytesOfUnit: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

/** The size in the last such option. */
export function heapBytesOf(options: readonly string[], name: '-Xms' | '-Xmx'): number | undefined {
  const option = options.findLast((text) => text.startsWith(name)) ?? '';
  const [, size, unit = ''] = /^-Xm[sx](\d+)([kmg]?)$/i.exec(option) ?? [];
  return size === undefined ? undefined : Number(size) * (bytesOfUnit[unit.toLowerCase()] ?? 1);
}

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
