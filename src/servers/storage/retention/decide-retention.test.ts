import { assert, expect, test } from 'vitest';
import { type DiskScene, guardedDisk } from '../../../../test/support/zookeeper/guarded-disk.js';
import type { Files } from '../../../../test/support/zookeeper/history-files.js';
import { memoryDisk } from '../../../../test/support/zookeeper/memory-disks.js';
import {
  anew,
  doubtful,
  early,
  lost,
  served,
  standalone,
} from '../../../../test/support/zookeeper/recorded-histories.js';
import { decideRetention, type DiskInStep } from './decide-retention.js';
import { isFromBeforeRecovery } from './given-up-history.js';

function decisionOf(files: Files, scene: DiskScene = {}, step: Partial<DiskInStep> = {}) {
  const { access, disks } = guardedDisk(files, scene);
  const owner = access.ownerOf('zk1');
  assert(owner !== undefined);
  return decideRetention(access, { owner, use: 'empty', serves: false, ...step }, disks);
}

const histories = { early, served, doubtful, lost, anew };
const consent = { givenUp: ['zk1'] };

test.each([
  ['empty', 'early', 'full', '', 'contained'],
  ['empty', 'served', 'roomy', '', 'contained'],
  ['empty', 'doubtful', 'roomy', '', 'keep'],
  ['empty', 'doubtful', 'roomy', 'zk1', 'keep'],
  ['empty', 'doubtful', 'full', 'zk2', 'refused'],
  ['empty', 'doubtful', 'full', 'zk1', 'given-up'],
  ['empty', 'lost', 'roomy', 'zk2', 'needs-consent'],
  ['empty', 'anew', 'roomy', '', 'needs-consent'],
  ['empty', 'lost', 'roomy', 'zk1', 'keep'],
  ['empty', 'lost', 'full', 'zk1', 'refused'],
  ['start', 'lost', 'roomy', '', 'needs-consent'],
  ['start', 'lost', 'roomy', 'zk1', 'keep'],
  ['discard', 'early', 'full', '', 'contained'],
  ['discard', 'lost', 'roomy', '', 'keep'],
  ['discard', 'doubtful', 'full', '', 'refused'],
  ['discard', 'doubtful', 'full', 'zk1', 'given-up'],
  ['discard', 'lost', 'full', 'zk1', 'refused'],
] as const)(
  '%s with the history %s, a %s disk, --give-up-disk %j: %s',
  async (use, history, space, host, kind) => {
    const scene = { ...(space === 'full' && { freeKiB: 0 }), rules: { givenUp: [host] } };
    expect(await decisionOf(histories[history], scene, { use })).toMatchObject({ kind });
  },
);

test.each<[string, DiskScene]>([
  ['its files are not read', { trouble: 'silent' }],
  ['no leader answers', { modes: { zk2: null } }],
  ['two leaders answer', { modes: { zk3: 'leader' }, rules: { members: ['zk2', 'zk3'] } }],
  ['a member serves alone, outside its ensemble', { modes: { zk2: 'standalone' } }],
  [
    'the disk of a follower is not listed',
    { modes: { zk3: 'follower' }, rules: { members: ['zk2', 'zk3'] } },
  ],
  ['it has served other data', { rules: { differing: ['zk1'] } }],
])('a disk with an earlier state is kept if %s', async (_, scene) => {
  expect(await decisionOf(early, scene)).toMatchObject({
    kind: 'keep',
    kept: { name: 'disk-7', history: 'unknown', folder: '/data/kept', logFolder: '/log/kept' },
    givenUp: '',
  });
});

test('the only member frees no disk while it does not lead', async () => {
  const scene = { modes: { zk2: 'follower' }, rules: { members: ['zk2'] } } as const;
  expect(await decisionOf(early, scene)).toMatchObject({ kind: 'keep' });
});

test('a leader and a follower free a disk together', async () => {
  const scene = { modes: { zk1: 'follower' } } as const;
  expect(await decisionOf(served, scene, { serves: true })).toMatchObject({ kind: 'contained' });
});

test('the server of an ensemble of one frees a disk', async () => {
  const scene = { modes: { zk2: 'standalone' }, rules: { members: ['zk2'] } } as const;
  expect(await decisionOf(early, scene)).toMatchObject({ kind: 'contained' });
});

test.each(['no-shell', 'unlisted'] as const)('a disk has no fate after the trouble %s', async (trouble) => {
  expect(await decisionOf(early, { trouble })).toMatchObject({ kind: 'unread' });
});

test('a disk without files is free also without a leader, but one file of the operator keeps it', async () => {
  const scene = { modes: { zk2: null } };
  expect(await decisionOf({}, scene)).toEqual({ kind: 'contained', name: 'disk-7' });
  expect(await decisionOf({ 'saved.tgz': 'x' }, scene)).toMatchObject({ kind: 'keep' });
  expect(await decisionOf({ 'saved.tgz': 'x', 'log.1': 'x' }, scene)).toMatchObject({ kind: 'keep' });
});

test('only the stamp of this step shows that the files are its own copy', async () => {
  expect(await decisionOf(lost, { stamp: 'run/1' }, { stamp: 'run/1' })).toEqual({ kind: 'nothing-to-keep' });
  expect(await decisionOf(lost, { stamp: 'run/0' }, { stamp: 'run/1' })).toMatchObject({
    kind: 'needs-consent',
  });
});

test.each([
  ['start', '4', consent, 'refused'],
  ['start', '3', consent, 'keep'],
  ['start', '4', {}, 'needs-consent'],
  ['empty', '4', consent, 'keep'],
] as const)(
  '%s with the epoch %s beside a leader with 3, and %j: %s',
  async (use, acceptedEpoch, rules, kind) => {
    expect(await decisionOf({ ...lost, acceptedEpoch }, { rules }, { use })).toMatchObject({ kind });
  },
);

const backups = (...marks: (string | null)[]) =>
  marks.map((givenUp) => ({
    name: 'disk-1',
    kind: 'kept-disk' as const,
    folders: [],
    isRestorable: true,
    givenUp,
  }));

test('a history that was given up needs no second consent while the member has it only in its old logs', async () => {
  const joined = { ...served, ...lost, 'log.200000001': served['log.200000001'] ?? '', currentEpoch: '3' };
  const first = await decisionOf(joined, { rules: consent });
  assert(first.kind === 'keep');
  expect(first.kept).toMatchObject({ history: 'other', before: '0x10000000d' });
  expect(await decisionOf(joined, { backups: backups(null, first.givenUp) })).toMatchObject({ kind: 'keep' });
  for (const other of [null, 'unknown', '0x10000000c@1'])
    expect(await decisionOf(joined, { backups: backups(other) })).toMatchObject({ kind: 'needs-consent' });
  expect(await decisionOf(lost, { backups: backups(first.givenUp) })).toMatchObject({
    kind: 'needs-consent',
  });
});

// The leader's snapshot has 601 bytes, and each log 5136. So have those of zk1.
test.each([
  ['empty', { freeKiB: 6 }, 'keep'],
  ['empty', { freeKiB: 5 }, 'refused'],
  ['start', { freeKiB: 12 }, 'keep'],
  ['start', { freeKiB: 11 }, 'refused'],
  ['empty', { keptFreeKiB: 6 }, 'keep'],
  ['empty', { keptFreeKiB: 5 }, 'refused'],
  ['discard', { freeKiB: 1024 }, 'keep'],
  ['discard', { freeKiB: 1023 }, 'refused'],
] as const)('links need no space, and copies do: %s with %j', async (use, space, kind) => {
  expect(await decisionOf(doubtful, space, { use })).toMatchObject({ kind });
});

test("the space for the next snapshot is that of the leader's", async () => {
  const leader = { ...served, 'snapshot.300000005': standalone['snapshot.192'] ?? '' };
  expect(await decisionOf(doubtful, { freeKiB: 6, leader })).toMatchObject({ kind: 'refused' });
});

test.each([
  ['503', false],
  ['504', true],
])(
  'a backup of epoch 3 beside a disk of epoch %s is from before a recovery: %s',
  (currentEpoch, expected) => {
    expect(isFromBeforeRecovery(memoryDisk('zk1', served), memoryDisk('zk1', { currentEpoch }))).toBe(
      expected,
    );
  },
);

test("a member with an epoch above the leader's is sent to a rebuild", async () => {
  expect(
    await decisionOf({ ...lost, acceptedEpoch: '4' }, { rules: consent }, { use: 'start' }),
  ).toMatchObject({
    remedy: expect.stringContaining('--rebuild zk1 --give-up-disk zk1') as string,
  });
});

test('the reason for a kept disk names the serving member whose disk is not listed', async () => {
  const scene: DiskScene = { modes: { zk3: 'follower' }, rules: { members: ['zk2', 'zk3'] } };
  expect(await decisionOf(early, scene)).toMatchObject({
    kept: { reason: expect.stringContaining('zk3') as string },
  });
});
