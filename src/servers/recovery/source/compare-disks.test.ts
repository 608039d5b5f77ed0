import { expect, test } from 'vitest';
import type { Files } from '../../../../test/support/zookeeper/history-files.js';
import { anew, early, lost, served } from '../../../../test/support/zookeeper/recorded-histories.js';
import { recoveryHosts, survivorsWith } from '../../../../test/support/zookeeper/survivors.js';
import type { Recovery } from '../../../planner/recovery/recovery.js';
import { compareDisks, sourceAfterStop } from './compare-disks.js';
import type { RecoveryDriver } from '../recovery-driver.js';

const last = (counter: number) => ({ zxid: `0x10000000${counter}`, foundIn: 'log', at: 0 }) as const;
const aboutFiles = { oldestZxid: null, hasSnapshot: true };
const whole = { kind: 'whole', digest: null } as const;
const disk = (host: string, counter: number) =>
  ({
    disk: { kind: 'data', host, epoch: 1, last: last(counter), bytes: 1 },
    ...aboutFiles,
    facts: { last: last(counter), bytes: 1, integrity: whole },
  }) as const;
const agreed = { host: 'zk3', last: last(5), bytes: 1 };

test.each(['best-disk', 'disk'] as const)('the source %s may gain transactions, but not lose one', (kind) => {
  expect(sourceAfterStop({ kind, ...agreed }, [disk('zk3', 6)], [])).toMatchObject({
    source: { last: last(6) },
  });
  expect(sourceAfterStop({ kind, ...agreed }, [disk('zk3', 4)], []).kind).toBe('changed');
  expect(
    sourceAfterStop(
      { kind, ...agreed },
      [{ disk: { kind: 'empty', host: 'zk3' }, ...aboutFiles, facts: null }],
      [],
    ).kind,
  ).toBe('changed');
});

test('a newer disk stops the run, unless the operator has named the source', () => {
  const disks = [disk('zk2', 6), disk('zk3', 5)];
  expect(sourceAfterStop({ kind: 'best-disk', ...agreed }, disks, []).kind).toBe('changed');
  expect(sourceAfterStop({ kind: 'disk', ...agreed }, disks, []).kind).toBe('as-agreed');
});

test('a source that is damaged after the stop needs the consent to that', () => {
  const integrity = {
    kind: 'damaged',
    digest: null,
    damage: { kind: 'gap', reason: '', newest: null },
  } as const;
  const disks = [{ ...disk('zk3', 5), facts: { last: last(5), bytes: 1, integrity } }];
  expect(sourceAfterStop({ kind: 'disk', ...agreed, integrity: whole }, disks, []).kind).toBe('changed');
  expect(sourceAfterStop({ kind: 'disk', ...agreed }, disks, []).kind).toBe('changed');
  expect(sourceAfterStop({ kind: 'disk', ...agreed, integrity }, disks, []).kind).toBe('as-agreed');
});

test.each([
  { kind: 'backup', run: 'r1', ...agreed },
  { kind: 'folder', path: '/saved', ...agreed },
  { kind: 'disk', before: '0x100000006', ...agreed },
] as const)('later writes of a disk do not enter the source %j', (source) => {
  expect(sourceAfterStop(source, [disk('zk3', 6)], [])).toEqual({ kind: 'as-agreed', source });
});

/** The operator has agreed to `early` on zk1. The run has kept these files of zk1 and zk2. */
async function afterStop(ofFirst: Files, ofSecond: Files, highestEpoch = 1) {
  await survivorsWith({
    zk1: { files: {}, backups: { run: ofFirst } },
    zk2: { files: {}, backups: { run: ofSecond } },
  });
  const source = { kind: 'best-disk', ...agreed, host: 'zk1', last: last(7) } as const;
  const recovery = { source, survivors: ['zk1', 'zk2'], disks: [], highestEpoch } as unknown as Recovery;
  const request = { clusterFile: 'c.yaml', gone: [], replacements: [], takesOver: [], source, overrides: [] };
  return compareDisks({} as RecoveryDriver, recoveryHosts, recovery, request);
}

test.each([
  ['newer data', served],
  ['another history with the same zxids', anew],
])('no data are replaced if another stopped disk has %s', async (_, files) => {
  expect(await afterStop(early, files)).toMatchObject({ kind: 'refused' });
});

test.each([
  [1, 1007],
  [9, 1009],
])('the new epoch is above that of each stopped disk, and above the known epoch %i', async (known, epoch) => {
  expect(await afterStop(lost, { ...early, acceptedEpoch: '7' }, known)).toMatchObject({
    outputs: {
      recoveryChoice: { source: { host: 'zk1', last: { zxid: '0x10000000c' } }, epoch },
      backups: [{ host: 'zk1' }, { host: 'zk2' }],
    },
  });
});
