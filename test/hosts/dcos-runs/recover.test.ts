// `recover` on DC/OS, with real Mesos. Each test goes on with the cluster that the one before it has left.
// @module-tag long

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { sweep } from '../../support/all-cases.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { dieHard, dockerRuns, freshHost } from '../../support/dcos-lab/dcos-trouble.js';
import {
  agentIds,
  clusterIds,
  confirmed,
  finishedReport,
  patiently,
  weightedRoles,
  writeWeight,
  zkCli,
} from '../../support/dcos-lab/lost-masters.js';
import { keepingRegistry } from '../../support/dcos-lab/mesos-registry.js';
import { keepingTasks } from '../../support/dcos-lab/mesos-tasks.js';

const masters = ['172.31.16.60', '172.31.18.152', '172.31.29.145'] as const;
const [survivor, ...lost] = masters;
const [spare, agent] = ['172.31.29.150', '172.31.20.11'];

describe.skipIf(whyNoHosts() !== null)('three masters of DC/OS 1.9.10', () => {
  let lab: DcosLab;
  let agents: readonly string[];
  let firstRun: string;
  beforeAll(async () => {
    lab = await dcosLab({
      version: '1.9.10',
      variant: 'open',
      profile: 'coreos',
      mesos: 'real',
      masters,
      spares: [spare],
      privateAgents: [agent],
    });
  });
  afterAll(() => lab.end());

  async function expectRegistry(...roles: readonly string[]): Promise<void> {
    expect(await weightedRoles(lab, survivor)).toEqual(roles);
    await expect.poll(() => agentIds(lab, survivor), patiently).toEqual(agents);
  }

  test('two are lost, and the run is killed twice while a new machine reboots', async () => {
    await expect.poll(() => agentIds(lab, survivor), patiently).toHaveLength(1);
    agents = await agentIds(lab, survivor);
    await writeWeight(lab, survivor, 'a');
    await zkCli(lab, survivor, 'create /before-the-loss x');
    const ids = await clusterIds(lab, masters);
    await keepingTasks(lab, [agent], async () => {
      await Promise.all(lost.map((master) => freshHost(lab, master)));

      const first = lab.begin('recover', '--confirm', 'test');
      await first.says('stop all surviving servers');
      await dieHard(first);
      await lab.order('reboot', lost[0]);
      await dockerRuns(lab, lost[0]);
      const voters = 'dcos-exhibitor dcos-mesos-master';
      expect(await lab.on(lost[0], `systemctl start ${voters}; systemctl is-active ${voters} || :`)).toBe(
        'inactive\ninactive\n',
      );
      const second = lab.begin('resume');
      await second.says('give each server the data');
      await dieHard(second);
      firstRun = finishedReport(await lab.cli('resume', '--output', 'json')).run;
    });

    await writeWeight(lab, survivor, 'b');
    await expectRegistry('a', 'b');
    expect(await zkCli(lab, lost[0], 'ls /')).toContain('before-the-loss');
    expect(await clusterIds(lab, masters)).toEqual(ids);
    const status = await lab.cli('status');
    expect(status.status, status.out).toBe(0);
  });

  test('a restore takes ZooKeeper back and leaves Mesos alone, and is undone', sweep, async () => {
    await zkCli(lab, survivor, 'create /later x');
    const { run } = finishedReport(await lab.cli('recover', '--from-backup', firstRun, ...confirmed));
    expect(await zkCli(lab, survivor, 'ls /')).toMatch(/^\[(?!.*later).*before-the-loss/m);
    await expectRegistry('a', 'b');

    await lab.on(lost[0], 'echo broken >/var/lib/dcos/mesos/master/replicated_log/CURRENT');
    finishedReport(await lab.cli('recover', '--from-backup', run, '--from-disk', survivor, ...confirmed));
    expect(await zkCli(lab, survivor, 'ls /')).toContain('later');
    await expectRegistry('a', 'b');
  });

  test('a deleted znode comes back', sweep, async () => {
    await zkCli(lab, survivor, 'delete /before-the-loss');
    finishedReport(await lab.cli('recover', '--before-delete', '/before-the-loss', ...confirmed));
    expect(await zkCli(lab, lost[1], 'ls /')).toContain('before-the-loss');
    await expectRegistry('a', 'b');
  });

  test('a master is replaced afterwards', sweep, async () => {
    await keepingRegistry(lab, [...masters, spare], [agent], () =>
      lab.change('--replace', `${lost[1]}=${spare}`),
    );
  });
});
