import { expect, test } from 'vitest';
import { dataFolderWith, logOf } from '../../../../test/support/zookeeper/history-files.js';
import { memoryDisk } from '../../../../test/support/zookeeper/memory-disks.js';
import { change } from '../../../../test/support/zookeeper/tree-files.js';
import { openLocalBackup } from '../../backup/open/local-backup.js';
import { readDeleted } from './read-deleted.js';

const history = [
  'create /a',
  'create /a/x',
  'create /a/y',
  'create /a/z',
  'set /a/x',
  'delete /a/y',
  'delete /a/x',
  'delete /a/z',
];

async function read(steps: readonly bigint[]) {
  const files = logOf(change(1, 'delete /a/first'), ...history.map((what, index) => change(index + 2, what)));
  const disk = await openLocalBackup(dataFolderWith(files), new AbortController().signal);
  if (disk.kind === 'unknown') throw new Error(disk.reason);
  return readDeleted(disk, [], '/a', { path: '/a', steps, usedUp: ['/a/z'] });
}

/** The deletion of `/a/b` for a restore of `top`. The zxid of a write is its place in the list, and the log lacks an empty one. */
function deletionIn(writes: readonly string[], steps: readonly bigint[], top = '/a') {
  const records = writes.flatMap((what, index) => (what === '' ? [] : [change(index + 1, what)]));
  const fields = { value: null, acl: [], life: { kind: 'persistent' }, version: 0, counter: 0 } as const;
  const before = ['/a', '/a/b', '/a/b/x', '/a/b/y'].map((path) => ({ ...fields, path }));
  return readDeleted(memoryDisk('zk1', logOf(...records)), before, top, { path: '/a/b', steps, usedUp: [] });
}

test('a deletion has the writes that came meanwhile, and no znode that a consumer has taken', async () => {
  expect(await read([1n, 8n, 9n])).toMatchObject({
    znodes: [
      { path: '/a', fate: 'spared' },
      { path: '/a/x', fate: 'removed', version: 1 },
      { path: '/a/y', fate: 'taken' },
      { path: '/a/z', fate: 'spared' },
    ],
  });
});

test('logs that lack a step of the deletion give no znodes', async () => {
  expect(await read([1n, 8n, 20n])).toMatchObject({ kind: 'unknown' });
});

test('a gap in the logs between two steps gives no znodes', async () => {
  expect(await deletionIn(['delete /a/b/x', '', 'delete /a/b/y'], [1n, 3n])).toMatchObject({
    kind: 'unknown',
  });
});

const again = (path: string) => [`delete ${path}`, `create ${path}`, `set ${path}`, `delete ${path}`];

test('only writes into the subtree during its deletion count, and only the first state of a znode', async () => {
  const writes = [
    'set /a/b',
    ...again('/a/b/x'),
    ...again('/a/b/y'),
    'create /a/c',
    'set /a',
    'delete /a/b/z',
  ];
  expect(await deletionIn([...writes, 'set /a/b'], [2n, 5n, 6n, 12n])).toMatchObject({
    removedTwice: ['/a/b/x'],
    znodes: [
      { path: '/a', version: 0, counter: 0 },
      { path: '/a/b', version: 0, counter: 1, fate: 'spared' },
      { path: '/a/b/x', version: 0, fate: 'removed' },
      { path: '/a/b/y', version: 0, fate: 'removed' },
    ],
  });
});

test('a restore of a part of the deletion gets no znode that was created beside that part', async () => {
  const writes = ['delete /a/b/y', 'create /a/b/z', 'delete /a/b/x', 'delete /a/b'];
  expect(await deletionIn(writes, [1n, 3n, 4n], '/a/b/x')).toMatchObject({
    znodes: [{}, { path: '/a/b', fate: 'removed' }, { path: '/a/b/x', fate: 'removed' }, {}],
  });
});
