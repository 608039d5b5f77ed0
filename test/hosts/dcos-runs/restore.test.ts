// `restore` on DC/OS. ZooKeeper's own client writes, deletes and reads the subtree.
// @module-tag long

import { expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { expectDeletionSeen } from '../../support/commands/inspection.js';
import { dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { confirmed, finishedReport, zkCli } from '../../support/dcos-lab/lost-masters.js';

const masters = ['172.31.16.60', '172.31.18.152', '172.31.29.145'] as const;

test.skipIf(whyNoHosts() !== null)(
  'a deleted subtree returns from the files of a master',
  { timeout: 900_000 },
  async () => {
    const lab = await dcosLab({
      version: '1.9.10',
      variant: 'open',
      profile: 'centos7',
      masters,
      spares: [],
    });
    onTestFinished(() => lab.end());
    for (const command of ['create /app x', 'create /app/state first', 'set /app/state second', 'rmr /app'])
      await zkCli(lab, masters[0], command);
    await expectDeletionSeen((...args) => lab.cli(...args, '--cluster', lab.clusterFile), '/app', 2);

    expect(finishedReport(await lab.cli('restore', '/app', ...confirmed)).restore).toMatchObject({
      creates: 2,
    });
    const state = await zkCli(lab, masters[1], 'get /app/state');
    expect([state.includes('second'), state.includes('dataVersion = 1')], state).toEqual([true, true]);
  },
);
