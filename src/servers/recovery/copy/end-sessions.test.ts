import { Readable } from 'node:stream';
import { assert, expect, test } from 'vitest';
import { mixedTree, reportedByServer } from '../../../../test/support/zookeeper/mixed-tree.js';
import { parseFileName } from '../../storage/disk/disk-files.js';
import { readTree } from '../../storage/tree/read-tree.js';
import { closingLog } from './end-sessions.js';

const recovery = { highestEpoch: 7, observedAt: 1000 };

async function source() {
  const content = await mixedTree();
  const tree = await readTree(content.at.open, content.needed, { digest: true });
  assert(tree.kind === 'tree' && content.needed[0] !== undefined);
  return { content, tree, model: content.needed[0].file };
}

test('after the log, the tree has no session and no ephemeral znode, and the expected digest', async () => {
  const { content, tree, model } = await source();
  const { name, bytes, ended } = closingLog(tree, tree.digest?.() ?? null, recovery);
  const file = { ...model, ...parseFileName(name) };
  const after = await readTree(
    (one, range) => (one === file ? Readable.from([bytes.subarray(16)]) : content.at.open(one, range)),
    [...content.needed, { file, from: 16, to: bytes.length }],
    { digest: true },
  );
  assert(after.kind === 'tree');
  const { znodes, sessions, ephemerals } = reportedByServer;
  expect([after.sessions, after.znodes, after.ofKind.get('container')]).toEqual([[], znodes - ephemerals, 1]);
  expect(ended).toEqual({ sessions, ephemerals, lastZxid: '0x3ee00000004', digest: after.digest?.() });
  expect(ended.digest).not.toBe(tree.digest?.());
});

test('a tree that has another digest than the source has recorded gives none to expect', async () => {
  expect(closingLog((await source()).tree, '1', recovery).ended.digest).toBeNull();
});

test('data without a session get a later zxid all the same', async () => {
  const { ended } = closingLog({ ...(await source()).tree, sessions: [] }, null, recovery);
  expect(ended).toMatchObject({ sessions: 0, lastZxid: '0x3ee00000001' });
});
