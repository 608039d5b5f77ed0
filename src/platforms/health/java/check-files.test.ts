import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { deflateSync, gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { checkFilesClass, compiledSourceHash } from './check-files-class.js';

const home = mkdtempSync(join(tmpdir(), 'succession-java-'));
writeFileSync(join(home, 'CheckFiles.class'), Buffer.from(checkFilesClass, 'base64'));
afterAll(() => rmSync(home, { recursive: true }));

test('the class is compiled from the present source', () => {
  const source = readFileSync(join(import.meta.dirname, 'CheckFiles.java'));
  expect(compiledSourceHash, 'npm run java').toBe(createHash('sha256').update(source).digest('hex'));
});

/** As a long. The format of zlib ends with Adler-32. */
const sumOf = (bytes: Buffer): Buffer => Buffer.concat([Buffer.alloc(4), deflateSync(bytes).subarray(-4)]);
const tree = Buffer.from('ZKSN and a tree');
const snapshot = Buffer.concat([tree, sumOf(tree), Buffer.from('\0\0\0\u0001/')]);
const recordBytes = 8 + 4 + 32 + 1;

function log(...zxids: readonly number[]): Buffer {
  const records = zxids.flatMap((zxid) => {
    const content = Buffer.alloc(32, 1);
    content.writeBigInt64BE(BigInt(zxid), 12);
    return [sumOf(content), Buffer.from([0, 0, 0, 32]), content, Buffer.from('B')];
  });
  return Buffer.concat([Buffer.from('ZKLG'), Buffer.alloc(12), ...records, Buffer.alloc(500)]);
}

const filled = (bytes: Buffer, value: number, from: number, to = from + 1): Buffer =>
  Buffer.from(bytes).fill(value, from, to);
const nextEpoch = 2 ** 32 + 1;

const cases: readonly (readonly [string, Record<string, Buffer>, RegExp])[] = [
  ['intact files', { 'snapshot.2': snapshot, 'log.1': log(1, 2, 3), 'log.4': log(4, nextEpoch) }, /^good/],
  ['a compressed snapshot', { 'snapshot.2.gz': gzipSync(snapshot), 'log.3': log(3) }, /^good/],
  [
    'a snapshot that is being written',
    { 'snapshot.0': snapshot, 'snapshot.2': tree, 'log.1': log(1, 2) },
    /^good/,
  ],
  [
    'a last record that a crash has cut off',
    { 'snapshot.0': snapshot, 'log.1': filled(log(1, 2), 0, 90, 110) },
    /^good/,
  ],
  ['a gap below the snapshot', { 'snapshot.8': snapshot, 'log.1': log(1, 2, 9) }, /^good/],
  [
    'damage in a log that no start reads',
    { 'snapshot.8': snapshot, 'log.1': tree, 'log.9': log(9) },
    /^good/,
  ],
  ['repeated transactions', { 'snapshot.0': snapshot, 'log.1': log(1, 2, 1, 2, 3) }, /^good/],
  ['a changed snapshot', { 'snapshot.2': filled(snapshot, 0, 6) }, /^bad .*snapshot\.2 has a wrong checksum/],
  [
    'a changed record',
    { 'snapshot.0': snapshot, 'log.1': filled(log(1, 2), 9, 30) },
    /^bad .*checksum at byte 16/,
  ],
  [
    'zeros in the middle',
    { 'snapshot.0': snapshot, 'log.1': filled(log(1, 2, 3), 0, 16 + recordBytes, 16 + 2 * recordBytes) },
    /^bad .*broken record/,
  ],
  ['a deleted log', { 'snapshot.2': snapshot, 'log.7': log(7) }, /^bad .*lacks the transactions 0x3 to 0x6/],
  ['an empty log', { 'snapshot.2': snapshot, 'log.3': Buffer.alloc(0) }, /^bad .*no header/],
  ['Snappy', { 'snapshot.2.snappy': tree }, /^unknown /],
];

const requests = cases.map(([, files]) => {
  const folder = mkdtempSync(join(home, 'data-'));
  for (const [name, bytes] of Object.entries(files)) writeFileSync(join(folder, name), bytes);
  return `data\n${folder}\n${folder}\n1000\n`;
});
const results = execFileSync('java', ['-cp', home, 'CheckFiles'], {
  input: requests.join(''),
  encoding: 'utf8',
}).split('\n');

test.each(cases)('%s', (name, _, expected) => {
  expect(results[cases.findIndex(([other]) => other === name)]?.replace('result=', '')).toMatch(expected);
});
