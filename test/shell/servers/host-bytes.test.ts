// Reads files with the real script, over a line that breaks.

import { randomBytes } from 'node:crypto';
import { appendFileSync, mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { localTransport } from '../../../src/remote/local.js';
import { type ShellPart, shellScript } from '../../../src/remote/shell-file.js';
import type { Transport, UnknownCause } from '../../../src/remote/transport.js';
import {
  type ByteRange,
  DiskUnknownError,
  UnreadableFileError,
} from '../../../src/servers/storage/disk/disk-files.js';
import { bytesFromHost } from '../../../src/servers/storage/disk/stream-from-host.js';
import { outputLibrary } from '../../../src/servers/host/shell-libraries.js';
import { breakingLine, type LineFault } from '../../support/breaking-line.js';

const content = randomBytes(300_000);
const owner = {
  dial: 'zk1',
  script: (...parts: readonly ShellPart[]) => shellScript(outputLibrary, ...parts),
};
const patience = { silenceMs: 50_000, pausesMs: [0, 0] };

function fileNamed(name: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'succession-bytes-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, name), content);
  utimesSync(join(folder, name), 1000, 1000);
  return join(folder, name);
}

function read(transport: Transport, file: string, range: ByteRange = 'all'): Promise<Buffer> {
  const { signal } = new AbortController();
  return buffer(bytesFromHost({ transport, signal }, owner, file, range, patience));
}

/** The commands have these faults in turn, and later ones have none. */
const lineWith = (...faults: LineFault[]) => breakingLine(localTransport(), () => faults.shift() ?? null);

test('a good line needs one command', async () => {
  const line = lineWith();
  expect(content.equals(await read(line, fileNamed('snapshot.1')))).toBe(true);
  expect(line.carried).toHaveLength(1);
});

test.each<[string, ByteRange, number, number, Partial<LineFault>]>([
  ['snapshot.1', 'all', 0, 300_000, {}],
  ['snapshot.1', 'all', 0, 300_000, { loss: 'unnoticed' }],
  ['log.1', { from: 16, to: 290_000 }, 16, 290_000, {}],
  ['log.1', { last: 250_000 }, 50_000, 300_000, {}],
])('%s, %j continues after each break: %#', async (name, range, from, to, fault) => {
  const line = breakingLine(localTransport(), () => ({ bytes: 40_000, ...fault }));
  expect(content.subarray(from, to).equals(await read(line, fileNamed(name), range))).toBe(true);
  expect(line.carried).toHaveLength(Math.ceil((to - from) / 39_900));
});

test('it can break before, within and right after the first line', async () => {
  const line = lineWith({ bytes: 0 }, { bytes: 5 }, { bytes: 60 }, { bytes: 5 }, { bytes: 60 });
  expect(content.equals(await read(line, fileNamed('snapshot.1')))).toBe(true);
});

test('a log that grows meanwhile is read up to its former end', async () => {
  const file = fileNamed('log.1');
  const line = lineWith({ bytes: 100_000, afterwards: () => appendFileSync(file, 'more') });
  expect(content.equals(await read(line, file))).toBe(true);
});

const withOtherStart = Buffer.concat([Buffer.alloc(10), content.subarray(10)]);
test.each<[string, string, (file: string) => void]>([
  ['log.1', 'written anew', (file) => writeFileSync(file, randomBytes(300_000))],
  ['log.1', 'truncated', (file) => writeFileSync(file, content.subarray(0, 1000))],
  ['snapshot.1', 'written anew', (file) => writeFileSync(file, withOtherStart)],
  [
    'log.1',
    'replaced',
    (file) => {
      writeFileSync(`${file}.new`, withOtherStart);
      renameSync(`${file}.new`, file);
    },
  ],
])('a copy of %s does not continue after that was %s', async (name, _, change) => {
  const file = fileNamed(name);
  const reading = read(lineWith({ bytes: 100_000, afterwards: () => change(file) }), file);
  await expect(reading).rejects.toThrow(DiskUnknownError);
  await expect(reading).rejects.toThrow(`${name} has changed`);
});

test('a file that is purged meanwhile, or is too short, is unreadable', async () => {
  const file = fileNamed('log.1');
  await expect(read(lineWith(), file, { from: 0, to: 300_001 })).rejects.toThrow(UnreadableFileError);
  const line = lineWith({ bytes: 100_000, afterwards: () => rmSync(file) });
  await expect(read(line, file)).rejects.toThrow(UnreadableFileError);
});

test.each<[UnknownCause, number]>([
  ['unreachable', 3],
  ['authentication', 1],
])('a host that is %s gets %i attempts', async (cause, count) => {
  let attempts = 0;
  const run: Transport['run'] = async () => {
    attempts += 1;
    return { kind: 'unknown', cause, reason: cause };
  };
  await expect(read({ ...localTransport(), run }, '/log.1')).rejects.toThrow(DiskUnknownError);
  expect(attempts).toBe(count);
});
