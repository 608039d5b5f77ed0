import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compareServedTrees, type ServedTrees } from './compare-served-trees.js';
import { oddnessOf, type ServedZnode } from './znode-differences.js';

type Tree = ReadonlyMap<string, ServedZnode>;

const members = ['zk1', 'zk2', 'zk3'];
const whole = { znodes: 1000, limitMs: 60_000 };
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';

function znodeAt(zxid: bigint): ServedZnode {
  const zxids = { czxid: zxid, mzxid: zxid, pzxid: zxid, ctime: zxid, mtime: zxid, owner: 0n };
  const counters = { version: 0, cversion: 0, aversion: 0, bytes: 1, children: 0 };
  return { ...zxids, ...counters, checksum: `v${zxid}`, isDenied: false };
}

/** `write`: `create PATH`, `set PATH`, `acl PATH`, `hide PATH` or `delete PATH`. One that a server would refuse changes nothing. */
function written(before: Tree, write: string, zxid: bigint): Tree {
  const [kind, path = ''] = write.split(' ');
  const tree = new Map(before);
  const [znode, parent] = [tree.get(path), tree.get(parentOf(path))];
  if (parent === undefined) return tree;
  const count = (more: number) =>
    tree.set(parentOf(path), {
      ...parent,
      pzxid: zxid,
      cversion: parent.cversion + 1,
      children: parent.children + more,
    });
  if (znode === undefined) return kind === 'create' ? count(1).set(path, znodeAt(zxid)) : tree;
  if (kind === 'set')
    tree.set(path, { ...znode, mzxid: zxid, version: znode.version + 1, checksum: `v${zxid}` });
  if (kind === 'acl') tree.set(path, { ...znode, aversion: znode.aversion + 1 });
  if (kind === 'hide') tree.set(path, { ...znode, checksum: null, isDenied: true });
  if (kind === 'delete' && znode.children === 0) count(-1).delete(path);
  return tree;
}

/** The zxid of a write is its place in the list. */
function historyOf(writes: readonly string[]): readonly Tree[] {
  const trees: Tree[] = [new Map([['/', znodeAt(0n)]])];
  for (const write of writes) trees.push(written(trees.at(-1) ?? new Map(), write, BigInt(trees.length)));
  return trees;
}

/** Each member begins at the zxid `from`, and applies `pace()` transactions of its history before each answer. */
function served(histories: readonly (readonly Tree[])[], from = Infinity, pace = () => 0): ServedTrees {
  const applied = histories.map(() => from);
  const treeOf = (member: string): Tree => {
    const index = members.indexOf(member);
    const history = histories[index] ?? [];
    applied[index] = Math.min((applied[index] ?? 0) + pace(), history.length - 1);
    return history[applied[index]] ?? new Map();
  };
  return {
    members,
    read: async (member, path) => treeOf(member).get(path) ?? 'absent',
    childrenOf: async (member, path) =>
      [...treeOf(member).keys()].flatMap((one) =>
        one !== '/' && parentOf(one) === path ? [one.slice(one.lastIndexOf('/') + 1)] : [],
      ),
    catchUp: async () => void applied.fill(Math.max(...applied)),
  };
}

const paths = ['/a', '/b', '/a/x', '/a/y'];
const anyWrites = fc.array(
  fc
    .tuple(fc.constantFrom('create', 'create', 'set', 'acl', 'delete'), fc.constantFrom(...paths))
    .map((words) => words.join(' ')),
  { minLength: 150, maxLength: 150 },
);
const anyPace = fc
  .iterator(fc.constantFrom(0, 0, 0, 1, 2, 9), { minLength: Infinity })
  .map((stream) => () => Number(stream.next().value));

test('members with one history never differ, however far each is behind', () =>
  fc.assert(
    fc.property(anyWrites, anyPace, async (writes, pace) => {
      const history = historyOf(writes);
      const found = await compareServedTrees(served([history, history, history], 0, pace), paths, whole);
      expect(found.differences).toEqual([]);
    }),
    { numRuns: 500 },
  ));

test('a znode that two writes have created is found, also while clients set its value', () =>
  fc.assert(
    fc.property(anyPace, async (pace) => {
      const later = Array.from({ length: 200 }, () => 'set /n');
      const [usual, odd] = [
        historyOf(['create /n', 'refused', ...later]),
        historyOf(['refused', 'create /n', ...later]),
      ];
      const { differences } = await compareServedTrees(served([usual, odd, usual], 2, pace), ['/n'], whole);
      expect(oddnessOf('zk2', differences)).toMatchObject({ hasOwnWrite: true });
    }),
  ));

test.each([
  ['lacks a znode', 'create /a/y', 'none', false],
  ['lacks a value', 'set /a/x', 'none', false],
  ['lacks an ACL', 'acl /a/x', 'none', false],
  ['has a further znode', 'none', 'create /a/y', true],
  ['has a later value', 'none', 'set /a/x', true],
  ['has a later ACL', 'none', 'acl /a/x', true],
  ['alone has deleted a znode', 'none', 'delete /a/x', true],
  ['has another write at the same zxid', 'set /a', 'set /a/x', true],
])('the walk finds a member that %s', async (_, ofOthers, own, hasOwnWrite) => {
  const [usual = [], odd = []] = [ofOthers, own].map((last) => historyOf(['create /a', 'create /a/x', last]));
  const { differences } = await compareServedTrees(served([usual, usual, odd]), [], whole);
  expect(members.map((member) => oddnessOf(member, differences)?.hasOwnWrite)).toEqual([
    undefined,
    undefined,
    hasOwnWrite,
  ]);
});

test('equal zxids do not hide another value', async () => {
  const usual = historyOf(['create /a']);
  const odd = [new Map(usual.at(-1)).set('/a', { ...znodeAt(1n), checksum: 'other' })];
  const { differences } = await compareServedTrees(served([odd, usual, usual]), [], whole);
  expect(differences).toMatchObject([{ path: '/a', odd: ['zk1'], ahead: ['zk1'] }]);
  expect(differences[0]?.words).toContain('other content at that zxid on zk2 and zk3');
});

test('the given znodes are compared beyond the limit of the walk', async () => {
  const base = ['create /a', 'create /a/x', 'create /a/y'];
  const trees = served([historyOf([...base, 'set /a/y']), historyOf(base), historyOf(base)]);
  const small = { ...whole, znodes: 2 };
  expect(await compareServedTrees(trees, [], small)).toEqual({
    differences: [],
    compared: 2,
    denied: 0,
    long: 0,
    isCutShort: true,
  });
  expect((await compareServedTrees(trees, ['/a/y'], small)).differences).toMatchObject([{ path: '/a/y' }]);
});

test('a znode that an ACL hides on one member is not compared, and /zookeeper never is', async () => {
  const base = ['create /a', 'create /zookeeper'];
  const hidden = historyOf([...base, 'hide /a', 'create /zookeeper/config']);
  const trees = served([hidden, historyOf(base), historyOf(base)]);
  expect(await compareServedTrees(trees, ['/zookeeper/config'], whole)).toEqual({
    differences: [],
    compared: 1,
    denied: 1,
    long: 0,
    isCutShort: false,
  });
});

test('a value that is too long to be read is counted', async () => {
  const trees = served([historyOf(['create /a']), historyOf(['create /a'])]);
  const read: typeof trees.read = async (member, path) => {
    const znode = await trees.read(member, path);
    return path === '/a' && typeof znode === 'object' ? { ...znode, checksum: null } : znode;
  };
  expect(await compareServedTrees({ ...trees, read }, [], whole)).toMatchObject({ compared: 2, long: 1 });
});

const [withZnode, without] = [historyOf(['create /a']), historyOf([])];

test('a walk that has reached its time limit has not read the whole tree', async () => {
  const found = await compareServedTrees(served([without, without, without]), [], { ...whole, limitMs: 0 });
  expect(found).toMatchObject({ compared: 0, isCutShort: true });
});

test('children that no member lists count as hidden, and those that one member lists are compared', async () => {
  const trees = served([withZnode, withZnode, withZnode]);
  const listedBy = (only: string) => {
    const childrenOf: typeof trees.childrenOf = async (member, path) =>
      member === only ? trees.childrenOf(member, path) : 'denied';
    return compareServedTrees({ ...trees, childrenOf }, [], whole);
  };
  expect(await listedBy('nobody')).toMatchObject({ compared: 1, denied: 1 });
  expect(await listedBy('zk2')).toMatchObject({ compared: 2, denied: 0 });
});

test('two members that differ are both odd, also in a znode that one of them lacks', async () => {
  const trees = { ...served([withZnode, without]), members: ['zk1', 'zk2'] };
  const { differences } = await compareServedTrees(trees, ['/a'], whole);
  expect(differences[0]).toMatchObject({ path: '/a', odd: ['zk1', 'zk2'], ahead: ['zk1'] });
});

test('a member that shows nothing of a znode does not differ in it', async () => {
  const trees = served([withZnode, withZnode, withZnode]);
  const read: typeof trees.read = async (member, path) =>
    member === 'zk3' ? 'denied' : trees.read(member, path);
  expect(await compareServedTrees({ ...trees, read }, [], whole)).toMatchObject({
    differences: [],
    denied: 2,
  });
});
