// The snapshots and logs on the host of a server. The host's Java scans them, and a shell sends their bytes.

import * as z from 'zod';
import type { Address } from '../../../model/ensemble.js';
import { shellFile, type ShellPart } from '../../../remote/shell-file.js';
import { type HostClient, printed, readHost } from '../../host/run-script.js';
import { scanWithJava } from '../java/scan-data.js';
import {
  type DiskFile,
  type DiskFiles,
  epochIn,
  listedLogStarts,
  logStartBytes,
  logStartIn,
  parseFileName,
  sizeOf,
  strayFileAt,
} from './disk-files.js';
import { bytesFromHost } from './stream-from-host.js';
import type { DiskUnknown } from './read-disk.js';
import { catalogueFields, type CopySize, type StoredCopy } from '../copies/catalogue.js';
import { atLowPriority } from '../../host/low-priority.js';
import { backupsLibrary } from '../copies/backup-folder.js';

const listDiskFile = shellFile(new URL('./shell/list-disk.sh', import.meta.url), [
  'subfolder',
  'newest_logs',
  'start_bytes',
]);

/** `SIZE BLOCKS BLOCK_SIZE MTIME DEVICE:INODE NAME`. The zeros at the end of a log usually take no blocks. */
const fileSchema = z
  .string()
  .regex(/^\d{1,15} \d{1,15} \d{1,6} -?\d{1,12} \d+:\d+ \S+$/)
  .transform((line): readonly DiskFile[] => {
    const [size, blocks, blockSize, seconds, identity = '', name = ''] = line.split(' ');
    const named = parseFileName(name);
    if (named === null) return [];
    const bytes = Math.min(
      Number(size),
      named.kind === 'log' ? Number(blocks) * Number(blockSize) : Infinity,
    );
    return [
      { ...named, size: Number(size), bytes, changedAt: Math.max(0, Number(seconds) * 1000), identity },
    ];
  });

const listingSchema = z.object({
  currentEpoch: printed.text.optional(),
  acceptedEpoch: printed.text.optional(),
  file: printed.texts.pipe(z.array(fileSchema)),
  /** `SIZE PATH` of each other file in the two folders. */
  other: printed.texts,
  ...catalogueFields,
  absentLogs: printed.texts,
  /** `NAME BASE64` with the first bytes of a log. */
  logStart: printed.texts,
  /** The host's clock, in seconds since 1970. */
  now: printed.count,
  isRunning: printed.flag,
  /** `dataDir` and `dataLogDir` on the host. */
  dataFolder: printed.text,
  logFolder: printed.text,
  /** A run has moved the files, so `DiskOwner.paths` can be the former folders. */
  hasMoved: printed.flag.optional(),
  /** The folders of a backup that is not below these two. */
  dataPlace: printed.text.optional(),
  logPlace: printed.text.optional(),
});

/** A server whose disk can be read. */
export interface DiskOwner {
  readonly address: Address;
  readonly dial: string;
  /** Makes a script for its host that sets `data`, `log` and `pid` before `parts`. */
  readonly script: (...parts: readonly ShellPart[]) => string;
  /** `dataDir` and `dataLogDir` as the server sees them. */
  readonly paths: { readonly data: string; readonly log: string };
}

export interface HostDisk extends DiskFiles {
  readonly kind: 'listed';
  readonly dataFolder: string;
  readonly logFolder: string;
  /** The folders that have the listed `version-2`: the two above, or those of the backup. */
  readonly places: { readonly data: string; readonly log: string };
  /** The copies on that host that `recover --from-backup` can name. */
  readonly backups: readonly StoredCopy[];
  /** The sizes of all copies there. Empty in the listing of a backup. */
  readonly copySizes: readonly CopySize[];
  /** Where the host has this file. */
  readonly pathOf: (file: DiskFile) => string;
}

/** Two minutes, and 1 MB/s for a failing disk. After that, the files are read here, without a limit on the duration. */
function scanLimitMs(bytes: number): number {
  return 120_000 + bytes / 1000;
}

/** Read-only; never throws. `subfolder`: the folder of a backup below `dataDir`, or `.` for the server's own data. */
export async function hostDisk(
  hosts: HostClient,
  owner: DiskOwner,
  subfolder = '.',
): Promise<HostDisk | DiskUnknown> {
  const part = listDiskFile({ subfolder, newest_logs: listedLogStarts, start_bytes: logStartBytes });
  const options = { timeoutMs: 30_000, onlyReads: true };
  const answer = await readHost(
    hosts,
    owner.dial,
    owner.script(backupsLibrary, part),
    listingSchema,
    options,
  );
  if (answer.kind === 'unknown') return { kind: 'unknown', reason: answer.reason };
  const { dataFolder, logFolder, absentLogs } = answer;
  const used = answer.file.flat();
  const isOwn = subfolder === '.';
  const below = isOwn ? '' : `/${subfolder}`;
  const places = {
    data: answer.dataPlace ?? `${dataFolder}${below}`,
    log: answer.logPlace ?? `${logFolder}${below}`,
  };
  const pathOf = pathIn(places);
  // The account of a server can't read its backups.
  const asServer = isOwn && answer.isRunning;
  const shellFor = (files: readonly DiskFile[]): DiskOwner => ({
    ...owner,
    script: (...parts) => owner.script(atLowPriority(sizeOf(files)), asServer ? [] : 'pid=', parts),
  });
  const pathForJava = asServer && answer.hasMoved !== true ? pathIn(owner.paths) : pathOf;
  const listedSizes = new Map(used.map(({ name, size }) => [name, size]));
  // A log that is not shortened can have grown since the listing.
  const endOf = ({ name, size }: DiskFile): number =>
    size < (listedSizes.get(name) ?? 0) ? size : Number.MAX_SAFE_INTEGER;
  return {
    kind: 'listed',
    name: owner.address,
    dataFolder,
    logFolder,
    places,
    backups: answer.copy.filter(({ isRestorable }) => isRestorable),
    copySizes: answer.copySize,
    pathOf,
    listing: {
      // A recovery keeps all files of a stopped server. A run copies only the snapshots and logs of a running one.
      origin: isOwn || answer.currentEpoch !== undefined ? 'server' : 'backup',
      files: used,
      strayFiles: [...new Set(answer.other)].flatMap((line) => {
        const [, size, path = ''] = /^(\d{1,15}) (.*)$/.exec(line) ?? [];
        return strayFileAt(path.replace('/./', '/'), Number(size), used);
      }),
      absentLogs,
      logStarts: answer.logStart.flatMap((line) => {
        const [name = '', bytes = ''] = line.split(' ');
        return logStartIn(name, Buffer.from(bytes, 'base64'));
      }),
      currentEpoch: epochIn(answer.currentEpoch),
      acceptedEpoch: epochIn(answer.acceptedEpoch),
      listedAt: answer.now * 1000,
    },
    open: (file, range) => bytesFromHost(hosts, shellFor([file]), pathOf(file), range),
    scanInPlace: (files, onBytes) =>
      scanWithJava(
        hosts,
        shellFor(files),
        files.map((file) => ({ kind: file.kind, path: pathForJava(file), end: endOf(file) })),
        { onBytes, timeoutMs: scanLimitMs(sizeOf(files)) },
      ),
  };
}

function pathIn({ data, log }: HostDisk['places']): HostDisk['pathOf'] {
  return (file) => `${file.kind === 'log' ? log : data}/version-2/${file.name}`;
}
