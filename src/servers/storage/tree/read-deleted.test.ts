import { expect, test } from 'vitest';
import { dataFolderWith, logOf } from '../../../../test/support/zookeeper/history-files.js';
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
