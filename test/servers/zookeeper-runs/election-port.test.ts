// A voter that serves without its election port (ZOOKEEPER-3320). After its repair, the test kills the leader.
// @module-tag long

import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { type ClusterStatus, statusSchema } from '../../../src/output/status/status-schema.js';
import { hostView } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { localTransport } from '../../../src/remote/local.js';
import { sweep } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { never } from '../../support/zookeeper/temporary-lab.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { typeOffered } from '../../support/commands/offered.js';
import { labInstallCommand, offerVersions } from '../../../src/lab/processes/lab-versions.js';
import { distributionFor } from '../../../src/operations/rehearsal/rehearsal-lab.js';

const three = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const zk3 = three[2];
const patience = { timeout: 60_000, interval: 250 };
let lab: TestLab;
let members: readonly string[];

async function begin(addresses: readonly string[]): Promise<void> {
  members = addresses;
  lab = await testLab(addresses, [], '3.4.14', 500);
  onTestFinished(() => lab.end());
}

const cluster = (): readonly string[] => ['--cluster', lab.lab.clusterFile];

async function status(): Promise<ClusterStatus> {
  return statusSchema.parse(JSON.parse((await run(lab.home, 'status', ...cluster(), '-o', 'json')).out));
}

async function shell(command: string): Promise<string> {
  const end = await localTransport().run('', command, { timeoutMs: 30_000, signal: never });
  return end.kind === 'exited' ? end.stdout : expect.fail(end.reason);
}

/** The member joins without its port if it has a higher id than a quorum: it then opens those connections itself. */
async function startWhilePortIsTaken(address: string): Promise<void> {
  const { commands, dial, ports, directory } = hostView(lab.lab.cluster, address) ?? expect.fail(address);
  const losses = async (): Promise<number> =>
    (await shell(`grep -rIh 'leaving the listener thread' ${directory}`)).split('\n').length;
  const before = await losses();
  const other = createServer((socket) => socket.destroy()).listen(ports.electionPort, dial);
  await once(other, 'listening');
  try {
    await shell(commands.start);
    await expect.poll(losses, patience).toBeGreaterThan(before);
  } finally {
    await once(other.close(), 'close');
  }
}

/** Returns the codes of the defects. */
async function closePorts(...addresses: readonly string[]): Promise<readonly string[]> {
  for (const address of addresses) await orderServer(lab.lab.directory, 'kill', address);
  for (const address of addresses) await startWhilePortIsTaken(address);
  expect(await waitServing(lab.lab.cluster, members)).toEqual([]);
  const defects = (await status()).checks?.findings.filter(({ effect }) => effect === 'no-vote') ?? [];
  expect(defects.map(({ host }) => host)).toEqual(addresses);
  return defects.map(({ code }) => code);
}

async function apply(...change: readonly string[]): Promise<readonly string[]> {
  const end = await run(lab.home, 'apply', ...cluster(), ...change, '--yes', '-o', 'json');
  expect(end.status, end.err).toBe(0);
  return reportSchema.parse(JSON.parse(end.out)).stages.map(({ title }) => title);
}

async function survivesKillOfLeader(tolerance: number): Promise<void> {
  const { leader, failureTolerance } = await status();
  expect(failureTolerance).toBe(tolerance);
  await orderServer(lab.lab.directory, 'kill', leader ?? expect.fail('no leader'));
  await expect.poll(async () => [null, leader].includes((await status()).leader), patience).toBe(false);
  expect((await status()).writes).toBe('yes');
}

test('it does not count for the failure tolerance, and the printed restart repairs it', async () => {
  await begin(three);
  expect(await closePorts(zk3)).toEqual(['election-port-closed']);
  const shown = await run(lab.home, 'status', ...cluster());
  expect(shown.out).not.toContain('The ensemble tolerates 1 failure');
  await typeOffered(lab.home, shown.out, `apply --restart ${zk3}`, '--yes');
  await survivesKillOfLeader(1);
});

test('a plan restarts it first', sweep, async () => {
  await begin(three);
  await closePorts(zk3);
  const { leader } = await status();
  expect(await apply('--restart', leader ?? '')).toEqual([`restart ${zk3}`, `restart ${leader}`]);
  await survivesKillOfLeader(1);
});

test('an upgrade restarts it first', sweep, async () => {
  await begin(three);
  await offerVersions(lab.lab.directory, [await distributionFor('3.5.10')]);
  await closePorts(zk3);
  const titles = await apply('--upgrade-to', '3.5.10', '--while-stopped', labInstallCommand);
  expect(titles[0]).toBe(`restart ${zk3}`);
  expect((await status()).members.map(({ version }) => version)).toEqual(three.map(() => '3.5.10'));
  await survivesKillOfLeader(1);
});

test('two of five restart in turn', sweep, async () => {
  await begin([...three, '10.0.0.4', '10.0.0.5']);
  expect(await closePorts('10.0.0.4', '10.0.0.5')).toEqual(['election-port-closed', 'election-port-closed']);
  await apply('--restart', zk3);
  await survivesKillOfLeader(2);
});
