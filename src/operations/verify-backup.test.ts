import { expect, test } from 'vitest';
import { logFile, recordOf } from '../../test/support/zookeeper/data-files.js';
import { dataFolderWith, type Files } from '../../test/support/zookeeper/history-files.js';
import { change, snapshotWith, withDigest } from '../../test/support/zookeeper/tree-files.js';
import { verifyBackup } from './verify-backup.js';

async function verified(files: Files) {
  const outcome = await verifyBackup({ file: dataFolderWith(files) });
  return 'verification' in outcome ? outcome.verification : expect.unreachable();
}

/** Each snapshot has the digest 7. */
const tree = (end?: number): Buffer => snapshotWith({ '': {}, '/a': {} }, end);
/** Transaction 3 is `third`. The others have the digest 9. */
const logWith = (third: Buffer): Files => ({
  'log.1': logFile(...[1, 2, 3, 4].map((id) => (id === 3 ? third : withDigest(change(id, 'set /a'), 9)))),
});
const [right, wrong] = [withDigest(change(3, 'set /a'), 7), withDigest(change(3, 'set /a'), 8)];
const likeDigest = Buffer.from(change(3, 'set /a').subarray(12, -1));
likeDigest.writeInt32BE(2, likeDigest.length - 12);

test.for<[string, Files, string, string]>([
  ['a snapshot during writes', { 'snapshot.2': tree(3), ...logWith(right) }, 'whole', 'equal'],
  ['a member with another tree', { 'snapshot.2': tree(3), ...logWith(wrong) }, 'damaged', 'differ'],
  ['the same without writes', { 'snapshot.3': tree(3), ...logWith(wrong) }, 'damaged', 'differ'],
  [
    'a member that was repaired',
    { 'snapshot.1': tree(1), 'snapshot.3': tree(3), ...logWith(right) },
    'whole',
    'equal',
  ],
  ['a snapshot of 3.4', { 'snapshot.3': tree(), ...logWith(wrong) }, 'whole', 'not-compared'],
  [
    'a digest from before the snapshot',
    { 'snapshot.4': tree(3), ...logWith(wrong) },
    'whole',
    'not-compared',
  ],
  ['a leader of 3.5', { 'snapshot.3': tree(3), ...logWith(change(3, 'set /a')) }, 'whole', 'not-compared'],
  [
    'a value that ends like a digest',
    { 'snapshot.3': tree(3), ...logWith(recordOf(likeDigest)) },
    'whole',
    'not-compared',
  ],
  [
    'the leader’s snapshot',
    { 'snapshot.3': tree(3), 'log.4': logFile(withDigest(change(4, 'set /a'), 9)) },
    'whole',
    'not-compared',
  ],
])('%s', async ([, files, verdict, digests]) => {
  expect(await verified(files)).toMatchObject({ verdict, digests, znodes: 3, fall: null, warnings: [] });
});

test('an emptied tree is intact, with a warning that leads back', async () => {
  const steps = ['create', 'delete'].flatMap((kind) =>
    Array.from({ length: 200 }, (_, index) => `${kind} /a/${index}`),
  );
  const log = logFile(...['create /a', ...steps].map((step, index) => change(index + 1, step)));
  expect(await verified({ 'snapshot.0': snapshotWith({ '': {} }), 'log.1': log })).toMatchObject({
    verdict: 'whole',
    znodes: 3,
    fall: { from: 203, to: 3, before: '0xca' },
    wayBack: expect.stringMatching(
      /succession recover --from-folder '.*' --before 0xca --dry-run$/,
    ) as string,
    warnings: { length: 1 },
  });
});
