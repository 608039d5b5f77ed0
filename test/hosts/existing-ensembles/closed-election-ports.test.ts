// Servers of 3.4.14 lose their election ports while they serve. kazoo judges whether they can write afterwards.
// @module-tag sweep

import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { closeElectionPort } from '../../support/existing-ensembles/close-election-port.js';
import { waitServing } from '../../support/existing-ensembles/ensemble.js';
import {
  type ExaminedEnsemble,
  examinedEnsemble,
  members,
} from '../../support/existing-ensembles/examined-ensemble.js';

const lacking = whyNoHosts();

describe.skipIf(lacking !== null)(
  `closed election ports${lacking === null ? '' : ` (${lacking.reason})`}`,
  () => {
    let zk: ExaminedEnsemble;
    let leader: string;
    let followers: readonly string[];

    beforeAll(async () => {
      zk = await examinedEnsemble('10.77.26', [], '3.4.14');
    });

    beforeEach(async () => {
      await zk.start();
      expect(await zk.init()).toMatchObject({ status: 0 });
      leader = (await zk.status()).leader ?? expect.fail('no leader');
      followers = members.filter((name) => name !== leader);
    });

    afterAll(() => zk?.lab.end());

    async function survivesKillOfLeader(): Promise<void> {
      const status = await zk.status();
      expect(status.failureTolerance).toBe(1);
      await zk.hosts.on(status.leader ?? '', 'systemctl kill -s KILL zookeeper; systemctl stop zookeeper');
      expect(await zk.canWrite(15)).toBe(true);
    }

    test('two of three: no run restarts one, and the printed remedy repairs both', async () => {
      await zk.onEach(followers, closeElectionPort);
      const remedy = `restart the servers of ${followers.join(' and ')} by hand, one right after the other`;
      expect((await zk.findings()).filter(({ effect }) => effect === 'no-vote')).toMatchObject(
        followers.map((host) => ({
          code: 'no-rejoin',
          host,
          remedy: expect.stringContaining(remedy) as string,
        })),
      );
      const refused = await zk.cli('apply', '--restart', followers[0] ?? '', '--yes');
      expect([refused.status, refused.err.replaceAll(/\s+/g, ' ')]).toEqual([
        5,
        expect.stringContaining(remedy),
      ]);

      for (const name of followers) await zk.hosts.on(name, 'systemctl restart zookeeper');
      await zk.onEach(members, waitServing());
      await survivesKillOfLeader();
    });

    test('a reboot of the leader restarts the follower first', async () => {
      await zk.hosts.on(followers[0] ?? '', closeElectionPort);
      const end = await zk.cli('apply', '--reboot', leader, '--yes', '--no-backup', '-o', 'json');
      expect(end.status, end.err).toBe(0);
      const titles = reportSchema.parse(JSON.parse(end.out)).stages.map(({ title }) => title);
      expect(titles).toEqual([`restart ${followers[0]}`, `reboot ${leader}`]);
      await survivesKillOfLeader();
    });

    test('the leader restarts before a follower is replaced', async () => {
      await zk.hosts.on(leader, closeElectionPort);
      const end = await zk.cli(
        'apply',
        '--replace',
        `${followers[0]}=zk4`,
        '--yes',
        '--confirm',
        'test',
        '--no-backup',
      );
      expect(end.status, end.err).toBe(0);
      await survivesKillOfLeader();
    });
  },
);
