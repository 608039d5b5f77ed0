// Rolls a changed config.yaml out to the masters and agents of a running DC/OS cluster, while clients write.
// @module-tag long

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { z } from 'zod';
import { reportSchema } from '../../../src/output/report/report.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { sweep } from '../../support/all-cases.js';
import type { CommandEnd } from '../../support/commands/command.js';
import { bootstrap, type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { innerProcess } from '../../support/dcos-lab/hosts-lab.js';
import { figures } from '../../support/dcos-lab/lab-figures.js';
import { checkedManifest } from '../../support/zookeeper/archives.js';

const lacking = whyNoHosts();
const masters = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;
const agents = ['172.31.20.11', '172.31.20.12'] as const;
const nodes = [...masters, ...agents];
const config = '/root/dcos/genconf/config.yaml';
const secret = 'hunter2-of-the-proxy';
let lab: DcosLab;

function onEach(hosts: readonly string[], script: string): Promise<readonly string[]> {
  return Promise.all(hosts.map(async (host) => (await lab.on(host, script)).trim()));
}

/** The active configuration of each master and agent. */
function packages(): Promise<readonly string[]> {
  return onEach(nodes, 'basename "$(readlink /opt/mesosphere/active/dcos-config)"');
}

/** The processes of Exhibitor and Mesos on each master. */
async function processes(): Promise<readonly string[]> {
  const script =
    'systemctl show -p MainPID dcos-exhibitor dcos-mesos-master | sed "s/^MainPID=/$(hostname) /" | grep .';
  return (await onEach(masters, script)).flatMap((text) => text.split('\n'));
}

/** How often Exhibitor has started on each master. */
async function starts(): Promise<readonly number[]> {
  const script = 'journalctl -o cat UNIT=dcos-exhibitor.service | grep -c ^Started';
  return (await onEach(masters, script)).map(Number);
}

function finished(name: string, end: CommandEnd): z.infer<typeof reportSchema> {
  expect(end.status, end.err).toBe(0);
  const report = reportSchema.parse(JSON.parse(end.out));
  expect(report.verifiedWrites?.lost).toBe(0);
  expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(0);
  figures(name, report);
  return report;
}

function onLab(version: string, profile: 'coreos' | 'centos7'): void {
  beforeAll(async () => {
    const [privateAgents, publicAgents] = [[agents[0]], [agents[1]]];
    lab = await dcosLab({ version, profile, masters, privateAgents, publicAgents, security: 'permissive' });
  });
  afterAll(() => lab.end());

  test("a backup before it has only ZooKeeper's data, and says so", async () => {
    const file = join(lab.home, 'zk.tar.gz');
    const end = await lab.cli('backup', file, '--cluster', lab.clusterFile);
    expect(end.status, end.err).toBe(0);
    expect(end.out).toContain("only ZooKeeper's data");
    expect(end.out.replaceAll(/\s+/g, ' ')).toMatch(/\d+ znodes.*The members were compared/);
    expect(checkedManifest(readFileSync(file)).platform).toBe('dcos');
  });
}

async function rollsOutDespiteKill(name: string): Promise<void> {
  const [before, started, counts] = [await packages(), await processes(), await starts()];
  const tasks = await onEach(agents, 'cat /var/lib/mesos/slave/meta/agent.json');
  await lab.on(
    bootstrap,
    `printf 'gc_delay: 1days\\nhttp_proxy: http://me:${secret}@proxy:3128\\n' >>${config}`,
  );
  const shown = await lab.cli('plan', '--restart');
  expect(shown.out).toMatch(/gc_delay +\(not set\) +1days/);
  const command = lab.begin('apply', '--restart', '--yes');
  const second = await command.tells(/ 1\.2 restart (\S+):/);
  // The kill comes while the upgrade of the second master runs.
  await lab.on(second, 'until grep -qs gc_delay /opt/mesosphere/etc/user.config.yaml; do sleep 0.2; done');
  process.kill(innerProcess(command), 'SIGKILL');
  const killed = await command.end;
  expect((await packages()).filter((one) => !before.includes(one))).toHaveLength(2);

  const end = await lab.cli('resume', '--output', 'json');
  const report = finished(name, end);
  const steps = report.stages.flatMap((stage) => stage.steps).filter(({ result }) => result === 'done');
  expect(new Set(steps.map(({ host }) => host))).toEqual(new Set(masters));
  expect(steps.at(-1)?.host).toBe(steps[0]?.gate?.leader);
  expect(new Set(await packages()).size).toBe(1);
  expect(await onEach(nodes, 'grep -c gc_delay /opt/mesosphere/etc/user.config.yaml')).toEqual(
    nodes.map(() => '1'),
  );
  expect((await processes()).filter((one) => started.includes(one))).toEqual([]);
  expect(await starts()).toEqual(counts.map((count) => count + 1));
  expect(await onEach(agents, 'cat /var/lib/mesos/slave/meta/agent.json')).toEqual(tasks);
  expect([shown.out, killed.err, end.out, end.err].join()).not.toContain(secret);
  expect(spawnSync('grep', ['-rl', secret, join(lab.home, 'runs')]).status).toBe(1);
}

describe.skipIf(lacking !== null)('restarts on DC/OS 1.9.10', () => {
  onLab('1.9.10', 'coreos');

  test('a changed config.yaml reaches all hosts, the leader last, although the run is killed', () =>
    rollsOutDespiteKill('config.yaml rolled out, killed and resumed'));

  test('with the same config.yaml, one master restarts and no other host changes', sweep, async () => {
    const [before, started] = [await packages(), await processes()];
    finished('one master restarted', await lab.cli('apply', '--restart', masters[0], '--yes', '-o', 'json'));
    expect(await packages()).toEqual(before);
    expect((await processes()).filter((one) => started.includes(one))).toEqual(started.slice(2));
  });

  describe('a change that does not last', () => {
    let before: readonly string[];
    beforeEach(async () => {
      before = await packages();
      await lab.on(bootstrap, `cp ${config} /root/kept.yaml; echo 'dns_search: bad.example' >>${config}`);
    });
    afterEach(async () => {
      await lab.on(bootstrap, `cp /root/kept.yaml ${config}`);
      expect(await packages()).toEqual(before);
      expect(await lab.on(bootstrap, 'cat /root/dcos/genconf/serve/dcos_install.sh')).toContain(before[0]);
    });

    test('is refused if the file changes after the plan', async () => {
      const plan = await lab.plan('--restart');
      await lab.on(bootstrap, `echo 'docker_remove_delay: 2hrs' >>${config}`);
      const end = await lab.cli('apply', plan, '--yes');
      expect(end.status, end.err).toBe(5);
      expect(end.err).toContain('not as it was when the plan was made');
    });

    test('stops before the first master if the generator refuses it, and is rolled back', async () => {
      const started = await processes();
      await lab.on(bootstrap, `echo 'resolvers: ["10.0.0.53:99999"]' >>${config}`);
      const end = await lab.cli('apply', '--restart', '--yes');
      expect(end.status, end.err).toBe(4);
      expect(end.err).toContain('the generator refuses');
      const back = await lab.cli('rollback');
      expect(back.status, back.err).toBe(0);
      expect(await processes()).toEqual(started);
    });

    test('is rolled back when Mesos does not start with it on the first master', sweep, async () => {
      const unit = '/etc/systemd/system/dcos-mesos-master.service.d';
      const refusal = `[Service]\\nExecStartPre=/bin/sh -c "! grep -q bad.example /opt/mesosphere/etc/user.config.yaml"\\n`;
      await onEach(
        masters,
        `mkdir -p ${unit}; printf '${refusal}' >${unit}/refuse.conf; systemctl daemon-reload`,
      );
      const command = lab.begin('apply', '--restart', '--yes');
      const first = await command.tells(/ 1\.1 restart (\S+):/);
      await lab.on(
        first,
        'until grep -qs bad.example /opt/mesosphere/etc/user.config.yaml; do sleep 0.2; done',
      );
      // The run would wait for some more minutes.
      process.kill(innerProcess(command), 'SIGKILL');
      await command.end;
      const report = finished('rolled back from a broken master', await lab.cli('rollback', '-o', 'json'));
      expect(report.stages.at(-1)?.steps).toEqual([]);
      await onEach(masters, `rm -r ${unit}; systemctl daemon-reload`);
    });

    test('is rolled back on masters and agents after the second agent failed', sweep, async () => {
      const command = lab.begin('apply', '--restart', '--yes');
      await command.says(' 1.1 restart ');
      await lab.on(agents[1], 'systemctl mask --now docker.socket docker.service');
      const end = await command.end;
      expect(end.status, end.err).toBe(4);
      expect((await packages()).filter((one) => !before.includes(one))).toHaveLength(4);
      await lab.on(
        agents[1],
        'systemctl unmask docker.socket docker.service; systemctl start docker.service',
      );
      finished('rolled back from the agents', await lab.cli('rollback', '-o', 'json'));
    });
  });
});

describe.skipIf(lacking !== null)('restarts on DC/OS 2.1.2', sweep, () => {
  onLab('2.1.2', 'centos7');

  test('a changed config.yaml reaches all hosts, the leader last, although the run is killed', () =>
    rollsOutDespiteKill('config.yaml rolled out on 2.1.2, killed and resumed'));
});
