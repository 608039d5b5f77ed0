// Reads the transactions around one zxid, without reading the logs before it.

import { transactionWords } from '../../../planner/recovery/recovery-wording.js';
import { type DiskFile, type DiskFiles, logsAfter, zxidText } from './disk-files.js';
import { ByteWindow } from '../formats/byte-window.js';
import { forEachRecord, timedZxidIn, scanLog, type TimedZxid } from '../formats/log-format.js';

/** A transaction in a log. `place`: that of its first byte in `file`. */
export interface LogRecord extends TimedZxid {
  readonly content: Buffer;
  readonly file: DiskFile;
  readonly place: number;
}

/** Visits the records in their order until `visit` returns `stop`. The first one is at most `zxid`, if the disk has such a one. Throws as `open` does. */
export async function visitRecords(
  disk: DiskFiles,
  zxid: bigint,
  visit: (record: LogRecord) => 'next' | 'stop',
): Promise<void> {
  for (const file of logsAfter(disk.listing.files, zxid)) {
    const from = file.zxid < zxid ? await offsetBefore(disk, file, zxid) : 0;
    const reading = { hasStopped: false };
    const chunks = async function* (): AsyncGenerator<Buffer> {
      for await (const chunk of disk.open(file, { from })) {
        yield chunk;
        if (reading.hasStopped) return;
      }
    };
    await forEachRecord(new ByteWindow(chunks(), from), (content, place) => {
      reading.hasStopped ||= visit({ ...timedZxidIn(content), content, file, place }) === 'stop';
    });
    if (reading.hasStopped) return;
  }
}

/** The first logged transaction from `zxid` on that `fits`. Throws as `open` does. */
export async function firstLogged(
  disk: DiskFiles,
  zxid: bigint,
  fits: (record: LogRecord) => boolean = () => true,
): Promise<LogRecord | undefined> {
  let first: LogRecord | undefined;
  await visitRecords(disk, zxid, (record) => {
    if (record.zxid < zxid || !fits(record)) return 'next';
    first = record;
    return 'stop';
  });
  return first;
}

/** To send so many bytes takes about as long as one more command on the host. */
const closeBytes = 4 * 1024 ** 2;
const sampleBytes = 256 * 1024;

/** The place of a record up to `zxid`, or 0, by bisection. A sample without a record only makes that place earlier. */
async function offsetBefore({ open }: DiskFiles, file: DiskFile, zxid: bigint): Promise<number> {
  let [low, high] = [0, file.bytes];
  while (high - low > closeBytes) {
    const from = Math.floor((low + high) / 2);
    const [run] = (await scanLog(open(file, { from, to: from + sampleBytes }), from)).runs;
    if (run !== undefined && run.first.zxid >= file.zxid && run.first.zxid <= zxid) low = run.from;
    else high = from;
  }
  return low;
}

/** `0x300000064 from 2026-12-27 03:12:45 UTC`. */
export function formatTimedZxid({ zxid, at }: TimedZxid): string {
  return transactionWords({ zxid: zxidText(zxid), foundIn: 'log', at });
}
