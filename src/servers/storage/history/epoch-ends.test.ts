import { expect, test } from 'vitest';
import { logOf, transaction, zxid } from '../../../../test/support/zookeeper/history-files.js';
import { memoryDisk } from '../../../../test/support/zookeeper/memory-disks.js';
import { lastTransactions, pathsAtEpochEnds } from './epoch-ends.js';

const counters = (from: number, to: number): readonly number[] =>
  Array.from({ length: to - from + 1 }, (_, index) => from + index);
const paths = (epoch: number, from: number, to: number): readonly string[] =>
  counters(from, to).map((counter) => `/${epoch}-${counter}`);
const writes = (epoch: number, from: number, to: number): Buffer =>
  Buffer.concat(counters(from, to).map((one) => transaction(zxid(epoch, one), 1, `/${epoch}-${one}`)));

test('epochs can end within a log, and some have no transaction', async () => {
  const disk = memoryDisk('zk1', {
    ...logOf(writes(1, 1, 2)),
    ...logOf(writes(2, 1, 2), writes(5, 1, 1), writes(7, 1, 3)),
  });
  expect(await pathsAtEpochEnds(disk, 7, 9)).toEqual(['/5-1', ...paths(2, 1, 2), ...paths(1, 1, 2)]);
  expect(await pathsAtEpochEnds(disk, 7, 1)).toEqual(['/5-1']);
  expect(await pathsAtEpochEnds(disk, 1, 9)).toEqual([]);
});

test('the end of an epoch can begin in an earlier log', async () => {
  const disk = memoryDisk('zk1', {
    ...logOf(writes(1, 1, 5000)),
    ...logOf(writes(1, 5001, 5010), writes(2, 1, 1)),
  });
  expect(await pathsAtEpochEnds(disk, 2, 1)).toEqual(paths(1, 5011 - lastTransactions, 5010));
});
