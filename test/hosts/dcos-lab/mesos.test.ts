// Holds the stand-in for the Mesos master to real Mesos: both pass the same tests.
// @module-tag long

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type DcosLab, dcosLab } from '../../support/dcos-lab/dcos-lab.js';
import { labPrefix } from '../../../tools/dcos-lab/lab/lab-process.js';
import { mesosGaps, mesosHistory, overlaps } from '../../support/dcos-lab/mesos-history.js';

const masters = ['172.31.27.182', '172.31.27.57', '172.31.31.133'] as const;
const agent = '172.31.20.11';
const replicas = '/mesos/log_replicas';
const size = 'registrar/log/ensemble_size';
const mesosFetchMs = 20_000;
const soon = { timeout: 90_000, interval: 250 };

/** Arguments: a server, a group, masters. Deletes the znodes of these masters, and prints the others, oldest first. */
const groupProgram = `
import sys
from kazoo.client import KazooClient
from kazoo.exceptions import NoNodeError
server, group, *deleted = sys.argv[1:]
client = KazooClient(server)
client.start()
for name in sorted(client.get_children(group)):
    try:
        data = (client.get(f'{group}/{name}')[0] or b'').decode()
        if any(f'@{master}:' in data for master in deleted): client.delete(f'{group}/{name}')
        elif data: print(name, data)
    except NoNodeError: pass
client.stop()
`;

for (const mesos of ['stand-in', 'real'] as const)
  describe.skipIf(whyNoHosts() !== null)(`Mesos: ${mesos}`, () => {
    let lab: DcosLab;
    beforeAll(async () => {
      // DC/OS 1.10 has Mesos 1.4.
      lab = await dcosLab({
        version: '1.10.11',
        variant: 'open',
        profile: 'debian',
        mesos,
        masters,
        privateAgents: [agent],
        timing: { mesosFetchMs },
      });
    });
    afterAll(() => lab.end());

    async function run(...command: readonly string[]): Promise<string> {
      const prefix = await labPrefix(lab.folder);
      if (prefix === null) throw new Error('the lab is down');
      return (await promisify(execFile)('env', [...prefix, ...command])).stdout;
    }

    async function ask(master: string, path: string, ...options: readonly string[]) {
      const answer = await run(
        'curl',
        '-s',
        '-m',
        '5',
        '--noproxy',
        '*',
        '-w',
        '%{http_code}',
        ...options,
        `http://${master}:5050${path}`,
      );
      const [text, status] = [answer.slice(0, -3), Number(answer.slice(-3))];
      return { status, body: status === 200 ? (JSON.parse(text) as unknown) : text };
    }
    const health = (master: string) => ask(master, '/api/v1', '--json', '{"type":"GET_HEALTH"}');
    const metrics = async (master: string) => (await ask(master, '/metrics/snapshot')).body;
    const group = async (path: string, ...deleted: readonly string[]) =>
      (await run('/usr/bin/python3', '-c', groupProgram, masters[0], path, ...deleted)).trim().split('\n');
    const unit = (verb: 'start' | 'stop', ...hosts: readonly string[]) =>
      Promise.all(hosts.map((host) => lab.on(host, `systemctl ${verb} dcos-mesos-master`)));
    const queue = async () => (await group('/mesos')).map((node) => /master@([\d.]+)/.exec(node)?.[1] ?? '');
    const processOf = (master: string) => lab.on(master, 'systemctl show -p MainPID dcos-mesos-master');

    /** Waits until all three vote and the first works. Returns them in the order in which they would lead. */
    async function settled() {
      await unit('start', ...masters);
      for (const master of masters)
        await expect
          .poll(() => metrics(master), soon)
          .toMatchObject({ 'registrar/log/recovered': 1, [size]: 3 });
      await expect.poll(async () => (await queue()).toSorted(), soon).toEqual(masters);
      const [leader = '', next = '', last = ''] = await queue();
      await expect.poll(() => health(leader), soon).toMatchObject({ status: 200 });
      return { leader, next, last };
    }

    async function expectWithoutRegistry(master: string): Promise<void> {
      await expect
        .poll(() => metrics(master), soon)
        .toMatchObject({ 'master/elected': 1, 'registrar/log/recovered': 1 });
      expect(await metrics(master)).not.toHaveProperty(['registrar/registry_size_bytes']);
      expect(await health(master)).toEqual({ status: 503, body: 'Master has not finished recovery' });
      expect(await ask(master, '/slaves')).toMatchObject({
        status: 200,
        body: { slaves: [], recovered_slaves: [] },
      });
    }

    test('the leader is healthy and lists the agent, and the others redirect', async () => {
      const { leader, next } = await settled();
      expect((await health(leader)).body).toEqual({ type: 'GET_HEALTH', get_health: { healthy: true } });
      expect(await metrics(leader)).toHaveProperty(['registrar/registry_size_bytes']);
      await expect
        .poll(() => ask(leader, '/slaves'), soon)
        .toMatchObject({
          body: { slaves: [{ hostname: agent, pid: `slave(1)@${agent}:5051`, active: true }] },
        });
      expect(await health(next)).toMatchObject({ status: 307 });
      expect(await ask(next, '/slaves')).toMatchObject({ status: 307 });
      expect(await metrics(next)).not.toHaveProperty(['registrar/registry_size_bytes']);
    });

    test('each replica has a znode, and creates it again after a deletion', async () => {
      await group(replicas, masters[1]);
      const contents = async () =>
        (await group(replicas)).map((node) => node.replace(/^\d{10} /, '')).toSorted();
      await expect.poll(contents, soon).toEqual(masters.map((master) => `log-replica(1)@${master}:5050`));
    });

    test('a new leader waits until ZooKeeper names a quorum of replicas', async () => {
      const { leader, next, last } = await settled();
      const before = await processOf(next);
      await unit('stop', leader, last);
      // The sessions of the stopped masters last for 10 s.
      expect(await metrics(next)).toMatchObject({ [size]: 3 });
      await group(replicas, leader, last);
      await expect.poll(() => metrics(next), soon).toMatchObject({ [size]: 1 });
      await group('/mesos', leader, last);
      await expectWithoutRegistry(next);
      await unit('start', last);
      await expect.poll(() => health(next), soon).toMatchObject({ status: 200 });
      expect(await processOf(next)).toBe(before);
    });

    test('a new leader asks only once: with a stopped and an empty replica, it hangs until it ends', async () => {
      const { leader, next, last } = await settled();
      await unit('stop', leader, last);
      const from = Date.now();
      await group(replicas, last);
      await lab.on(last, 'rm -r /var/lib/dcos/mesos/master/replicated_log');
      await unit('start', last);
      await expect.poll(async () => (await group(replicas)).join(), soon).toContain(`@${last}:`);
      await expect.poll(() => metrics(last), soon).toMatchObject({ 'registrar/log/recovered': 0 });
      await group('/mesos', leader);
      await expectWithoutRegistry(next);

      await unit('start', leader);
      await expect.poll(() => metrics(leader), soon).toMatchObject({ 'registrar/log/recovered': 1 });
      await expectWithoutRegistry(next);
      await expect
        .poll(() => lab.on(next, 'journalctl -q -n 300 -u dcos-mesos-master'), { ...soon, interval: 1000 })
        .toContain(`Failed to perform fetch within ${mesosFetchMs / 1000}secs`);

      const histories = await mesosHistory(lab, masters);
      expect(overlaps(histories)).toEqual([]);
      expect(histories.get(leader)?.terms.at(-1)?.worksFrom).toBeLessThan(from);
      expect(histories.get(next)?.terms.at(-1)?.worksFrom).toBe(Infinity);
      expect(histories.get(next)?.runs.at(-1)?.quorum).toBe(2);
      expect(mesosGaps(histories, { from, to: from + mesosFetchMs }, 2).leaderlessMs).toBe(mesosFetchMs);
    });
  });
