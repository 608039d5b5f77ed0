import { expect, test } from 'vitest';
import { logOf, writes, zxid } from '../../../../test/support/zookeeper/history-files.js';
import { memoryDisk } from '../../../../test/support/zookeeper/memory-disks.js';
import { compareHistory } from './compare-history.js';

const large = (from: number, to: number) =>
  memoryDisk('zk', logOf(writes(1, from, to, 0, `/${'x'.repeat(10_000)}`)));

test.each([1, 700, 1200])('transaction %i is found in a log of 12 MB', async (counter) => {
  const served = {
    kind: 'served',
    name: 'zk2',
    epoch: 3,
    zxid: zxid(3, 9),
    disks: [large(1, 1200)],
    unlisted: [],
    ownNode: '/succession',
  } as const;
  const question = {
    disk: large(counter, counter),
    served: async () => served,
    mayBeAhead: false,
    depth: 'all-logs',
  } as const;
  expect(await compareHistory(question)).toEqual({ kind: 'contained' });
});
