// A file that the operator has brought to this machine, in a folder or in an archive.

import { createReadStream, type Stats } from 'node:fs';
import type { DiskFile } from '../../storage/disk/disk-files.js';

export interface LocalFile extends Pick<DiskFile, 'size' | 'bytes' | 'changedAt' | 'identity'> {
  /** Within the folder or the archive, such as `data/version-2/snapshot.0`. */
  readonly path: string;
  readonly read: (from: number, to: number) => AsyncIterable<Buffer>;
}

/** The files can't be used. The message is a clause that follows their name: `has no …`, `is cut off`. */
export class LocalBackupError extends Error {
  readonly remedy: string;
  /** `not-judged`: the files can be good. */
  readonly fault: 'bad-files' | 'not-judged';

  constructor(clause: string, remedy: string, fault: LocalBackupError['fault'] = 'bad-files') {
    super(clause);
    this.remedy = remedy;
    this.fault = fault;
  }
}

/** For a reader that takes what is left of damaged files. `clause`: as the message of a {@link LocalBackupError}. */
export type OnDamage = (clause: string) => void;

export const chunkBytes: number = 1024 ** 2;
/** A server without autopurge has some thousand files. */
export const maxLocalFiles = 100_000;

/** The file at `place` on this machine. */
export function localFile(
  place: string,
  path: string,
  { size, blocks, mtimeMs, dev, ino }: Stats,
): LocalFile {
  return {
    path,
    size,
    bytes: Math.min(size, blocks * 512),
    changedAt: Math.max(0, Math.round(mtimeMs)),
    identity: `${dev}:${ino}`,
    async *read(from, to) {
      if (from < to) yield* createReadStream(place, { start: from, end: to - 1, highWaterMark: chunkBytes });
    },
  };
}
