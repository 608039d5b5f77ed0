// Replaces a master of a running DC/OS cluster over SSH, with agents, certificates and DNS, while clients write.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { z } from 'zod';
import { reportSchema } from '../../../src/output/report/report.js';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { parseDcosClusterFile } from '../../../src/platforms/dcos/cluster-file.js';
import { allCases, long, sweep } from '../../support/all-cases.js';
import type { CommandEnd } from '../../support/commands/command.js';
import { offeredIn } from '../../support/commands/offered.js';
import { bootstrap, type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { dropConnections } from '../../support/dcos-lab/dcos-trouble.js';

const lacking = whyNoHosts();
const [one, two, three] = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;
const newMember = '172.31.31.150';
const agent = '172.31.20.11';
/** With the long tests, the real interval. The short one still leaves the time to ask Exhibitor before its check. */
const exhibitorCheckMs = allCases ? 30_000 : 6000;
const askedToStart = 'asked the new Exhibitor to start ZooKeeper at once';

/** Prints the starts of ZooKeeper by the running Exhibitor, and the states that its checks have found. */
const startsAndStates = `journalctl -o cat _PID="$(systemctl show -p MainPID dcos-exhibitor | cut -d = -f 2)" |
grep -o -e 'Attempting to start' -e 'State:'`;

describe.skipIf(lacking !== null)(
  `DC/OS on real hosts${lacking === null ? '' : ` (${lacking.reason})`}`,
  () => {
    let lab: DcosLab;
    let plan: string;
    beforeAll(async () => {
      lab = await dcosLab({
        version: '1.9.10',
        profile: 'coreos',
        masters: [two, three, one],
        spares: [newMember],
        privateAgents: [agent],
        security: 'permissive',
        timing: { exhibitorCheckMs },
      });
      plan = await lab.plan('--replace', `${three}=${newMember}`);
    }, 900_000);
    afterAll(() => lab.end());

    test('init writes a first cluster file from the bootstrap node, and status shows the cluster', async () => {
      const file = join(lab.home, 'first.yaml');
      const init = await lab.cli(
        'init',
        '--bootstrap',
        bootstrap,
        '--directory',
        '/root/dcos',
        '--output-file',
        file,
        '--ssh-config',
        join(lab.folder, 'ssh_config'),
        '--ssh-user',
        'root',
      );
      expect(init.status, init.err).toBe(0);
      expect(init.err).toContain(`succession status --cluster ${file}`);
      expect(parseDcosClusterFile(readFileSync(file, 'utf8'), file)).toMatchObject({
        ok: true,
        value: {
          masters: [two, three, one],
          agents: { private: [agent] },
          dcos: { version: '1.9.10', variant: 'enterprise', security: 'permissive' },
        },
      });
      const status = await lab.cli('status', '--cluster', file);
      expect(status.status, status.err).toBe(0);
      expect(status.out).toMatch(/Registered agents: 1 of 1/);
    });

    test('hard-coded addresses stop the run before the first change', async () => {
      const end = await lab.cli('apply', plan, '--yes');
      expect(end.status, end.err).toBe(5);
      expect(end.err).toMatch(/Marathon app [^\n]*172\.31\.31\.133/);
      expect(end.err).toContain('--ignore audit');
      const dry = await lab.cli('apply', plan, '--dry-run');
      expect(dry.out).toMatch(/^Not ready: addresses of masters that leave/);
      expect(await lab.on(one, 'cat /opt/mesosphere/etc/exhibitor')).toContain(`3:${three}`);
    });

    describe('a master is replaced while clients write', () => {
      let report: z.infer<typeof reportSchema>;
      let agentBefore: string;
      let statusInSoak: CommandEnd;
      let leastSoakMs: number;
      const agentFiles = 'ls /var/lib/mesos/slave/meta; cat /var/lib/mesos/slave/meta/agent.json';
      beforeAll(async () => {
        agentBefore = await lab.on(agent, agentFiles);
        const running = lab.begin('apply', plan, '--yes', '--ignore', 'audit', '--soak', '1h');
        await running.tells(/ 1\.\d+ update (\S+):/);
        expect(dropConnections(lab)).toBeGreaterThan(0);
        await running.tells(/(to end the soak now)/);
        const soakSeenMs = performance.now();
        statusInSoak = await lab.cli('status', '--output', 'json');
        leastSoakMs = performance.now() - soakSeenMs;
        const approval = await lab.cli('approve', '--yes');
        expect(approval.status, approval.err).toBe(0);
        const end = await running.end;
        expect(end.status, end.err).toBe(0);
        report = reportSchema.parse(JSON.parse((await lab.cli('show', '--output', 'json')).out));
      }, 1_200_000);

      const tasks = (): readonly string[] =>
        report.tasks.filter(({ result }) => result === 'done').map(({ id }) => id);

      test('no write is lost, although all connections to the hosts break', () => {
        expect(report.verifiedWrites?.lost).toBe(0);
        expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(0);
      });

      test('config.yaml gets the new master, and each master the generated configuration', async () => {
        const config = await lab.on(bootstrap, 'cat /root/dcos/genconf/config.yaml');
        expect(config).toContain(newMember);
        expect(config).not.toContain(three);
        for (const master of [one, two, newMember])
          expect(await lab.on(master, 'cat /opt/mesosphere/etc/exhibitor')).toContain(`3:${newMember}`);
      });

      test('the old master is down before the new one is installed; the others follow, the leader last', async () => {
        const steps = report.stages.flatMap((stage) => stage.steps.filter(({ result }) => result === 'done'));
        expect(steps.map(({ kind }) => kind)).toEqual(['stop', 'fence', 'install', 'update', 'update']);
        expect(steps.at(-1)?.host).toBe(steps.at(-2)?.gate?.leader);
        await lab.order('reboot', three);
        expect(await lab.on(three, 'systemctl is-active dcos-exhibitor || true')).toContain('inactive');
      });

      test('each new Exhibitor is asked to start ZooKeeper', () => {
        const steps = report.stages.flatMap((stage) => stage.steps);
        const asked = steps.filter(({ evidence }) => evidence.includes(askedToStart));
        expect(asked.map(({ kind }) => kind)).toEqual(['install', 'update', 'update']);
      });

      test('ZooKeeper is started once, before the first check of Exhibitor', long, async () => {
        for (const master of [one, two, newMember])
          expect(await lab.on(master, startsAndStates)).toMatch(/^Attempting to start\n(?:State:\n)*$/);
      });

      test('ZooKeeper, Mesos and its overlay have recovered on all masters', async () => {
        const status = await lab.cli('status');
        expect(status.out).toMatch(new RegExp(`3 +${newMember} +(?:leader|follower)`));
        for (const master of [one, two, newMember]) {
          const metrics = await lab.on(master, `curl -s http://${master}:5050/metrics/snapshot`);
          expect(JSON.parse(metrics)).toMatchObject({
            'registrar/log/recovered': 1,
            'overlay/log/recovered': 1,
          });
        }
      });

      test('the quiet time begins when all services of the masters run', () => {
        const last = report.stages.flatMap((stage) => stage.steps).at(-1);
        expect(report.approvals).toMatchObject([
          { id: `settle-${last?.id}`, given: { via: 'timer' } },
          { id: 'soak' },
        ]);
      });

      test('certificates and checks pass on the new master', () => {
        expect(tasks()).toEqual(expect.arrayContaining(['1.download', '1.certificates', '1.checks']));
      });

      test('the agent gets the new masters, and keeps its id and tasks', async () => {
        expect(JSON.parse(await lab.on(agent, 'cat /opt/mesosphere/etc/master_list'))).toContain(newMember);
        expect(await lab.on(agent, agentFiles)).toBe(agentBefore);
      });

      test('`agents` leaves a stopped agent stopped', long, async () => {
        const run = (option: string) => lab.cli('agents', '--cluster', lab.clusterFile, option);
        await lab.on(agent, 'systemctl stop dcos-mesos-slave');
        expect(await run('--check')).toMatchObject({
          status: 5,
          out: expect.stringContaining(agent) as string,
        });
        const left = await run('--yes');
        expect(left).toMatchObject({ status: 5, out: expect.stringContaining('is stopped') as string });
        expect(await lab.on(agent, 'systemctl show -p ActiveState dcos-mesos-slave')).toMatch(
          /=(inactive|failed)/,
        );
        await lab.on(agent, 'systemctl start dcos-mesos-slave');
        await expect.poll(async () => (await run('--check')).status, { timeout: 120_000 }).toBe(0);
        expect(await lab.cli(...offeredIn(left.out, 'agents'), '--yes')).toMatchObject({ status: 0 });
        expect(await lab.on(agent, agentFiles)).toBe(agentBefore);
      });

      test('the DNS names point to the new master', async () => {
        expect(await lab.on(bootstrap, 'cat /etc/succession-lab/dns/names')).toContain(newMember);
      });

      test('during the soak, status shows the present masters and their leader', () => {
        expect(statusInSoak.status, statusInSoak.err).toBe(0);
        const status = statusSchema.parse(JSON.parse(statusInSoak.out));
        const masters = [one, two, newMember];
        expect(status.members.map(({ address }) => address).sort()).toEqual(masters);
        expect(masters).toContain(status.leader);
        expect(status).toMatchObject({ change: { left: [three] } });
        expect(status.services?.members.map(({ address }) => address)).toContain(newMember);
      });

      test('the cluster is watched until `approve` ends the soak, then checked again', () => {
        expect(report.approvals.at(-1)).toMatchObject({ id: 'soak', given: { via: 'command' } });
        expect(tasks().slice(-2)).toEqual(['soak.1', 'end.checks']);
        expect(report.tasks.at(-2)?.tookMs).toBeGreaterThanOrEqual(leastSoakMs);
      });
    });

    test('a master is rebuilt at its address after its machine and disk were lost', sweep, async () => {
      await lab.order('wipe', two);
      await lab.order('start', two);
      const { stages } = await lab.change('--gone', two, '--rebuild', two);
      expect(stages.map((stage) => stage.steps.map((step) => step.kind))).toEqual([['install']]);
    });

    test('the rebuild of a running master does not wait for closed connections', sweep, async () => {
      const { stages } = await lab.change('--rebuild', two);
      const install = stages.flatMap((stage) => stage.steps).find(({ kind }) => kind === 'install');
      expect(install?.evidence).toEqual(
        expect.arrayContaining([expect.stringMatching(/2181.*no program uses/), askedToStart]),
      );
    });
  },
);
