// Further losses of DC/OS masters. src/platforms/dcos/recovery has fast tests of the choices.
// @module-tag sweep

import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { bootstrap, type DcosLab, dcosLab, type DcosLabOptions } from '../../support/dcos-lab/dcos-lab.js';
import { dieHard, dockerRuns, editGenconf, freshHost } from '../../support/dcos-lab/dcos-trouble.js';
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

const five = ['172.31.16.60', '172.31.18.152', '172.31.29.145', '172.31.29.82', '172.31.31.63'] as const;
const [a, b, c] = five;
const three = [a, b, c];

async function labOf(options: Partial<DcosLabOptions>): Promise<DcosLab> {
  const lab = await dcosLab({
    version: '1.9.10',
    variant: 'open',
    profile: 'centos7',
    mesos: 'real',
    masters: three,
    privateAgents: ['172.31.20.11'],
    ...options,
  });
  onTestFinished(() => lab.end());
  return lab;
}

async function firstWrites(lab: DcosLab): Promise<readonly string[]> {
  await writeWeight(lab, a, 'first');
  await zkCli(lab, a, 'create /first x');
  await expect.poll(() => agentIds(lab, a), patiently).toHaveLength(1);
  return agentIds(lab, a);
}

describe.skipIf(whyNoHosts() !== null)('recover on DC/OS', () => {
  test('three of five: one survivor has the newer znodes, and the other the newer registry', async () => {
    const lab = await labOf({ masters: five });
    const agents = await firstWrites(lab);
    await lab.on(a, 'systemctl stop dcos-mesos-master');
    await writeWeight(lab, b, 'second');
    await lab.on(b, 'systemctl stop dcos-exhibitor');
    await expect.poll(() => zkCli(lab, a, 'create /second x'), patiently).toMatch(/Created|exists/);
    await Promise.all(five.slice(2).map((master) => freshHost(lab, master)));

    const { recovery } = finishedReport(await lab.cli('recover', ...confirmed));
    expect(recovery).toMatchObject({ source: { host: a }, mesosLogs: [{ host: b }, { kind: 'copied' }] });
    expect(await weightedRoles(lab, c)).toEqual(['first', 'second']);
    expect(await zkCli(lab, c, 'ls /')).toContain('second');
    await expect.poll(() => agentIds(lab, c), patiently).toEqual(agents);
  });

  test('two that were installed by hand have elected each other; then all three are lost', async () => {
    const lab = await labOf({});
    const agents = await firstWrites(lab);
    const url = (await lab.on(a, 'cat /etc/mesosphere/setup-flags/repository-url')).trim();
    await lab.on(a, 'systemctl stop dcos-exhibitor');
    await Promise.all([b, c].map((master) => freshHost(lab, master)));
    await Promise.all(
      [b, c].map((master) =>
        lab.on(master, `cd /tmp && curl -fsSO ${url}/dcos_install.sh && bash dcos_install.sh -d master`),
      ),
    );
    await expect.poll(() => zkCli(lab, b, 'create /wrong x'), patiently).toMatch(/Created|exists/);
    expect((await lab.cli('status')).out).toContain(`--from-disk ${a}`);
    expect((await lab.cli('recover', '--confirm', 'test')).err).toContain('needs a named source');

    finishedReport(await lab.cli('recover', '--from-disk', a, ...confirmed));
    expect(await zkCli(lab, b, 'ls /')).toMatch(/^\[(?!.*wrong).*first/m);
    expect(await weightedRoles(lab, b)).toEqual(['first']);
    await expect.poll(() => agentIds(lab, b), patiently).toEqual(agents);

    const archive = join(lab.home, 'saved.tar.gz');
    const saved = await lab.cli('backup', archive, '--cluster', lab.clusterFile);
    expect(saved.status, saved.err).toBe(0);
    await Promise.all(three.map((master) => freshHost(lab, master)));
    const { recovery, tasks } = finishedReport(
      await lab.cli('recover', '--from-file', archive, ...confirmed),
    );
    // Each Mesos master had one, to contend for the lead.
    const ended = tasks.find(({ kind }) => kind === 'copy-data')?.outputs.endedSessions;
    expect(ended?.ephemerals).toBeGreaterThanOrEqual(three.length);
    expect(recovery?.mesosLogs).toMatchObject([{ kind: 'begins-empty' }, { kind: 'begins-empty' }]);
    expect(await zkCli(lab, b, 'ls /')).toContain('first');
    expect(await weightedRoles(lab, b)).toEqual([]);
    await expect.poll(() => agentIds(lab, b), patiently).toEqual(agents);
  });

  test('1.12 with a moved work folder: a machine loses its power during the install', async () => {
    const lab = await labOf({
      version: '1.12.5',
      mesos: 'stand-in',
      config: { mesos_master_work_dir: '/var/mesos' },
    });
    const ids = await clusterIds(lab, three);
    // The lab can be up before the stand-in for Mesos has its logs.
    await expect.poll(() => agentIds(lab, a), patiently).toHaveLength(1);
    await Promise.all([b, c].map((master) => lab.order('kill', master)));
    expect((await lab.cli('status')).out).toMatch(/succession recover (?!.*--gone)/);
    expect((await lab.cli('recover', '--dry-run')).err).toContain('host-unknown');
    await Promise.all([b, c].map((master) => freshHost(lab, master)));
    await lab.on(a, 'mkdir -p /var/lib/dcos/marathon && echo A=1 >/var/lib/dcos/marathon/environment');

    const command = lab.begin('recover', '--confirm', 'test');
    await expect
      .poll(() => lab.on(b, 'ls /etc/mesosphere/roles'), { ...patiently, interval: 100 })
      .toContain('master');
    await lab.order('kill', b);
    await dieHard(command);
    await lab.order('start', b);
    await dockerRuns(lab, b);
    const { recovery } = finishedReport(await lab.cli('recover', ...confirmed));
    expect(recovery?.mesosLogs).toMatchObject([{ host: a }, { host: a }]);
    expect(await clusterIds(lab, three)).toEqual(ids);
    expect(await lab.on(b, 'cat /var/lib/dcos/marathon/environment')).toBe('A=1\n');
  });

  test('Enterprise 1.9: a wrong installer is refused, and a failed install stops no master', async () => {
    const lab = await labOf({ variant: 'enterprise', security: 'strict', mesos: 'stand-in' });
    await Promise.all([b, c].map((master) => freshHost(lab, master)));
    const generate = 'cd /root/dcos && bash dcos_generate_config*.sh';
    const restoreList = await editGenconf(lab, 'config.yaml', `s/${c}/172.31.29.150/`);
    await lab.on(bootstrap, generate);
    const refused = await lab.cli('recover', '--confirm', 'test');
    expect([refused.status, refused.err]).toEqual([5, expect.stringContaining('172.31.29.150')]);
    await restoreList();
    await lab.on(bootstrap, generate);

    const restoreScript = await editGenconf(
      lab,
      'serve/dcos_install.sh',
      's/systemctl enable dcos-setup/false/',
    );
    const stopped = await lab.cli('recover', '--confirm', 'test');
    expect([stopped.status, stopped.err]).toEqual([4, expect.stringContaining('install-masters')]);
    expect(await lab.on(a, 'systemctl is-active dcos-exhibitor')).toBe('active\n');
    expect((await lab.cli('rollback', '--yes')).status).toBe(0);
    expect((await lab.cli('recover', '--confirm', 'test')).status).toBe(4);
    await restoreScript();
    finishedReport(await lab.cli('resume', '--output', 'json'));
    const status = await lab.cli('status');
    expect(status.status, status.out).toBe(0);
  });
});
