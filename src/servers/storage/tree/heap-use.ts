// How much of a server's heap znodes and transactions take. Pure.
//
// The sizes are those of a 64-bit Java with compressed references and one byte for each character. No Java needs less.

/** `bytes` under each garbage collector. G1 loses `regionBytes` too, if its regions have 1 MB. */
export interface HeapUse {
  readonly bytes: number;
  readonly regionBytes: number;
}

/** The most that a server holds at one time. It keeps its last transactions, and some versions also a copy of their values. */
export interface HeapPeaks {
  readonly withCopies: HeapUse;
  readonly withoutCopies: HeapUse;
}

/** `DataNode`, `StatPersisted`, the strings of the path and of the name, and an entry in a map for each. */
const bytesPerZnode = 280;
/** The `HashSet` of its children. */
const bytesPerParent = 110;
export const smallRegionBytes = 1024 ** 2;

/** Without its value. `slash`: the place of the last one. */
export function znodeHeapBytes(path: string, slash: number = path.lastIndexOf('/')): number {
  return bytesPerZnode + 2 * path.length - slash;
}

/** No object lies in two regions, unless it is larger than half of one. It then shares its regions with no other. */
function lostInRegions(valueBytes: number): number {
  const bytes = valueBytes + 16;
  const taken =
    2 * bytes > smallRegionBytes
      ? Math.ceil(bytes / smallRegionBytes) * smallRegionBytes
      : smallRegionBytes / Math.floor(smallRegionBytes / bytes);
  return Math.floor(taken - bytes);
}

/** A sum. With the `sign` -1, a method takes back what it has added. */
export class HeapCount implements HeapUse {
  bytes = 0;
  regionBytes = 0;

  addValue(valueBytes: number, sign = 1): void {
    this.bytes += sign * valueBytes;
    this.regionBytes += sign * lostInRegions(valueBytes);
  }

  addZnode(path: string, valueBytes: number, sign = 1): void {
    this.bytes += sign * znodeHeapBytes(path);
    this.addValue(valueBytes, sign);
  }

  addParent(): void {
    this.bytes += bytesPerParent;
  }
}

export function addedUse(a: HeapUse, b: HeapUse): HeapUse {
  return { bytes: a.bytes + b.bytes, regionBytes: a.regionBytes + b.regionBytes };
}

export function largerUse(a: HeapUse, b: HeapUse): HeapUse {
  return a.bytes + a.regionBytes >= b.bytes + b.regionBytes ? a : b;
}
