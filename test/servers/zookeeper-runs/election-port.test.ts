// A voter that serves without its election port (ZOOKEEPER-3320). After its repair, the test kills the leader.

import { once } from 'node:events';
import { createServer } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { type ClusterStatus, statusSchema } from '../../../src/output/status/status-schema.js';
import { hostView } from '../../../src/platforms/zookeeper/observe/host-view.js';
import { localTransport } from '../../../src/remote/local.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { never } from '../../support/zookeeper/temporary-lab.js';

const three = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const zk3 = three[2];
const patience = { timeout: 60_000, interval: 250 };
let lab: TestLab;

beforeAll(async () => {
  lab = await testLab(three, [], '3.4.14', 500);
});

afterAll(() => lab.end());

const cluster = (): readonly string[] => ['--cluster', lab.lab.clusterFile];

async function status(): Promise<ClusterStatus> {
  return statusSchema.parse(JSON.parse((await run(lab.home, 'status', ...cluster(), '-o', 'json')).out));
}

async function shell(command: string): Promise<string> {
  const end = await localTransport().run('', command, { timeoutMs: 30_000, signal: never });
  return end.kind === 'exited' ? end.stdout : expect.fail(end.reason);
}

/** The highest id opens all connections of an election itself, so zk3 joins without its port. */
async function startWhilePortIsTaken(): Promise<void> {
  const { commands, dial, ports, directory } = hostView(lab.lab.cluster, zk3) ?? expect.fail(zk3);
  await shell(commands.stop);
  const other = createServer((socket) => socket.destroy()).listen(ports.electionPort, dial);
  await once(other, 'listening');
  try {
    await shell(commands.start);
    await expect
      .poll(() => shell(`grep -rIl 'leaving the listener thread' ${directory}`), patience)
      .not.toBe('');
  } finally {
    await once(other.close(), 'close');
  }
  expect(await waitServing(lab.lab.cluster, three)).toEqual([]);
}

test('it does not count for the failure tolerance, and a plan restarts it first', async () => {
  await startWhilePortIsTaken();
  const before = await status();
  const defects = before.checks?.findings.filter(({ effect }) => effect === 'no-vote');
  expect(defects).toMatchObject([{ code: 'election-port-closed', host: zk3 }]);
  const shown = await run(lab.home, 'status', ...cluster());
  expect(shown.out).not.toContain('Tolerates 1 failure');

  expect(shown.out).toContain(`apply --restart ${zk3}`);
  const refused = await run(
    lab.home,
    'apply',
    ...cluster(),
    '--upgrade-to',
    '3.5.10',
    '--while-stopped',
    'echo {version}',
    '--yes',
  );
  expect([refused.status, refused.err]).toEqual([5, expect.stringContaining('(election-port-closed)')]);

  const plan = await run(lab.home, 'plan', ...cluster(), '--restart', before.leader ?? '', '-o', 'json');
  expect(JSON.parse(plan.out)).toMatchObject({
    stages: [{ restarts: [zk3] }, { restarts: [before.leader] }],
  });
  const applied = await run(lab.home, 'apply', ...cluster(), '--restart', before.leader ?? '', '--yes');
  expect(applied.status, applied.err).toBe(0);
  expect((await run(lab.home, 'status', ...cluster())).out).toContain('Tolerates 1 failure');
  const leader = (await status()).leader ?? expect.fail('no leader');
  await orderServer(lab.lab.directory, 'kill', leader);
  await expect.poll(async () => [null, leader].includes((await status()).leader), patience).toBe(false);
  expect((await status()).writes).toBe('yes');
});
