// A firewall between the agents and the new master, judged by real Mesos and its tasks.
// @module-tag long

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { keepingTasks, startFramework } from '../../support/dcos-lab/mesos-tasks.js';

const staying = ['172.31.27.182', '172.31.27.57'];
const [outgoing, added] = ['172.31.31.133', '172.31.31.150'];
const agents = ['172.31.20.11', '172.31.20.12'];
const replace = ['apply', '--replace', `${outgoing}=${added}`, '--yes', '--ignore', 'audit'];

const firewall = (verb: string) =>
  `nft 'add table inet site; add chain inet site c { type filter hook input priority 0; }
add rule inet site c ip saddr 172.31.20.0/24 tcp dport { 2181, 5050 } ${verb}'`;
const noFirewall = 'nft delete table inet site';

describe.skipIf(whyNoHosts() !== null)('three masters with real Mesos and tasks', () => {
  let lab: DcosLab;
  beforeAll(async () => {
    lab = await dcosLab({
      // Before 1.11.6, all masters would stop at once.
      version: '1.11.6',
      variant: 'open',
      profile: 'centos7',
      mesos: 'real',
      masters: [...staying, outgoing],
      spares: [added],
      privateAgents: agents,
    });
  });
  afterAll(() => lab.end());

  async function reportOf(status: number, ...command: readonly string[]) {
    const end = await lab.cli(...command, '--output', 'json');
    expect(end.status, end.err).toBe(status);
    return reportSchema.parse(JSON.parse(end.out));
  }

  const leads = async (master: string) =>
    /elected":1/.test(await lab.on(master, `curl -s ${master}:5050/metrics/snapshot || true`));

  test('one that drops is refused before any stop', async () => {
    await lab.on(added, firewall('drop'));
    const end = await lab.cli(...replace);
    await lab.on(added, noFirewall);
    expect(end.status, end.err).toBe(5);
    expect(end.err.replaceAll(/\s+/g, ' ')).toContain(`${agents[0]} can't reach port 2181, 5050 of ${added}`);
  });

  test('one that rejects stops the run after the install; a failing app does not stop the rest', async () => {
    await keepingTasks(lab, agents, async () => {
      await lab.on(added, firewall('reject with tcp reset'));
      const stopped = await reportOf(4, ...replace);
      expect(stopped.failure?.code).toBe('agents');
      expect(stopped.stages[0]?.steps.at(-1)).toMatchObject({ kind: 'install', host: added });
      await lab.on(added, noFirewall);
      const loop = await startFramework(lab, agents, {
        count: 5,
        command: 'sleep $(shuf -i 6-14 -n 1); exit 1',
      });
      const { tasks } = await reportOf(0, 'resume');
      await loop.stop();
      expect(tasks.find(({ kind }) => kind === 'agents')?.evidence.join()).toContain('were failing before');
      expect(tasks[0]?.outputs.mesosBefore).toMatchObject({
        tasks: 4,
        agents: { length: 2 },
        frameworks: { length: 1 },
      });
      expect(tasks.at(-1)?.outputs.mesosAfter).toMatchObject({
        agents: { length: 2 },
        missing: { agents: [], frameworks: [] },
      });
    });
  });

  test('one that appears before the next leader stops a restart, and the printed cure helps', async () => {
    const masters = [...staying, added];
    await keepingTasks(lab, agents, async () => {
      const command = lab.begin('apply', '--restart', '--yes', '--output', 'json');
      await command.says('stage-started');
      const roles = await Promise.all(masters.map(leads));
      const standbys = masters.filter((_, index) => !roles[index]);
      for (const master of standbys) await lab.on(master, firewall('drop').replace('2181, ', ''));
      const end = await command.end;
      expect(end.status, end.err).toBe(4);
      const { failure } = reportSchema.parse(JSON.parse(end.out));
      expect(failure?.message).toMatch(/^0 of 2 agents.* [5-8] min.* are left/);

      const nagios = await lab.cli('status', '--output', 'nagios');
      expect([nagios.status, nagios.out]).toEqual([2, expect.stringContaining('agents_registered=0')]);
      expect((await lab.cli('status')).status).toBe(0);
      const check = await lab.cli('agents', '--check', '--cluster', lab.clusterFile);
      expect([check.status, check.out + check.err]).toEqual([5, expect.stringContaining('not registered')]);

      const [, cure = '', leader = ''] = /`(sudo [^`]+)` on ([\d.]+)/.exec(failure?.next.join() ?? '') ?? [];
      for (const master of standbys.filter((one) => one !== leader)) await lab.on(master, noFirewall);
      await lab.on(leader, cure);
      await expect
        .poll(async () => (await lab.cli('status')).out, { timeout: 180_000, interval: 5000 })
        .toContain('Registered agents: 2 of 2');
      await lab.on(leader, noFirewall);
      await reportOf(0, 'resume');
    });
  });
});
