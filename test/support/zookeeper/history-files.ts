// Small histories as files, for tests of their comparison without a server.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { recordOf } from './data-files.js';
import { logHeader } from '../../../src/servers/storage/formats/log-format.js';

export type Files = Record<string, Buffer | string>;

/** `0x100000005` is `zxid(1, 5)`. */
export const zxid = (epoch: number, counter: number): bigint => (BigInt(epoch) << 32n) + BigInt(counter);

/** A transaction of session 7. `what`: a path that it deletes, or the start or the end of the session. */
export function transaction(id: bigint, at: number, what: string): Buffer {
  const content = Buffer.concat([Buffer.alloc(36), Buffer.from(what.startsWith('/') ? what : '')]);
  content.writeBigInt64BE(7n);
  content.writeBigInt64BE(id, 12);
  content.writeBigInt64BE(BigInt(at), 20);
  content.writeInt32BE({ open: -10, close: -11 }[what] ?? 2, 28);
  content.writeInt32BE(content.length - 36, 32);
  return recordOf(content);
}

/** Writes with these counters, a millisecond apart. Another `clock` makes another history. */
export function writes(
  epoch: number,
  from: number,
  to: number,
  clock = epoch * 1_000_000,
  path = '/app',
): Buffer {
  const counters = Array.from({ length: to - from + 1 }, (_, index) => from + index);
  return Buffer.concat(counters.map((counter) => transaction(zxid(epoch, counter), clock + counter, path)));
}

/** A log with the name that its first record demands. */
export function logOf(...records: readonly Buffer[]): Files {
  return {
    [`log.${Buffer.concat(records).readBigInt64BE(24).toString(16)}`]: Buffer.concat([
      logHeader,
      ...records,
      Buffer.alloc(100),
    ]),
  };
}

/** A `dataDir` that ends with the test. */
export function dataFolderWith(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'succession history '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'version-2'));
  for (const [name, content] of Object.entries(files))
    writeFileSync(join(folder, 'version-2', name), content);
  return folder;
}
