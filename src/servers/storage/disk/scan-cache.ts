// Hands the reading of a disk from the deep check to the backup that follows it, so that Java scans the files only once.

import type { DiskOwner } from './host-disk.js';
import type { DiskReading } from './read-disk.js';

type Disk = Pick<DiskOwner, 'address' | 'paths'>;
type Reading = DiskReading & { readonly kind: 'read' };

export interface ScanCache {
  readonly remember: (disk: Disk, reading: Reading) => void;
  /** Each reading is given out once. Undefined: the caller must read the disk itself. */
  readonly take: (disk: Disk) => Reading | undefined;
}

/** A later backup reads the disk again: there can be a newer snapshot, which needs fewer logs. */
const validMs = 60_000;

export function scanCache(elapsedMs = (): number => performance.now()): ScanCache {
  const readings = new Map<string, { readonly reading: Reading; readonly atMs: number }>();
  return {
    remember: (disk, reading) => void readings.set(keyOf(disk), { reading, atMs: elapsedMs() }),
    take: (disk) => {
      const found = readings.get(keyOf(disk));
      readings.delete(keyOf(disk));
      return found !== undefined && elapsedMs() - found.atMs < validMs ? found.reading : undefined;
    },
  };
}

/** The check reads the folders in `zoo.cfg`, and the backup those in the cluster file. */
function keyOf({ address, paths }: Disk): string {
  return JSON.stringify([address, paths.data, paths.log]);
}
