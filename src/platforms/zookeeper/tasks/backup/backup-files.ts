// Which files of `version-2` restore a server.

import { logsAfter, newestFirst, parseFileName } from '../../../../servers/disk/disk-files.js';

/** A snapshot, a transaction log or the folder of a backup, with its size. `disk` identifies its file system. */
export interface DataFile {
  readonly name: string;
  readonly bytes: number;
  readonly disk: string;
}

/** The free space of the file system that has this folder. */
export interface FreeSpace {
  readonly disk: string;
  readonly bytes: number;
  readonly folder: string;
}

/** Parses `DISK BYTES NAME`. */
export function dataFile(line: string): DataFile {
  const [disk = '', bytes, ...name] = line.split(' ');
  return { name: name.join(' '), bytes: Number(bytes), disk };
}

/** Parses `DISK KIB FOLDER`. */
export function freeSpace(line: string): FreeSpace {
  const [disk = '', kib, ...folder] = line.split(' ');
  return { disk, bytes: Number(kib) * 1024, folder: folder.join(' ') };
}

/** The snapshot that was verified, and the logs that a server reads after it. Without such a snapshot, all files. */
export function filesToKeep(files: readonly DataFile[], verified: string | null): readonly DataFile[] {
  const named = files.flatMap((file) => {
    const parsed = parseFileName(file.name);
    return parsed === null ? [] : [{ ...parsed, file }];
  });
  const start = named.find(({ name }) => name === verified);
  const snapshots = start === undefined ? newestFirst(named, 'snapshot') : [start];
  return [...snapshots, ...logsAfter(named, start?.zxid ?? 0n)].map(({ file }) => file);
}

/** Why there is no space for copies of the files; null: there is. ZooKeeper stops on a full disk, so half of the space stays free. */
export function lackOfSpace(files: readonly DataFile[], free: readonly FreeSpace[]): string | null {
  for (const { disk, bytes, folder } of free) {
    const needed = bytesOn(disk, files);
    if (needed * 2 > bytes)
      return `${folder} has ${megabytes(bytes)} free, and needs ${megabytes(needed * 2)}: twice the size of the copies`;
  }
  return null;
}

/** How a backup gets its space. */
export type Room =
  | { readonly kind: 'enough'; readonly obsolete: readonly string[] }
  | { readonly kind: 'lacking'; readonly reason: string };

/**
 * The fewest of the `earlier` backups that must go, the oldest first. If even all of them would not free enough space,
 * none goes. What an interrupted attempt of `run` has left is deleted in any case.
 */
export function roomFor(
  run: string,
  files: readonly DataFile[],
  free: readonly FreeSpace[],
  earlier: readonly DataFile[],
): Room {
  const names = [...new Set(earlier.map(({ name }) => name))].filter((name) => name !== run).sort();
  for (let count = 0; ; count += 1) {
    const obsolete = names.slice(0, count);
    const deleted = earlier.filter(({ name }) => name === run || obsolete.includes(name));
    const freed = free.map((space) => ({ ...space, bytes: space.bytes + bytesOn(space.disk, deleted) }));
    const reason = lackOfSpace(files, freed);
    if (reason === null) return { kind: 'enough', obsolete };
    if (count === names.length)
      return {
        kind: 'lacking',
        reason: count === 0 ? reason : `even without its earlier backups, ${reason}`,
      };
  }
}

function bytesOn(disk: string, files: readonly DataFile[]): number {
  return files.reduce((sum, file) => sum + (file.disk === disk ? file.bytes : 0), 0);
}

/** Bytes as whole MB, rounded up. */
export function megabytes(bytes: number): string {
  return `${Math.ceil(bytes / 1024 / 1024)} MB`;
}
