// Restarts of pods on ZooKeeper 3.8.0, whose election can stall, under 500 writes a second.
// @module-tag long

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { expectStatus, installRelease, labOfFile } from '../../support/kubernetes-release.js';

const lacking = whyNoKubernetes();

/** Pauses the server of `follower` from 1.5 s before the eviction of `leader` until 2 s after it. Leaves the file `mark`. */
function slowFollower(leader: string, follower: string, mark: string): string {
  return `case "$*" in *patch*pod/${leader}*'"finalizers"'*) touch ${mark}.armed ;; esac
case "$*" in *pods/${leader}/eviction*) [ -e ${mark}.armed ] && for pid in $(pgrep java); do
  grep -qaz '^HOSTNAME=${follower}$' /proc/$pid/environ && kill -STOP $pid && touch ${mark} || continue
  (sleep 3.5; kill -CONT $pid) >/dev/null 2>&1 </dev/null &
  sleep 1.5
done ;; esac`;
}

describe.skipIf(lacking !== null)(
  `the leader's pod is held${lacking === null ? '' : ` (${lacking})`}`,
  () => {
    const lab = labOfFile();
    beforeAll(() => lab().addRelease('3.8.0'));
    const install = async (namespace: string, rights: 'restart' | 'rebuild' = 'rebuild') => {
      const zk = await installRelease(lab(), namespace, rights, { release: '3.8.0' });
      onTestFinished(async () => {
        await zk.remove();
      });
      return zk;
    };

    test('a restart with a slow follower loses no write, and leaves equal trees', async () => {
      const zk = await install('slow');
      const [leader, uids, faults] = [await zk.leader(), await zk.uids(), await zk.load()];
      const mark = join(lab().folder, 'paused');
      const slow = await zk.follower();
      zk.beforeKubectl(slowFollower(leader, slow, mark));

      expect(expectStatus(await zk.run('apply', '--restart', '--yes'), 0)).toContain(
        `${leader} will get a new pod, because`,
      );

      // The slow follower can get a hole in its log, and is then rebuilt.
      const after = await zk.uids();
      expect(Object.keys(uids).filter((pod) => pod !== slow && uids[pod] !== after[pod])).toEqual([leader]);
      expect(existsSync(mark)).toBe(true);
      expect(await faults()).toEqual([]);
      await zk.expectAsInstalled();
    });

    test('with --keep-pods, it is the only new one, and kill -9 leaves it stopped', async () => {
      const zk = await install('kept');
      const [leader, uids, faults] = [await zk.leader(), await zk.uids(), await zk.load()];
      const args = ['--restart', `${leader},${await zk.follower()}`, '--keep-pods'];
      expect(expectStatus(await zk.run('plan', ...args), 0)).toContain(`${leader} will get a new pod`);

      zk.beforeKubectl('case "$*" in *deleteFromPrimitiveList*) kill -9 $PPID; exit 1 ;; esac');
      await zk.run('apply', ...args, '--yes');
      expect(await zk.findings()).toContainEqual(expect.objectContaining({ code: 'pod-held', host: leader }));
      expect(await zk.modes()).toContain('leader');
      zk.beforeKubectl('');
      expectStatus(await zk.run('resume'), 0);

      expect(await faults()).toEqual([]);
      const after = await zk.uids();
      expect(Object.keys(uids).filter((pod) => uids[pod] !== after[pod])).toEqual([leader]);
      await zk.expectAsInstalled();
    });

    test('an account that may not hold it is refused before any stop', async () => {
      const zk = await install('refused', 'restart');
      const uids = await zk.uids();
      expect(expectStatus(await zk.run('apply', '--restart', '--yes'), 5)).toContain('may not patch');
      expect(await zk.uids()).toEqual(uids);
    });
  },
);
