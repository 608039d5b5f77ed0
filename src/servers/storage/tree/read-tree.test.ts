import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { completeSnapshot } from '../../../../test/support/zookeeper/data-files.js';
import {
  mixedTree,
  mixedTreeFolder,
  reportedByServer,
} from '../../../../test/support/zookeeper/mixed-tree.js';
import { snapshotEnd } from '../formats/snapshot-format.js';
import { readTree, type TreeQuestions } from './read-tree.js';
import { compareSnapshotDigest } from './snapshot-digest.js';

async function treeOf(start?: bigint, last?: bigint, questions: TreeQuestions = { digest: true }) {
  const content = await mixedTree(start, last);
  const tree = await readTree(content.at.open, content.needed, questions);
  if (tree.kind === 'unknown') throw new Error(tree.reason);
  return { ...tree, content };
}

const snapshots = [0n, 0x55n, 0x99n, 0xe7n, 0x13en, 0x192n];

test.each(snapshots)(
  'from the snapshot %s, the tree is the one that the server has reported',
  async (start) => {
    const paths: string[] = [];
    const tree = await treeOf(start, undefined, { onPath: (path) => paths.push(path) });
    expect({
      znodes: tree.znodes,
      sessions: tree.sessions.length,
      ephemerals: tree.ofKind.get('session'),
    }).toEqual(reportedByServer);
    expect([tree.ofKind.get('container'), tree.ofKind.has('ttl')]).toEqual([1, true]);
    expect(new Set(paths).size).toBe(reportedByServer.znodes - 1);
    expect(tree.digest).toBeNull();
  },
);

test.each(snapshots)(
  'from the snapshot %s, the digest is the one that each later snapshot ends with',
  async (start) => {
    const later = snapshots.filter((zxid) => zxid >= start && zxid > 0n);
    for (const zxid of later) {
      const end = snapshotEnd(readFileSync(join(mixedTreeFolder, `snapshot.${zxid.toString(16)}`)));
      expect((await treeOf(start, end?.zxid)).digest?.(), `snapshot.${zxid.toString(16)}`).toBe(end?.digest);
    }
  },
);

test.each(snapshots)('from the snapshot %s, the access lists are the last ones', async (start) => {
  const { acls } = await treeOf(start, undefined, { aclPaths: ['', '/succession', '/absent'] });
  const open = { permissions: 31, scheme: 'world', id: 'anyone' };
  expect(Object.fromEntries(acls)).toEqual({
    '': [open],
    '/succession': [
      { permissions: 31, scheme: 'digest', id: 'app:hash' },
      { ...open, permissions: 1 },
    ],
  });
});

test('the size of the chunks does not matter', async () => {
  const { content, digest } = await treeOf();
  const bytewise: typeof content.at.open = async function* (file, range) {
    for await (const chunk of content.at.open(file, range)) for (const byte of chunk) yield Buffer.of(byte);
  };
  const tree = await readTree(bytewise, content.needed, { digest: true });
  expect(tree.kind === 'tree' && [tree.digest?.(), tree.snapshotParts]).toEqual([
    digest?.(),
    { hasDigest: true, hasLastZxid: false },
  ]);
});

test('a snapshot in another format is unknown', async () => {
  const { needed } = await mixedTree();
  expect(await readTree(() => Readable.from([completeSnapshot]), needed)).toMatchObject({ kind: 'unknown' });
});

test('a digest that a healthy leader has logged wrongly is no damage', async () => {
  const content = await mixedTree(0x55n, 0x60n);
  expect(content.digest).not.toBeNull();
  expect(await compareSnapshotDigest(content.at, content)).toEqual({ kind: 'not-compared' });
  expect(await compareSnapshotDigest(content.at, { ...content, digest: '1' })).toMatchObject({
    kind: 'differ',
  });
});
