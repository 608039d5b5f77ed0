import { assert, expect, test } from 'vitest';
import { mixedTree } from '../../../../test/support/zookeeper/mixed-tree.js';
import { effectiveSettings } from '../../member/read-server.js';
import { readTree, type Tree } from '../../storage/tree/read-tree.js';
import { heapProblems, loadProblems } from './check-load.js';
import { heapOptions } from './load-settings.js';
import type { LoadSettings } from '../../member/next-start/start-settings.js';

const content = await mixedTree();
const mixed = await readTree(content.at.open, content.needed);
assert(mixed.kind === 'tree');
const plain: Tree = { ...mixed, ofKind: new Map(), types: new Set(), typesInMulti: new Set() };

function server(
  version: string,
  all: readonly string[] = [],
  zooCfg: Record<string, string> = {},
): LoadSettings {
  const settings = effectiveSettings(all, Object.entries(zooCfg));
  return { address: 'zk1', version, settings, options: { kind: 'known', all } };
}

const remediesFor = (changes: Partial<Tree>, target: LoadSettings) =>
  loadProblems({ tree: { ...plain, ...changes }, longestBytes: 100 }, target).map(
    ({ kind, remedy }) => `${kind}: ${remedy}`,
  );

const large = { longestBytes: 3_000_000 };
const ttl = { ofKind: mixed.ofKind };
const [withDigest, withZxid] = [true, false].map((hasDigest) => ({
  snapshotParts: { hasDigest, hasLastZxid: true },
}));
const extended = '-Dzookeeper.extendedTypesEnabled=true';
const noDigest = '-Dzookeeper.digest.enabled=false';

test.each([
  [large, server('3.8.0'), '-Djute.maxbuffer=3000000'],
  [large, server('3.8.0', [], { 'jute.maxbuffer': '4194304' }), '-Djute.maxbuffer=3000000'],
  [large, server('3.5.6', ['-Djute.maxbuffer=2000000']), '-Djute.maxbuffer=3000000'],
  [
    large,
    server('3.8.0', ['-Djute.maxbuffer=2000000', '-Dzookeeper.jute.maxbuffer.extrasize=1024']),
    'maxbuffer=3',
  ],
  [{ longestBytes: 0x10_00_00 }, server('3.4.5'), '-Djute.maxbuffer=1048576'],
  [ttl, server('3.8.0'), extended],
  [{ ofKind: new Map([['ttl-3.5.3', 1] as const]) }, server('3.8.0', [extended]), 'emulate353TTLNodes=true'],
  [
    { ofKind: new Map([['session-255', 1] as const]) },
    server('3.8.0', [extended]),
    'extendedTypesEnabled=false',
  ],
  [withDigest, server('3.9.3', [noDigest]), 'option -Dzookeeper.serializeLastProcessedZxid.enabled=false'],
  [withZxid, server('3.8.0'), `${noDigest} -Dzookeeper.serializeLastProcessedZxid.enabled=false`],
  [ttl, server('3.4.14'), '3.5.4 or later'],
  [{ ofKind: new Map([['container', 1] as const]) }, server('3.4.14'), '3.5.1 or later'],
  [{ types: new Set([15]) }, server('3.4.14'), '3.5.0 or later'],
  [{ typesInMulti: new Set([15]) }, server('3.8.1'), '3.8.2 or later'],
  [{}, { ...server('3.8.0'), options: { kind: 'unread', reason: 'no answer' } } as const, ''],
])('refuses case %#', (changes, target, remedy) => {
  expect(remediesFor(changes ?? {}, target)).toEqual([
    expect.stringMatching(new RegExp(`^fault: .*${remedy}`)),
  ]);
});

test.each([
  [{}, server('3.4.5')],
  [large, server('3.8.0', ['-Djute.maxbuffer=0x200000'])],
  [ttl, server('3.8.0', [extended])],
  [ttl, server('3.8.0', [], { extendedTypesEnabled: 'true' })],
  [withDigest, server('3.8.0', [noDigest])],
  [withDigest, server('3.9.3', [noDigest, '-Dzookeeper.serializeLastProcessedZxid.enabled=false'])],
  [withZxid, server('3.9.3', [noDigest])],
  [{ typesInMulti: new Set([15]) }, server('3.7.2')],
])('accepts case %#', (changes, target) => expect(remediesFor(changes ?? {}, target)).toEqual([]));

test('a stopped server can have the option, so it gets a hint', () => {
  const stopped = { ...server('3.8.0'), options: { kind: 'stopped' } } as const;
  expect(loadProblems({ tree: { ...plain, ...large }, longestBytes: 1 }, stopped)).toMatchObject([
    { kind: 'hint', seen: expect.stringContaining('-Djute.maxbuffer=3000000') as unknown },
  ]);
});

const megabytes = 1024 ** 2;

test.each([
  ['3.8.0', 200, null, ['fault']],
  ['3.8.0', 250, null, ['hint']],
  ['3.8.0', 250, megabytes, ['fault']],
  ['3.8.0', 250, 2 * megabytes, ['hint']],
  ['3.9.2', 200, null, ['hint']],
  ['3.8.0', 500, null, []],
  ['3.8.0', null, null, ['hint']],
])('on %s with a heap of %s MB and regions of %s bytes: %j', (version, heap, regionBytes, kinds) => {
  const use = (bytes: number) => ({ bytes: bytes * megabytes, regionBytes: 80 * megabytes });
  const tree = { ...plain, heap: { withCopies: use(200), withoutCopies: use(100) } };
  const problems = heapProblems(
    tree,
    server(version),
    heap === null ? null : { bytes: heap * megabytes, regionBytes },
    false,
  );
  expect(problems.map(({ kind }) => kind)).toEqual(kinds);
});

test('the Java that tells the heap gets no option that takes memory, and no text for a shell', () => {
  const wanted = ['-Xmx2G', '-XX:MaxRAMPercentage=75.0', '-XX:+UseG1GC'];
  const others = ['-Xms2g', '-XX:+AlwaysPreTouch', '-XX:OnError=reboot', '-Xmx1g;id', '-Dpassword=x'];
  expect(heapOptions([...wanted, ...others])).toEqual(wanted);
});

test('while a quorum serves, a heap without room to work is refused', () => {
  const use = { bytes: 100 * megabytes, regionBytes: 0 };
  const tree = { ...plain, heap: { withCopies: use, withoutCopies: use } };
  const kindsWith = (heap: number) =>
    heapProblems(tree, server('3.8.0'), { bytes: heap * megabytes, regionBytes: null }, true).map(
      ({ kind }) => kind,
    );
  expect([kindsWith(120), kindsWith(150)]).toEqual([['fault'], ['hint']]);
});
