import { expect, test } from 'vitest';
import { logFile } from '../../../../test/support/zookeeper/data-files.js';
import type { Files } from '../../../../test/support/zookeeper/history-files.js';
import { memoryDisk } from '../../../../test/support/zookeeper/memory-disks.js';
import { standalone } from '../../../../test/support/zookeeper/recorded-histories.js';
import { change, multi } from '../../../../test/support/zookeeper/tree-files.js';
import { withOwnCaches } from '../../host/connections/operation-cache.js';
import { readSubtreeLog } from '../../recovery/point-in-time/subtree-log.js';
import { diskBefore } from '../disk/disk-before-zxid.js';
import type { DiskFiles } from '../disk/disk-files.js';
import { readDisk } from '../disk/read-disk.js';
import { keptRecords } from './kept-records.js';
import { readSubtree } from './read-znodes.js';

/** How many logs are read again after the search. The znodes must be the same as without it. */
function logsReadAgain(files: Files, top: string, cut: bigint, snapshot: bigint | null): Promise<number> {
  return withOwnCaches(async () => {
    const disk = memoryDisk('zk1', files);
    await readSubtreeLog([disk], { top, ownNode: '/succession' }, () => false);
    const content = await readDisk(await diskBefore(disk, cut, snapshot), { transfer: 'as-needed' });
    if (content.kind === 'unknown') throw new Error(content.reason);
    let logs = 0;
    const open: DiskFiles['open'] = (file, range) => {
      logs += Number(file.kind === 'log');
      return disk.open(file, range);
    };
    const direct = await readSubtree(disk.open, content.needed, top);
    expect(direct).toHaveProperty('znodes.0.path', '');
    expect(await readSubtree(open, content.needed, top, keptRecords(disk, top))).toEqual(direct);
    expect(content.needed.map(keptRecords({ name: 'zk2' }, top))).toEqual(content.needed.map(() => null));
    return logs;
  });
}

test.for(['/a', '/a/b', '/a/b/c', '/box', '/d', '/none'])(
  '%s of a real history needs no log twice',
  async (top) => {
    for (const [cut, snapshot] of [
      [0x90n, 0n],
      [0x130n, 0x55n],
      [0x198n, 0x13en],
    ] as const)
      expect(await logsReadAgain(standalone, top, cut, snapshot)).toBe(0);
  },
);

test('a log with more than fits the memory is read again', async () => {
  const long = `/a/${'x'.repeat(1024 ** 2)}`;
  const records = Array.from({ length: 18 }, (_, index) => multi(index + 2, [`create ${long}${index}`]));
  expect(await logsReadAgain({ 'log.1': logFile(change(1, 'create /a'), ...records) }, '/a', 99n, null)).toBe(
    1,
  );
});
