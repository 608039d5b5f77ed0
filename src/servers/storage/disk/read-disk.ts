// Reads a set of snapshots and logs to its end. Read-only. disk-content.ts says what they hold.

import { bytesWords } from '../../../model/wording.js';
import { type DiskContent, diskContent, filesToScan, partBytes, type Scans } from './disk-content.js';
import {
  type DiskFile,
  type DiskFiles,
  DiskUnknownError,
  type FileScan,
  sizeOf,
  UnreadableFileError,
} from './disk-files.js';
import { findHoles, unprovedChanges } from './epoch-gaps.js';
import { FormatError } from '../formats/byte-window.js';
import { scanLog } from '../formats/log-format.js';
import { scanSnapshot } from '../formats/snapshot-format.js';

export interface DiskUnknown {
  readonly kind: 'unknown';
  readonly reason: string;
}

export type DiskReading = (DiskContent & { readonly kind: 'read' }) | DiskUnknown;

export interface ReadingOptions {
  /**
   * When the content of the files may travel to this machine. `without-java`: if no Java can read them on the host.
   * `as-needed`: also to compare the znodes before and after a change of the epoch.
   */
  readonly transfer: 'never' | 'without-java' | 'as-needed';
  /** Gets a sentence every few seconds during a long reading. */
  readonly say?: ((text: string) => void) | undefined;
}

/** Never throws because of a host or a file. */
export async function readDisk(disk: DiskFiles, options: ReadingOptions): Promise<DiskReading> {
  try {
    return { kind: 'read', ...(await contentOf(disk, options)) };
  } catch (error) {
    return unknownBecause(error);
  }
}

/** Throws the error again unless a host or a file has caused it. */
export function unknownBecause(error: unknown): DiskUnknown {
  const isExpected = [DiskUnknownError, UnreadableFileError].some((kind) => error instanceof kind);
  if (isExpected && error instanceof Error) return { kind: 'unknown', reason: error.message };
  throw error;
}

/** What these files are, by their names. Throws {@link DiskUnknownError}. */
export async function scanFiles(
  disk: DiskFiles,
  files: readonly DiskFile[],
  { transfer, say }: ReadingOptions,
): Promise<Scans> {
  const inPlace = await disk.scanInPlace?.(
    files,
    readingProgress(`${disk.name}: checked`, sizeOf(files), say),
  );
  const open = countingOpen(disk, readingProgress(`${disk.name}: read`, sizeOf(files), say));
  const scans = new Map<string, FileScan>();
  for (const [index, file] of files.entries()) {
    const scan = inPlace?.[index];
    if (scan?.kind === 'unreadable' && transfer === 'never') throw new DiskUnknownError(scan.reason);
    scans.set(
      file.name,
      scan === undefined || scan.kind === 'unreadable' ? await scanHere(open, file) : scan,
    );
  }
  return scans;
}

async function contentOf(disk: DiskFiles, { transfer, say }: ReadingOptions): Promise<DiskContent> {
  const { name, listing } = disk;
  let scans: Scans = new Map();
  for (let files = filesToScan(listing, scans); files.length > 0; files = filesToScan(listing, scans))
    scans = new Map([...scans, ...(await scanFiles(disk, files, { transfer, say }))]);
  const content = diskContent(name, listing, scans);
  if (transfer !== 'as-needed' || unprovedChanges(content).length === 0) return content;
  const logs = content.needed.filter(({ file }) => file.kind === 'log');
  const comparing = readingProgress(
    `${name}: compared the znodes in`,
    partBytes([...content.needed, ...logs]),
    say,
  );
  const holes = await findHoles(countingOpen(disk, comparing), content).catch((error: unknown) => {
    // The checksum is right, so a later ZooKeeper has written a tree in a format that is not known here.
    if (error instanceof FormatError) return [];
    throw error;
  });
  return holes.length === 0 ? content : diskContent(name, listing, scans, holes);
}

async function scanHere(open: DiskFiles['open'], file: DiskFile): Promise<FileScan> {
  const failures: string[] = [];
  async function* readable(): AsyncGenerator<Buffer> {
    try {
      yield* open(file, 'all');
    } catch (error) {
      if (!(error instanceof UnreadableFileError)) throw error;
      failures.push(error.message);
    }
  }
  const scan = await (file.kind === 'log' ? scanLog(readable()) : scanSnapshot(file.name, readable()));
  const [reason] = failures;
  return reason === undefined
    ? scan
    : { kind: 'unreadable', reason, ...(scan.kind === 'log' && { before: scan }) };
}

export function countingOpen({ open }: DiskFiles, onBytes: (bytes: number) => void): DiskFiles['open'] {
  return async function* (file, range) {
    for await (const chunk of open(file, range)) {
      onBytes(chunk.length);
      yield chunk;
    }
  };
}

export const progressEveryMs = 2000;

/** Sums up the bytes that it gets, and says `zk1: checked 120 MB of 800 MB`. */
export function readingProgress(
  work: string,
  total: number,
  say: ReadingOptions['say'],
): (bytes: number) => void {
  let [done, saidAtMs] = [0, performance.now()];
  return (bytes) => {
    done += bytes;
    if (total < 1024 ** 2 || performance.now() - saidAtMs < progressEveryMs) return;
    saidAtMs = performance.now();
    say?.(`${work} ${bytesWords(Math.min(done, total))} of ${bytesWords(total)} of snapshots and logs`);
  };
}
