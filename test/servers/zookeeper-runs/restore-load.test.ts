// The servers survive `succession restore`: small heaps, large counters, members in trouble, and snapshots of 3.4.
// @module-tag long

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createNode, readStat, readWholeNode } from '../../../src/clients/zookeeper/client.js';
import { begin, run } from '../../support/commands/command.js';
import { offeredIn } from '../../support/commands/offered.js';
import { recordOf } from '../../support/zookeeper/data-files.js';
import { dataFolderWith, logOf } from '../../support/zookeeper/history-files.js';
import { finishedReport } from '../../support/zookeeper/lost-quorum.js';
import { creation, deletion, members, restoreLab } from '../../support/zookeeper/restore-lab.js';
import { change, snapshotWith } from '../../support/zookeeper/tree-files.js';

const slow = { timeout: 1_200_000 };
const times = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));

const text = (words: string): Buffer => Buffer.concat([Buffer.of(0, 0, 0, words.length), Buffer.from(words)]);

/** Files in which `/log` has this counter, and one child. No server takes part, because it would need as long as the restore. */
function folderWithCounter(counter: number): string {
  const content = Buffer.from(change(3, 'set /x').subarray(12, 12 + 28));
  const acl = [Buffer.of(0, 0, 0, 1, 0, 0, 0, 31), text('world'), text('anyone')];
  const end = Buffer.alloc(5);
  end.writeInt32BE(counter, 1);
  const child = recordOf(
    Buffer.concat([content, Buffer.of(0, 0, 0, 1), text('/log/last'), text(''), ...acl, end]),
  );
  return dataFolderWith({
    'snapshot.1': snapshotWith({ '': {}, '/log': {} }),
    ...logOf(change(1, 'open'), change(2, 'open'), child),
  });
}

function withSmallHeap(): void {
  vi.stubEnv('_JAVA_OPTIONS', '-Xmx128m -XX:+ExitOnOutOfMemoryError');
  onTestFinished(() => void vi.unstubAllEnvs());
}

test(
  'with a heap of 128 MB, a counter of 2,400,000 and large values come back, and too many are refused',
  slow,
  async () => {
    withSmallHeap();
    const lab = await restoreLab('3.8');
    const epoch = await lab.epochOn('zk1');
    const report = await lab.restore('/log', '--from-folder', folderWithCounter(2_400_000));
    expect(report.restore?.load?.smallestHeapBytes).toBe(128 * 1024 ** 2);
    expect(report.tasks.at(1)?.outputs.restored?.members?.served).toEqual(members);
    for (const member of members)
      expect(await lab.asApp((app) => readWholeNode(app, '/log'), member)).toMatchObject({
        counter: 2_400_000,
        children: 1,
      });

    // The small transactions push each large one out of the heaps.
    await lab.commit([creation('/large')]);
    for (let index = 0; index < 120; index += 1)
      await lab.commit([creation(`/large/${index}`, Buffer.alloc(400_000))], ...times(30, () => []));
    const whole = await lab.copyFiles();
    const refused = await lab.command(
      'restore',
      '/large',
      '--from-folder',
      whole,
      '--to',
      '/copy',
      '--confirm',
      'test',
    );
    expect([refused.status, refused.err]).toEqual([5, expect.stringContaining('would fill the heap')]);
    await lab.commit([...times(120, (index) => deletion(`/large/${index}`)), deletion('/large')]);
    await lab.restore('/large');
    await lab.expectNodes(members, '/large', 120);
    expect(await lab.epochOn('zk1')).toBe(epoch);
  },
);

test(
  'a counter beyond the limit needs its own consent, and the run stops with a member, and waits for a slow one',
  slow,
  async () => {
    const lab = await restoreLab('3.8');
    const refused = await lab.command(
      'restore',
      '/log',
      '--from-folder',
      folderWithCounter(2 ** 30),
      '--to',
      '/low',
      '--confirm',
      'test',
    );
    expect([refused.status, refused.err]).toEqual([
      5,
      expect.stringContaining('/low: counter 1 instead of 1073741824'),
    ]);
    expect(await lab.namesOn('zk1', '/')).toEqual(['zookeeper']);
    const accepted = await run(lab.home, ...offeredIn(refused.err, 'restore'), '--confirm', 'test');
    expect([accepted.status, accepted.out]).toEqual([
      0,
      expect.stringContaining('numbers that were used before'),
    ]);

    const leader = await lab.leaderOf(members);
    const follower = members.findLast((member) => member !== leader) ?? '';
    const written = () =>
      lab
        .asApp((app) => readStat(app, '/succession/restore'), leader)
        .then(
          ({ value }) => value.version,
          () => 0,
        );
    const args = [
      '/log',
      '--cluster',
      lab.lab.clusterFile,
      '--from-folder',
      folderWithCounter(300_000),
      '--confirm',
      'test',
    ];
    const restoring = begin(lab.home, ['restore', ...args]);
    await expect.poll(written, { timeout: 60_000 }).toBeGreaterThan(5);
    await lab.order('pause', follower);
    let [before, now] = [-1, await written()];
    await expect
      .poll(
        async () => {
          [before, now] = [now, await written()];
          return now === before;
        },
        {
          interval: 500,
          timeout: 5000,
        },
      )
      .toBe(true);
    await lab.order('continue', follower);
    await expect.poll(written, { timeout: 60_000 }).toBeGreaterThan(now + 5);

    await lab.order('kill', follower);
    const stopped = await restoring.end;
    expect([stopped.status, stopped.out], stopped.err).toEqual([
      4,
      expect.stringMatching(new RegExp(`Service +${follower} stopped serving`, 'i')),
    ]);
    expect((await lab.asApp((app) => readWholeNode(app, '/log'), leader)).counter).toBeLessThan(299_999);
    const low = (
      await lab.asApp((app) => createNode(app, '/log/item-', Buffer.alloc(0), 'ephemeral-sequential'), leader)
    ).value.replace('item', 'entry');
    await lab.start(follower);
    await lab.commit([creation(low)]);
    const report = finishedReport(await run(lab.home, ...offeredIn(stopped.err, 'resume'), '-o', 'json'));
    expect(report.tasks.at(1)?.outputs.restored?.lowNumbers).toEqual([low]);
    expect((await lab.asApp((app) => readWholeNode(app, '/log'))).counter).toBe(300_002);
  },
);

test(
  'on 3.4, no member keeps a newest snapshot that began within a transaction of the restore',
  slow,
  async () => {
    const lab = await restoreLab('3.4.14', ['snapCount=20', 'preAllocSize=256']);
    const report = await lab.restore('/log', '--from-folder', folderWithCounter(100_000));
    expect(report.tasks.at(1)?.outputs.restored?.members?.withUncheckedSnapshot).toEqual([]);
    const { czxid, pzxid } = (await lab.asApp((app) => readStat(app, '/log'))).value;
    for (const member of members) {
      const names = readdirSync(join(lab.dataOf(member), 'version-2')).filter((name) =>
        name.startsWith('snapshot.'),
      );
      const zxids = names.map((name) => BigInt(`0x${name.slice('snapshot.'.length)}`));
      expect([
        zxids.some((zxid) => zxid > czxid && zxid <= pzxid),
        zxids.some((zxid) => zxid > pzxid),
      ]).toEqual([true, true]);
    }
  },
);
