// A source can change between the plan and the copy. test/shell has the copy itself, over a line that breaks.

import { assert, expect, test } from 'vitest';
import { dataFolderWith, type Files } from '../../../../test/support/zookeeper/history-files.js';
import { memoryDisk } from '../../../../test/support/zookeeper/memory-disks.js';
import {
  anew,
  early,
  lost,
  served,
  standalone,
  without,
} from '../../../../test/support/zookeeper/recorded-histories.js';
import { recoveryHosts, survivorsWith } from '../../../../test/support/zookeeper/survivors.js';
import type { RecoverySource } from '../../../planner/recovery/recovery.js';
import { copyData, openSource } from './copy-data.js';
import { purgedSource } from '../source/purged-source.js';
import { readPart, sourceFacts } from '../source/read-sources.js';
import type { RecoveryDriver, RecoveryContext } from '../recovery-driver.js';

async function factsOf(files: Files) {
  const content = await readPart(memoryDisk('zk1', files), {}, recoveryHosts.say);
  const facts = content.kind === 'read' ? sourceFacts(content) : null;
  assert(facts !== null);
  return facts;
}

const beforeGap = without(standalone, 'snapshot.192', 'snapshot.13e', 'log.ec', 'log.144', 'log.196');
const withGap = { ...beforeGap, 'log.144': standalone['log.144'] ?? '' };
const sameZxids = without(anew, 'currentEpoch');

test.each<[string, Files, Files, string]>([
  ['is as agreed', early, early, 'done'],
  ['has lost writes', lost, early, 'failed'],
  ['has gained writes', early, lost, 'failed'],
  ['has another history with the same last zxid', early, sameZxids, 'failed'],
  [
    'is a snapshot of another moment',
    { 'snapshot.55': standalone['snapshot.55'] ?? '' },
    { 'snapshot.99': standalone['snapshot.99'] ?? '' },
    'failed',
  ],
  ['has no data any more', early, {}, 'failed'],
  ['is damaged behind the agreed transaction', beforeGap, withGap, 'failed'],
  ['has the agreed damage', withGap, withGap, 'done'],
])('the copy of a folder that %s', async (_, agreed, files, kind) => {
  const source = { kind: 'folder', path: dataFolderWith(files), ...(await factsOf(agreed)) } as const;
  const context = { progress: () => undefined, pauseRequested: () => false, outputs: {} };
  expect(await copyData(recoveryHosts, source, [], context, async () => ({ kind: 'none' }))).toMatchObject({
    kind,
  });
});

test.each([
  ['the disk before the stop', { kind: 'disk' }, null, '0x300000005'],
  ['the kept disk after the stop', { kind: 'disk' }, 'run', '0x10000000c'],
  ['the named backup', { kind: 'backup', run: 'r1' }, 'run', '0x100000007'],
  ['only what precedes the cut', { kind: 'disk', before: '0x200000003' }, null, '0x200000002'],
])('the copy opens %s', async (_, place, kept, zxid) => {
  await survivorsWith({ zk1: { files: served, backups: { run: lost, r1: early } } });
  const opened = await openSource(recoveryHosts, { host: 'zk1', ...place } as RecoverySource, kept);
  expect(opened).toMatchObject({ content: { disk: { last: { zxid } } } });
});

test.each([
  ['0x55', ['snapshot.55', 'log.1', 'log.5c', 'log.96']],
  [null, ['log.1', 'log.5c', 'log.96']],
])(
  'the copy of a moment begins with the snapshot %s of the plan, and no later one',
  async (snapshot, names) => {
    const part = { before: '0xa0', cut: { snapshot } } as Pick<RecoverySource, 'before' | 'cut'>;
    const content = await readPart(memoryDisk('zk1', standalone), part, recoveryHosts.say);
    expect(content).toMatchObject({ needed: names.map((name) => ({ file: { name } })) });
  },
);

test.each([
  ['has its snapshot', 'zk1', '0x55', 'follower', undefined],
  ['has purged its snapshot', 'zk1', '0x54', 'follower', 'failed'],
  ['needs no snapshot', 'zk1', null, 'follower', undefined],
  ['serves, and is not listed', 'zk2', '0x55', 'follower', 'failed'],
  ['is stopped, and is not listed', 'zk2', '0x55', null, undefined],
])('before all servers stop, the source of a moment %s', async (_, host, snapshot, mode, kind) => {
  await survivorsWith({ zk1: { files: standalone } });
  const driver = {
    ...recoveryHosts,
    copiesEarly: false,
    platform: { observeService: async () => ({ mode }) },
  };
  const work = { hosts: recoveryHosts, recovery: { source: { kind: 'disk', host, cut: { snapshot } } } };
  expect(
    (await purgedSource(driver as unknown as RecoveryDriver, work as unknown as RecoveryContext))?.kind,
  ).toBe(kind);
});

test('the copy fails if a folder ends elsewhere than the snapshot that was agreed', async () => {
  const last = { zxid: '0x100000009', foundIn: 'snapshot', at: 0 } as const;
  const source = { kind: 'folder', path: dataFolderWith(early), ...(await factsOf(early)), last } as const;
  const context = { progress: () => undefined, pauseRequested: () => false, outputs: {} };
  const outcome = await copyData(recoveryHosts, source, [], context, async () => ({ kind: 'none' }));
  expect(outcome.kind).toBe('failed');
});
