import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { logFile, recordOf } from '../../test/support/zookeeper/data-files.js';
import { dataFolderWith, type Files } from '../../test/support/zookeeper/history-files.js';
import { mixedTreeFolder, reportedByServer } from '../../test/support/zookeeper/mixed-tree.js';
import { change, multi, secretValue, snapshotWith } from '../../test/support/zookeeper/tree-files.js';
import { documentText } from '../output/text/document-text.js';
import { plainPalette, terminalText } from '../output/text/palette.js';
import { treeDocument } from '../output/tree/tree-document.js';
import { treeSchema, type TreeSummary } from '../output/tree/tree-schema.js';
import { tree, type TreeOptions } from './tree.js';

async function read(options: TreeOptions): Promise<TreeSummary> {
  const outcome = await tree(options);
  if (outcome.kind === 'failed') throw new Error(outcome.message);
  return treeSchema.parse(outcome.tree);
}

const textOf = (summary: TreeSummary): string =>
  terminalText(documentText(treeDocument(summary, false), plainPalette));
const below = (parent: string, length: number): string[] =>
  Array.from({ length }, (_, index) => `${parent}/${index}`);
const snapshotOf = (paths: readonly string[]): Buffer =>
  snapshotWith(Object.fromEntries(paths.map((path) => [path, {}])));
/** From 2027, a second apart. */
const began = Date.UTC(2027, 0);
const logOf = (first: number, ...steps: readonly string[]): Files => ({
  [`log.${first}`]: logFile(
    ...steps.map((step, at) => change(first + at, step, 1, began + (first + at) * 1000)),
  ),
});

test('it counts what the server has counted, and prints no value and no hash', async () => {
  const summary = await read({ fromFolder: mixedTreeFolder });
  expect(summary).toMatchObject({ isIntact: true, warnings: [], last: { zxid: '0x197' } });
  expect(summary.total).toMatchObject({
    znodes: reportedByServer.znodes - 1,
    ephemerals: reportedByServer.ephemerals,
  });
  expect(summary.znode).not.toHaveProperty('value');
});

const field = (text: string): Buffer => Buffer.from(`\0\0\0${String.fromCodePoint(text.length)}${text}`);

test('an ACL shows no hash and no id of an unknown scheme', async () => {
  const entries = [
    ['digest', 'app:HASH'],
    ['token', 'HASH:HASH'],
    ['sasl', 'kafka'],
  ];
  const acl = entries.flatMap((texts) => [Buffer.of(0, 0, 0, 5), ...texts.map(field)]);
  const head = change(2, 'acl /a').subarray(12, -9);
  const record = recordOf(Buffer.concat([head, Buffer.of(0, 0, 0, 3), ...acl, Buffer.of(0, 0, 0, 1)]));
  const fromFolder = dataFolderWith({ 'log.1': logFile(change(1, 'create /a'), record) });
  const summary = await read({ fromFolder, path: '/a' });
  expect(textOf(summary)).toContain('digest:app:x:cr, token:x:cr, sasl:kafka:cr; version 1');
  expect(JSON.stringify(summary) + textOf(summary)).not.toMatch(new RegExp(`HASH|${secretValue}`));
});

test('a leak five levels down is in the second line, also if the logs have half of it', async () => {
  const chain = ['/a', '/a/b', '/a/b/c', '/a/b/c/d', '/a/b/c/d/leak'];
  const others = below('', 40).flatMap((top) => [top, ...below(top, 30)]);
  const leaked = below('/a/b/c/d/leak', 14_000).map((path) => `${path}-${'x'.repeat(40)}`);
  const fromFolder = dataFolderWith({
    'snapshot.1': snapshotOf(['', ...others, ...chain, ...leaked.slice(0, 7000), '/z']),
    'log.2': logFile(
      multi(
        2,
        leaked.slice(7000).map((path) => `create ${path}`),
      ),
      change(3, 'delete /z'),
    ),
  });
  const summary = await read({ fromFolder });
  expect(summary.total).toMatchObject({ znodes: 1 + 1240 + 5 + 14_000, children: 41 });
  const listBytes = leaked.reduce((sum, path) => sum + 4 + path.length - '/a/b/c/d/leak/'.length, 88);
  expect(summary.longLists).toEqual([{ path: '/a/b/c/d/leak', children: 14_000, bytes: listBytes }]);
  const lines = textOf(summary).split('\n');
  expect(lines[1]).toMatch(/^9\d % of it is in \/a\/b\/c\/d\/leak: 14,001 znodes/);
  expect(lines.length).toBeLessThan(25);
});

test('a foreign name can’t move the cursor, or begin a line', async () => {
  const fromFolder = dataFolderWith(logOf(1, 'create /\u001B[2J\nWarning\u202E'));
  expect(textOf(await read({ fromFolder }))).toContain(String.raw`/\u001b[2J\nWarning\u202e`);
});

const history = (): string =>
  dataFolderWith(
    logOf(1, 'open', 'create /a', 'create /a/b', 'set /a', 'delete /a/b', 'delete /a', 'create /c'),
  );

test.for<[TreeOptions, string, number]>([
  [{ before: '0x4' }, '0x3', 0],
  [{ before: '2027-01-01 00:00:05 UTC' }, '0x4', 1],
  [{ beforeDelete: '/a' }, '0x4', 1],
])('the moment %j', async ([moment, zxid, version]) => {
  expect(await read({ fromFolder: history(), path: '/a/', value: true, ...moment })).toMatchObject({
    last: { zxid },
    total: { path: '/a', znodes: 2 },
    znode: { value: btoa(secretValue), stat: { czxid: '0x2', pzxid: '0x3', version, cversion: 1 } },
  });
});

test('a time after the last write gives the last state, and says so', async () => {
  const summary = await read({ fromFolder: history(), before: '2027-01-01 01:00 UTC' });
  expect(summary).toMatchObject({
    last: { zxid: '0x7' },
    warnings: [expect.stringContaining('no later transaction')],
  });
});

test('a missing znode leads to its deepest ancestor, and to its history', async () => {
  const outcome = await tree({ fromFolder: history(), path: '/c/d/e' });
  expect(outcome).toMatchObject({ problem: { kind: 'not-as-expected' } });
  expect(JSON.stringify(outcome)).toMatch(
    /succession tree \/c --from-folder .*succession history \/c\/d\/e --from-folder/,
  );
  expect(await tree({ fromFolder: history(), path: 'c' })).toMatchObject({ problem: { kind: 'bad-input' } });
});

const whole = snapshotOf(['', ...below('', 3000)]);
const half = (bytes: Buffer): Buffer => bytes.subarray(0, bytes.length / 2);

test.for<[string, Files]>([
  ['a gap in the logs', { 'snapshot.1': whole, ...logOf(2, 'set /1'), ...logOf(5, 'set /2') }],
  ['a snapshot without logs', { 'snapshot.1': whole }],
  ['half a snapshot', { 'snapshot.5': half(whole), ...logOf(6, 'set /1') }],
  ['half a compressed snapshot', { 'snapshot.5.gz': half(gzipSync(whole)) }],
])('%s gives what is left, with a warning', async ([, files]) => {
  const summary = await read({ fromFolder: dataFolderWith(files) });
  expect(summary).toMatchObject({ isIntact: false, warnings: [expect.stringContaining('is not intact')] });
  expect(summary.total.znodes).toBeGreaterThan(500);
});

test.for(['-cf', '-czf'])('so does an archive that is cut off (tar %s)', async (flags) => {
  const folder = dataFolderWith(logOf(1, ...below('create ', 3000)));
  const fromFile = join(folder, 'zk.tar');
  execFileSync('tar', [flags, fromFile, '-C', folder, 'version-2']);
  expect(await read({ fromFile })).toMatchObject({ isIntact: true, total: { znodes: 3003 } });
  writeFileSync(fromFile, half(readFileSync(fromFile)));
  const { isIntact, warnings, total } = await read({ fromFile });
  expect([isIntact, warnings.at(-1)]).toEqual([false, expect.stringContaining('zk.tar is cut off')]);
  expect(total.znodes).toBeGreaterThan(500);
});
