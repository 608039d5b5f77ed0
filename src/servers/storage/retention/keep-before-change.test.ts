import { expect, test } from 'vitest';
import { type DiskScene, guardedDisk, printedBy } from '../../../../test/support/zookeeper/guarded-disk.js';
import type { Files } from '../../../../test/support/zookeeper/history-files.js';
import { doubtful, early, lost } from '../../../../test/support/zookeeper/recorded-histories.js';
import type { Action } from '../../../engine/contract/action.js';
import { failed } from '../../../engine/contract/outcome.js';
import type { DiskAccess } from '../disk-access.js';
import { keepAfterLoss, keepDiskIfNeeded } from './keep-before-change.js';

const actionOf = (kind: Action['kind'], leftovers?: string) =>
  ({ kind, address: 'zk1', stamp: 'run/1', leftovers }) as Action;
const [wipe, start] = [actionOf('install', 'wipe'), actionOf('start')];
const consent = { givenUp: ['zk1'] };

/** What happens in which order, and at last the kind of the outcome. */
async function guard(action: Action, files: Files, scene: DiskScene = {}, changes: Partial<DiskAccess> = {}) {
  const { access, disks, events } = guardedDisk(files, scene);
  const outcome = await keepDiskIfNeeded({ ...access, ...changes }, action, disks, async (freed) => {
    events.push(freed === '' ? 'act' : `act and free ${freed}`);
    return { kind: 'done', evidence: [] };
  });
  return [...events, outcome.kind].join(', ');
}

const noSpace = printedBy('failed=write\ndetail=No space left on device\n', 20);
const noRights = printedBy('failed=write\ndetail=Permission denied\n', 20);
const noAnswer = { kind: 'unknown', cause: 'lost', reason: 'No space left' } as const;

test.each<[string, string, Files, DiskScene]>([
  ['a contained disk', 'act and free disk-7, done', early, {}],
  ['a doubtful disk', 'link, record, act, done', doubtful, {}],
  ['a full doubtful disk', 'failed', doubtful, { freeKiB: 0 }],
  [
    'a full doubtful disk with consent',
    'act and free disk-7, done',
    doubtful,
    { freeKiB: 0, rules: consent },
  ],
  ['another history', 'failed', lost, {}],
  ['another history with consent', 'link, record, act, done', lost, { rules: consent }],
  [
    'a doubtful disk of a member that serves',
    'link, record, act, done',
    doubtful,
    { modes: { zk1: 'follower' }, rules: { served: ['zk1'] } },
  ],
  ['a disk that is not listed', 'unknown', early, { trouble: 'unlisted' }],
  ['what this step has copied', 'act, done', lost, { stamp: 'run/1' }],
  ['a disk over its quota', 'link, failed', doubtful, { keeping: noSpace }],
  [
    'a disk over its quota with consent',
    'link, act and free disk-7, done',
    doubtful,
    { keeping: noSpace, rules: consent },
  ],
  ['another history over its quota with consent', 'link, failed', lost, { keeping: noSpace, rules: consent }],
  ['files that can’t be kept', 'link, failed', doubtful, { keeping: noRights, rules: consent }],
  ['files that were perhaps not kept', 'link, unknown', doubtful, { keeping: noAnswer, rules: consent }],
])('the wipe of %s: %s', async (_, expected, files, scene) => {
  expect(await guard(wipe, files, scene)).toBe(expected);
});

test.each(['seed', 'install', 'install-moved', 'join'] as const)(
  'the leftovers of `%s` decide',
  async (kind) => {
    expect(await guard(actionOf(kind, 'wipe'), doubtful)).toBe('link, record, act, done');
    expect(await guard(actionOf(kind, 'keep'), doubtful, { stamp: 'run/1' })).toBe('copy, record, act, done');
    expect(await guard(actionOf(kind, 'refuse'), early)).toBe('act, done');
  },
);

test.each(['start', 'switch-list', 'restart', 'upgrade', 'reboot'] as const)(
  '`%s` starts a stopped member only with a copy of its doubtful files',
  async (kind) => {
    expect(await guard(actionOf(kind), doubtful)).toBe('copy, record, act, done');
    expect(await guard(actionOf(kind), lost)).toBe('failed');
    expect(await guard(actionOf(kind), lost, { trouble: 'no-shell' })).toBe('unknown');
  },
);

test.each<[string, DiskScene]>([
  ['serves', { modes: { zk1: 'follower' } }],
  ['has served in this run', { rules: { served: ['zk1'] } }],
])('a member that %s restarts without a look at its disk, unless it was given up', async (_, scene) => {
  expect(await guard(start, lost, scene)).toBe('act, done');
  expect(await guard(start, lost, { ...scene, rules: { ...scene.rules, ...consent } })).toBe(
    'copy, record, act, done',
  );
});

test.each(['stop', 'fence', 'change-observers'] as const)('`%s` frees nothing', async (kind) => {
  expect(await guard(actionOf(kind), early)).toBe('act, done');
});

test('nothing is freed on a host that the access does not know', async () => {
  expect(await guard(wipe, early, {}, { ownerOf: () => undefined })).toBe('act, done');
});

test('files are kept only when no earlier script works on them', async () => {
  const [busy, idle] = [
    async () => failed('busy', 'wait'),
    async () => ({ kind: 'done', evidence: [] }) as const,
  ];
  expect(await guard(wipe, doubtful, {}, { awaitIdle: busy })).toBe('failed');
  expect(await guard(wipe, doubtful, {}, { awaitIdle: idle })).toBe('link, record, act, done');
  expect(await guard(wipe, early, {}, { awaitIdle: busy })).toBe('act and free disk-7, done');
});

test('a reboot does not start a stopped member whose disk is not listed', async () => {
  expect(await guard(actionOf('reboot'), lost, { trouble: 'unlisted' })).toBe('unknown');
});

test.each<[string, string, Files, DiskScene]>([
  ['a disk that the leader seems to contain', 'copy, kept', early, {}],
  ['another history', 'copy, kept', lost, {}],
  ['an empty disk', 'no-data', {}, {}],
  ['a disk that is not listed', 'not-kept', lost, { trouble: 'unlisted' }],
  ['a full disk', 'not-kept', lost, { freeKiB: 0 }],
  ['a copy that fails', 'copy, not-kept', lost, { keeping: noRights }],
])('the files of %s after a loss: %s', async (_, expected, files, scene) => {
  const { access, events } = guardedDisk(files, scene);
  const { kind } = await keepAfterLoss(access, 'zk1');
  expect([...events, kind].join(', ')).toBe(expected);
  expect(await keepAfterLoss({ ...access, ownerOf: () => undefined }, 'zk1')).toMatchObject({
    kind: 'not-kept',
  });
});
