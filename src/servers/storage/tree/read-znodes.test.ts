import { expect, test } from 'vitest';
import { mixedTree, reportedByServer } from '../../../../test/support/zookeeper/mixed-tree.js';
import { readTree } from './read-tree.js';
import { isInSubtree, readSubtree } from './read-znodes.js';

async function znodesOf(start: bigint, top = '') {
  const { at, needed } = await mixedTree(start);
  const subtree = await readSubtree(at.open, needed, top);
  if (subtree.kind === 'unknown') throw new Error(subtree.reason);
  return subtree.znodes.toSorted((a, b) => (a.path < b.path ? -1 : 1));
}

test.each([0x55n, 0x99n, 0xe7n, 0x13en, 0x192n])(
  'the snapshot %s, which was written under load, gives the same znodes as the logs alone',
  async (start) => {
    const znodes = await znodesOf(start);
    expect(znodes).toEqual(await znodesOf(0n));
    expect(znodes).toHaveLength(reportedByServer.znodes - 1);
    const kinds = znodes.map(({ life }) => life.kind);
    expect(kinds.filter((kind) => kind === 'ephemeral')).toHaveLength(reportedByServer.ephemerals);
    expect(new Set(kinds)).toEqual(new Set(['persistent', 'ephemeral', 'container', 'ttl']));
  },
);

test('a subtree comes with its ancestors, and with nothing else', async () => {
  const all = await znodesOf(0x99n);
  const top = all.find(({ path }) => path.split('/').length === 3)?.path ?? '';
  const paths = (await znodesOf(0x99n, top)).map(({ path }) => path);
  expect(paths.slice(0, 3)).toEqual(['', top.slice(0, top.lastIndexOf('/')), top]);
  expect(paths.slice(3).filter((path) => !path.startsWith(`${top}/`))).toEqual([]);
  expect([isInSubtree('/ab', '/a'), isInSubtree('/a/b', '/a'), isInSubtree('/a', '')]).toEqual([
    false,
    true,
    true,
  ]);
});

test('a log that has changed since its scan gives no znodes', async () => {
  const { at, needed } = await mixedTree(0x55n);
  const flipped: typeof at.open = async function* (file, range) {
    for await (const chunk of at.open(file, range))
      yield file.kind === 'log' ? Buffer.from(chunk).fill(7, 40, 41) : chunk;
  };
  expect(await readSubtree(flipped, needed, '')).toMatchObject({ kind: 'unknown' });
  expect(await readTree(flipped, needed)).toMatchObject({ kind: 'unknown' });
});
