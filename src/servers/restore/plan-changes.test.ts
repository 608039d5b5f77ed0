import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type MultiPart, multiPartBytes } from '../../clients/zookeeper/multi.js';
import { passingChild } from '../../planner/restore/restore-plan.js';
import { openAcl, parentPath } from '../storage/formats/transaction-format.js';
import type { FullZnode } from '../storage/tree/read-znodes.js';
import { exceededQuotas } from './check-quotas.js';
import { ClientWrites } from './client-writes.js';
import { partsOfWrite, planBatches, sizeOfWork, workOfWrite } from './plan-batches.js';
import { planChanges, type PresentZnode } from './plan-changes.js';
import { type SourceZnode, wantedZnodes } from './wanted-znodes.js';

const secret = [{ permissions: 31, scheme: 'digest', id: 'app:hash' }];
const container = { kind: 'container' } as const;

function znode(path: string, fields: Partial<SourceZnode> = {}): SourceZnode {
  const life = { kind: 'persistent' } as const;
  return { path, value: Buffer.from(path), acl: openAcl, life, version: 0, counter: 0, ...fields };
}

function planOf(
  source: readonly SourceZnode[],
  existing: readonly FullZnode[],
  {
    from = '/a',
    to = from,
    overwrite = false,
    limit = 1000,
    bytes = 1e6,
    keptBytes = 1e9,
  }: Partial<{
    from: string;
    to: string;
    overwrite: boolean;
    limit: number;
    bytes: number;
    keptBytes: number;
  }> = {},
) {
  const now = [znode(''), ...existing];
  const present = new Map<string, PresentZnode>(
    now.map((one) => [
      one.path,
      {
        ...one,
        kind: 'read',
        mzxid: 1n,
        aclVersion: 0,
        children: 0,
        isEphemeral: one.life.kind === 'ephemeral',
      },
    ]),
  );
  const wanted = wantedZnodes([znode(''), ...source], { from, to, reserved: ['/zookeeper', '/succession'] });
  const changes = planChanges(wanted, present, { overwrite, limit });
  const { tooLarge } = sizeOfWork(changes.work, bytes);
  const batches =
    tooLarge.length > 0 ? [] : planBatches(changes.work, { limitBytes: bytes, keptBytes }).batches;
  const transactions = batches.map((batch) =>
    batch.flatMap((write) => partsOfWrite(write, workOfWrite(changes.work, write))),
  );
  return {
    ...changes,
    present,
    batches,
    tooLarge,
    transactions,
    treeAfter: (count?: number) => applied(now, transactions.slice(0, count)),
  };
}

/** The rules of a server for these writes. */
function applied(
  start: readonly FullZnode[],
  transactions: readonly (readonly MultiPart[])[],
): Map<string, FullZnode> {
  const tree = new Map(start.map((one) => [one.path, one]));
  const at = (path: string): FullZnode => tree.get(path) ?? expect.fail(`${path} does not exist`);
  for (const part of transactions.flat()) {
    const { path } = part;
    if (part.kind === 'create') {
      if (tree.has(path)) expect.fail(`${path} exists`);
      const parent = at(parentPath(path));
      tree.set(parent.path, { ...parent, counter: parent.counter + 1 });
      tree.set(path, znode(path, { value: part.value, acl: part.acl, life: part.life }));
    } else if (![at(path).version, -1].includes(part.version)) expect.fail(`${path} has another version`);
    else if (part.kind === 'set')
      tree.set(path, { ...at(path), value: part.value, version: at(path).version + 1 });
    else if (path.endsWith(passingChild)) tree.delete(path);
    else expect.fail(`${path} is deleted`);
  }
  return tree;
}

const paths = ['/a', '/a/b', '/a/b/c', '/a/b/d', '/a/b-c', '/a/b-c/e', '/a/f'];
const trees = fc
  .array(
    fc.record({
      value: fc.option(fc.nat(300).map((length) => Buffer.alloc(length, 7))),
      life: fc.constantFrom<FullZnode['life']>({ kind: 'persistent' }, container, { kind: 'ttl', ms: 5 }),
      version: fc.nat(40),
      counter: fc.integer({ min: 3, max: 30 }),
    }),
    { minLength: 1, maxLength: paths.length },
  )
  .map((all) => all.map((fields, index) => znode(paths[index] ?? '', fields)));

test('a deleted subtree returns as it was, in transactions of any size, and no client sees a wrong value', async () => {
  await fc.assert(
    fc.property(trees, fc.constantFrom(400, 1500, 1e6), (source, bytes) => {
      const { transactions, treeAfter } = planOf(source.toReversed(), [], { bytes });
      expect(source.map(({ path }) => treeAfter().get(path))).toEqual(source);
      const sizes = transactions.map((parts) => parts.reduce((sum, part) => sum + multiPartBytes(part), 0));
      expect(Math.max(...sizes)).toBeLessThanOrEqual(bytes);
      if (bytes === 1e6) expect(sizes).toHaveLength(1);
      for (const count of sizes.keys()) {
        const tree = treeAfter(count);
        const begun = source.filter(({ path }) => tree.has(path));
        expect(begun.map(({ path }) => tree.get(path)?.value)).toEqual(begun.map(({ value }) => value));
        // A server would delete such a container before its children come.
        for (const { path } of begun.filter(({ life }) => life === container))
          if (source.some((child) => parentPath(child.path) === path) && tree.get(path)?.counter !== 0)
            expect(begun.some((child) => parentPath(child.path) === path)).toBe(true);
      }
    }),
    { numRuns: 30 },
  );
});

const source = [
  znode('/a', { counter: 10 }),
  znode('/a/7'),
  znode('/a/8', { version: 5 }),
  znode('/a/9', { acl: secret }),
];
const anew = [znode('/a', { value: null, counter: 1 }), znode('/a/8')];

test('znodes that exist keep their values, but a parent gets its counter', () => {
  const { facts, overwritten, treeAfter } = planOf(source, anew);
  expect(facts).toMatchObject({ creates: 2, differing: ['/a', '/a/8'], overwrites: [], extraWrites: 14 });
  expect([overwritten, treeAfter().get('/a'), treeAfter().get('/a/8')]).toEqual([
    [],
    { ...anew[0], counter: 10 },
    anew[1],
  ]);
});

test('--overwrite keeps the present values, and raises a version but never lowers it', () => {
  const { overwritten, treeAfter, exposed } = planOf(source, anew, { overwrite: true });
  expect([overwritten.map(({ value }) => value), exposed]).toEqual([anew.map(({ value }) => value), []]);
  expect([treeAfter().get('/a'), treeAfter().get('/a/8')]).toEqual([{ ...source[0], version: 1 }, source[2]]);
});

test.each([
  [openAcl, 'first'],
  [[...secret, { permissions: 16, scheme: 'ip', id: '127.0.0.1' }], 'first'],
  [[{ permissions: 31, scheme: 'digest', id: 'app:x' }], 'refused'],
  [[...secret, { permissions: 2, scheme: 'world', id: 'anyone' }], 'last'],
])('--overwrite gives a value no further readers: %j', (acl, order) => {
  const plan = planOf(source, [znode('/a'), znode('/a/9', { acl, value: null })], { overwrite: true });
  // A hidden hash can be the same one. That is not enough to overwrite, and no reason to call the list different.
  const others = acl[0]?.id === 'app:x' ? [] : ['/a/9'];
  const when = plan.work.find(({ path }) => path === '/a/9')?.aclChange?.when;
  expect([plan.exposed.length > 0 ? 'refused' : when, plan.facts.overwrittenAcls]).toEqual([order, others]);
});

test('a znode with another access list is not equal, and the way back has only what was overwritten', () => {
  const [former, now] = [
    [znode('/a', { acl: secret }), znode('/a/b')],
    [znode('/a'), znode('/a/b', { value: null })],
  ];
  expect(planOf(former, now).facts).toMatchObject({ equal: 0, otherAcls: ['/a'], overwrittenAcls: [] });
  const { overwritten } = planOf(former, now, { overwrite: true });
  expect(overwritten.map(({ only }) => only)).toEqual(['acl', 'value']);
  const later = [znode('/a', { acl: secret, value: null }), znode('/a/b', { acl: secret })];
  expect(planOf(overwritten, later, { overwrite: true }).facts).toMatchObject({
    overwrites: ['/a/b'],
    overwrittenAcls: ['/a'],
  });
});

test('if only the access list is overwritten, neither the run nor the way back touches the value', () => {
  const { work, overwritten } = planOf([znode('/a', { acl: secret })], [znode('/a')], { overwrite: true });
  const back = planOf(overwritten, [znode('/a', { acl: secret })], { overwrite: true });
  expect([work, back.work]).toMatchObject([secret, openAcl].map((acl) => [{ acl, sets: 0, aclChange: {} }]));
});

test('the way back from an overwritten value and access list has both', () => {
  const now = znode('/a', { value: Buffer.from('newer') });
  expect(planOf([znode('/a', { acl: secret })], [now], { overwrite: true }).overwritten).toEqual([now]);
});

test('equal znodes get no write', () => {
  const same = [znode('/a', { value: null, counter: 3 }), znode('/a/b', { version: 2 })];
  expect(planOf(same, same, { overwrite: true })).toMatchObject({ work: [], facts: { equal: 2 } });
});

test('a znode that could not be read is named, and gets no write', () => {
  const unread = new Map([['/a', { kind: 'unread' } as const]]);
  const plan = planChanges([{ ...znode('/a'), role: 'wanted' }], unread, { overwrite: true, limit: 10 });
  expect(plan).toMatchObject({ work: [], facts: { unread: ['/a'] } });
});

test.each([
  ['keeps its counter, or a server would delete it', [], 0],
  ['gets its counter together with a child', [znode('/a/b')], 9],
])('an empty container %s', (_, children, counter) => {
  const empty = znode('/a', { life: container });
  const { treeAfter } = planOf([{ ...empty, counter: 9 }, ...children], [empty]);
  expect(treeAfter().get('/a')?.counter).toBe(counter);
});

test('an ephemeral child does not count as created', () => {
  const former = [znode('/a', { counter: 5 }), znode('/a/x', { life: { kind: 'ephemeral' } })];
  expect(planOf(former, []).treeAfter().get('/a')?.counter).toBe(5);
});

test('a znode that was created anew gets its counter, also without children', () => {
  const { treeAfter, facts } = planOf([znode('/a', { counter: 50 })], [znode('/a', { counter: 2 })]);
  expect([treeAfter().get('/a')?.counter, facts.equal]).toEqual([50, 0]);
});

test('what others have deleted returns only as a parent, but a copy has what was spared', () => {
  const fates = {
    '/a': 'taken',
    '/a/b': 'removed',
    '/a/c': 'taken',
    '/a/d': 'spared',
    '/a/d/e': 'spared',
  } as const;
  const former = Object.entries(fates).map(([path, fate]) => znode(path, { fate }));
  const { facts, work } = planOf(former, []);
  expect(work.map(({ path }) => path)).toEqual(['/a', '/a/b']);
  expect(facts.deletedByOthers).toEqual([
    { path: '/a/c', znodes: 1 },
    { path: '/a/d', znodes: 2 },
  ]);
  expect(planOf(former, [], { to: '/x' }).work.map(({ path }) => path)).toEqual([
    '/x',
    '/x/b',
    '/x/d',
    '/x/d/e',
  ]);
});

test.each([
  ['a counter', [znode('/a', { counter: 20_000 })]],
  ['a version', [znode('/a', { version: 60_000, value: Buffer.alloc(700) })]],
  ['large values', paths.map((path) => znode(path, { value: Buffer.alloc(250_000) }))],
])('500 transactions in a row fit the heap, with %s', (_, former) => {
  const { transactions } = planOf(former, [], { limit: 1e6, keptBytes: 600_000 });
  const sizes = transactions.map((parts) => parts.reduce((sum, part) => sum + multiPartBytes(part), 0));
  const inRow = sizes.map((_size, from) => sizes.slice(from, from + 500).reduce((sum, size) => sum + size));
  expect(Math.max(...inRow)).toBeLessThanOrEqual(600_000);
  expect(sizes.reduce((sum, size) => sum + size)).toBeGreaterThan(1_200_000);
});

test('the cheapest numbers are raised first, and the others are named', () => {
  const busy = [
    znode('/a', { counter: 2 ** 30 }),
    znode('/a/x', { version: 900 }),
    znode('/a/y', { version: 200 }),
    znode('/a/z', { version: -5 }),
  ];
  const { facts, treeAfter } = planOf(busy, []);
  expect(facts.beyondLimit).toEqual([
    { path: '/a/x', what: 'version', wanted: 900, reached: 0 },
    { path: '/a', what: 'counter', wanted: 2 ** 30, reached: 3 },
    { path: '/a/z', what: 'version', wanted: 2 ** 32 - 5, reached: 0 },
  ]);
  expect([facts.extraWrites, treeAfter().get('/a/y')?.version]).toEqual([200, 200]);
});

test('ephemeral znodes are skipped, in the source and in the ensemble', () => {
  const life = { kind: 'ephemeral' } as const;
  const plan = planOf(
    [znode('/a'), znode('/a/x', { life }), znode('/a/y')],
    [znode('/a'), znode('/a/y', { life, value: null })],
    { overwrite: true },
  );
  expect([plan.facts.ephemerals, plan.transactions]).toEqual([['/a/x', '/a/y'], []]);
});

test('outside the subtree, only missing parents are written', () => {
  const deep = [
    znode('/p', { counter: 9 }),
    znode('/p/q', { acl: secret }),
    znode('/p/q/a'),
    znode('/p/q/ab'),
  ];
  const inPlace = planOf(deep, [znode('/p', { value: null })], { from: '/p/q/a', overwrite: true });
  expect(inPlace.transactions.flat()).toMatchObject([
    { path: '/p/q', acl: secret, value: deep[1]?.value },
    { path: '/p/q/a' },
  ]);
  const moved = planOf(deep, [], { from: '/p/q', to: '/x/y' });
  expect(moved.transactions.flat().map(({ path }) => path)).toEqual(['/x', '/x/y', '/x/y/a', '/x/y/ab']);
  expect(moved.treeAfter().get('/x')).toMatchObject({ acl: secret, value: Buffer.alloc(0) });
});

test('a restore of the root neither reads nor writes ZooKeeper’s znodes and ours', () => {
  const all = ['/zookeeper', '/succession', '/succession/lock', '/zookeepers', '/zookeepers/zookeeper'].map(
    (path) => znode(path),
  );
  const created = (from: string, to: string) =>
    planOf(all, [], { from, to })
      .transactions.flat()
      .map(({ path }) => path);
  expect(created('', '')).toEqual(['/zookeepers', '/zookeepers/zookeeper']);
  expect(created('/zookeepers', '')).toEqual([]);
});

test('a value that fits into no transaction is named', () => {
  expect(planOf([znode('/a', { value: Buffer.alloc(500) })], [], { bytes: 500 })).toMatchObject({
    tooLarge: ['/a'],
    batches: [],
  });
});

test.each([
  ['count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=5', []],
  ['count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=4', ['it allows 4 znodes, and the restore needs 5']],
  ['count=-1,bytes=-1=;byteHardLimit=10;countHardLimit=-1', ['it allows 10 bytes, and the restore needs 12']],
  ['count=1,bytes=1', []],
])('the quota %s', (limits, details) => {
  const { work, present } = planOf(source, anew);
  const quotas = [{ path: '/a', limits, stats: 'count=2,bytes=4' }];
  expect(exceededQuotas(quotas, work, present).map(({ detail }) => detail)).toEqual(details);
});

test('from its transaction on, a client’s znode is left alone, and after a deletion also its subtree', () => {
  const { work, batches } = planOf(
    paths.map((path) => znode(path, { value: Buffer.alloc(300), version: 1 })),
    [],
    { bytes: 400 },
  );
  const clients = new ClientWrites({ key: null, work, batches }, [
    { kind: 'deleted', path: '/a/b', batch: 5 },
    { kind: 'created', path: '/a/b-c', batch: 8 },
  ]);
  const left = batches.flatMap((_, batch) =>
    clients.remaining(batch).map((write) => `${write.kind} ${workOfWrite(work, write).path}`),
  );
  expect(left.slice(4)).toEqual([
    'create /a/b/c',
    'create /a/b-c/e',
    'set /a/b-c/e',
    'create /a/f',
    'set /a/f',
  ]);
  expect(clients.result().created).toBe(5);
  const [belowClient, belowOurs] = ['/a/b-c/e', '/a/f'].map((path) =>
    clients.behind({ kind: 'create', znode: work.findIndex((one) => one.path === path) }, 'NOAUTH'),
  );
  expect([belowClient, belowOurs]).toEqual([{ kind: 'closed', path: '/a/b-c' }, null]);
});
