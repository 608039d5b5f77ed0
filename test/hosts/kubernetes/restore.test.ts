// `restore` on a real Kubernetes cluster. kazoo writes and deletes the subtree, and counts its znodes on each member.
// @module-tag long

import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoKubernetes } from '../../../tools/kubernetes-lab/lab.js';
import { expectDeletionSeen } from '../../support/commands/inspection.js';
import { installRelease, labOfFile } from '../../support/kubernetes-release.js';
import { finishedReport } from '../../support/zookeeper/lost-quorum.js';

const lacking = whyNoKubernetes();

describe.skipIf(lacking !== null)(`a restore on pods${lacking === null ? '' : ` (${lacking})`}`, () => {
  const lab = labOfFile();

  test('a deleted subtree returns with the rights of `status`, and no pod changes', async () => {
    const zk = await installRelease(lab(), 'undo', 'status');
    onTestFinished(async () => {
      await zk.remove();
    });
    await zk.write('/jobs', 200);
    await zk.deleteAll('/jobs');
    await zk.write('/later', 5);
    const [uids, { cluster }] = [await zk.uids(), await zk.status()];
    await expectDeletionSeen((...args) => zk.run(...args), '/jobs', 201);

    const report = finishedReport(await zk.run('restore', '/jobs', '--confirm', cluster, '-o', 'json'));
    expect(report.restore).toMatchObject({ creates: 201, transactions: 1 });
    expect([await zk.count('/jobs'), await zk.count('/later')]).toEqual([
      [200, 200, 200],
      [5, 5, 5],
    ]);
    expect(await zk.uids()).toEqual(uids);
    await zk.expectAsInstalled();
  });
});
