// Reads the last transaction of a server from its disk. A server without a quorum tells no zxid, and neither does a
// stopped one.

import * as z from 'zod';
import type { Address } from '../../../model/ensemble.js';
import { shellFile, type ShellPart } from '../../../remote/shell-file.js';
import { type HostReach, printed, readHost } from '../../hosts/run-script.js';
import { type DiskContent, diskContent, diskFile, findLastLogged, tailSizes } from './disk-content.js';

const usedBytesFile = shellFile(new URL('./shell/used-bytes.sh', import.meta.url));
const readDiskFile = shellFile(new URL('./shell/read-disk.sh', import.meta.url), [
  'subfolder',
  'log_number',
  'tail_bytes',
]);

/** used-bytes.sh: finds the end of the transactions in a log. */
export const usedBytesLibrary: ShellPart = usedBytesFile({});

/** `SIZE BLOCKS BLOCK_SIZE MTIME NAME`. The zeros at the end of a log usually take no blocks. */
const fileSchema = z
  .string()
  .regex(/^\d{1,15} \d{1,15} \d{1,6} \d{1,12} \S+$/)
  .transform((line) => {
    const [size, blocks, blockSize, seconds, name = ''] = line.split(' ');
    const allocated = name.startsWith('log.') ? Number(blocks) * Number(blockSize) : Infinity;
    return diskFile(name, Math.min(Number(size), allocated), Number(seconds) * 1000);
  });

const listingSchema = z.object({
  currentEpoch: printed.text.optional(),
  acceptedEpoch: printed.text.optional(),
  file: printed.texts.pipe(z.array(fileSchema)),
  /** The names of the two newest complete snapshots. */
  complete: printed.texts,
  /** Where the content of the requested log ends, and the bytes before that in base64. They can contain secrets. */
  logEnd: printed.count.default(0),
  tail: printed.text.default(''),
  /** `dataDir` and `dataLogDir` on the host. */
  dataFolder: printed.text,
  logFolder: printed.text,
});

/** A server whose disk can be read. `script` makes a script for its host that sets `data` and `log` before `parts`. */
export interface DiskOwner {
  readonly address: Address;
  readonly dial: string;
  readonly script: (...parts: readonly ShellPart[]) => string;
}

export type DiskReading =
  | (DiskContent & { readonly kind: 'read'; readonly dataFolder: string; readonly logFolder: string })
  | { readonly kind: 'unknown'; readonly reason: string };

/** A busy disk can need seconds for the 64 MB of a log. */
const timeoutMs = 30_000;

/** Read-only; never throws. `subfolder`: the folder of a backup below `dataDir`, or `.` for the server's own data. */
export async function readDisk(hosts: HostReach, owner: DiskOwner, subfolder = '.'): Promise<DiskReading> {
  const read = (place: number, bytes: number) => {
    const part = readDiskFile({ subfolder, log_number: place, tail_bytes: bytes });
    return readHost(hosts, owner.dial, owner.script(usedBytesLibrary, part), listingSchema, { timeoutMs });
  };
  const first = await read(1, tailSizes[0]);
  if (first.kind === 'unknown') return { kind: 'unknown', reason: first.reason };
  const files = first.file.filter((file) => file !== null);
  const failures: string[] = [];
  const logged = await findLastLogged(files, async (log, place, size) => {
    const answer = place === 1 && size === tailSizes[0] ? first : await read(place, size);
    const bytes = Buffer.from(answer.kind === 'known' ? answer.tail : '', 'base64');
    if (answer.kind === 'known' && bytes.length === Math.min(answer.logEnd, size))
      return { bytes, isWhole: answer.logEnd <= size };
    failures.push(answer.kind === 'unknown' ? answer.reason : `can't read the end of ${log.name}`);
    return { bytes: Buffer.alloc(0), isWhole: false };
  });
  if (failures[0] !== undefined) return { kind: 'unknown', reason: failures[0] };
  const { currentEpoch, acceptedEpoch, complete: completeSnapshots, dataFolder, logFolder } = first;
  const content = diskContent(
    owner.address,
    { files, completeSnapshots, currentEpoch, acceptedEpoch },
    logged,
  );
  return { kind: 'read', ...content, dataFolder, logFolder };
}
