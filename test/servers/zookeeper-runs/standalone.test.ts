// A real standalone server, with the files of Kafka's release, becomes an ensemble.
// @module-tag long

import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test } from 'vitest';
import { createNode, listChildren, syncServer } from '../../../src/clients/zookeeper/client.js';
import { withConnection } from '../../../src/clients/zookeeper/connection.js';
import { listRuns, runFolder } from '../../../src/engine/journal/run-folder.js';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import type { TaskContext } from '../../../src/engine/contract/task.js';
import { planSchema } from '../../../src/planner/plan.js';
import { transportFor } from '../../../src/servers/host/connections/transport-for.js';
import { trialTasks } from '../../../src/platforms/zookeeper/tasks/trial-task.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { hostView } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { cases, sweep } from '../../support/all-cases.js';
import { begin, beginKilled, type CommandEnd, run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { statusIn } from '../../support/zookeeper/observer.js';
import { never } from '../../support/zookeeper/temporary-lab.js';
import { runKilled } from '../../support/commands/run-killed.js';

const [zk1, zk2, zk3] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const nodes = 50;
let lab: TestLab;

afterEach(() => lab.end());

const view = (address: string) => hostView(lab.lab.cluster, address) ?? expect.unreachable();
const configurationOf = (address: string) => readFileSync(view(address).configurationPath, 'utf8');
const client = (address: string) => ({ address: view(address).dial, port: 2181, signal: never });
const apply = (...change: string[]) => ['apply', '--cluster', lab.lab.clusterFile, ...change];
const consent = ['--confirm', 'test', '-o', 'json'];
const grow = () => apply('--add', zk2, '--add', zk3, ...consent);

/** All servers of a lab share one machine, so each listens at its own address. */
function kafkaFile(address: string, further = ''): string {
  const { dataDirectory, dial } = view(address);
  return `dataDir=${dataDirectory}\nclientPort=2181\nclientPortAddress=${dial}\nmaxClientCnxns=0\nadmin.enableServer=false\n${further}`;
}

/** Starts zk1 without `myid`, and gives it the nodes of an application. */
async function startStandalone(version: string | null, further = 'tickTime=300\n'): Promise<void> {
  lab = await testLab([zk1], [zk2, zk3], version, 300, { idPolicy: 'explicit' });
  const { cluster, directory, clusterFile } = lab.lab;
  await orderServer(directory, 'kill', zk1);
  writeFileSync(view(zk1).configurationPath, kafkaFile(zk1, further));
  rmSync(join(view(zk1).dataDirectory, 'myid'));
  const settings = further.includes('tickTime') ? { tickTime: 300 } : {};
  writeFileSync(
    clusterFile,
    renderClusterFile({ ...cluster, zookeeper: { ...cluster.zookeeper, settings } }),
  );
  await orderServer(directory, 'start', zk1);
  expect(await waitServing(cluster, [zk1])).toEqual([]);
  await withConnection(client(zk1), async (connection) => {
    for (const path of ['/app', ...Array.from({ length: nodes }, (_, index) => `/app/${index}`)])
      await createNode(connection, path, Buffer.from(path), 'persistent');
  });
}

async function expectNodesOn(...addresses: string[]): Promise<void> {
  for (const address of addresses) {
    const children = await withConnection(client(address), async (connection) => {
      await syncServer(connection);
      return listChildren(connection, '/app');
    });
    expect(children.value, address).toHaveLength(nodes);
  }
}

async function expectFinished(end: CommandEnd, ...members: string[]): Promise<void> {
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({ verifiedWrites: { lost: 0 } });
  await expectNodesOn(...members);
}

async function killAt(begins: string): Promise<void> {
  const end = await beginKilled(lab.home, { begins }, grow()).end;
  expect(end.signal, end.err).toBe('SIGKILL');
}

const resume = () => run(lab.home, 'resume', '-o', 'json');

/** As an operator would begin: the same three lines and a `myid` on each host. */
function addListByHand(): void {
  const list = [zk1, zk2, zk3].map((one, index) => `server.${index + 1}=${view(one).dial}:2888:3888\n`);
  for (const [index, address] of [zk1, zk2, zk3].entries()) {
    const further = `tickTime=300\ninitLimit=20\nsyncLimit=10\n${list.join('')}`;
    writeFileSync(view(address).configurationPath, kafkaFile(address, further));
    writeFileSync(join(view(address).dataDirectory, 'myid'), `${index + 1}\n`);
  }
}

test('init accepts it, and it grows with all its data, but only with consent', async () => {
  await startStandalone(null);
  const init = await run(lab.home, 'init', view(zk1).dial, '--output-file', join(lab.home, 'found.yaml'));
  expect(init.status, init.err).toBe(0);
  expect(init.out).toContain('runs standalone');
  expect(init.out).toContain('The ensemble tolerates no failure');

  const unconfirmed = await run(lab.home, ...apply('--add', zk2, '--add', zk3, '--yes'));
  expect(unconfirmed.status).toBe(2);
  expect(unconfirmed.err).toContain(
    `--add ${zk2},${zk3} --cluster ${lab.lab.clusterFile} --yes --confirm test`,
  );
  expect(configurationOf(zk1)).toBe(kafkaFile(zk1, 'tickTime=300\n'));

  await expectFinished(await run(lab.home, ...grow()), zk1, zk2, zk3);
  expect(await statusIn(lab)).toMatchObject({ failureTolerance: 1, conflicts: [] });
  expect(configurationOf(zk1).startsWith(kafkaFile(zk1, 'tickTime=300\n'))).toBe(true);
});

describe('further cases', () => {
  test.each(['3.4.8', '3.5.9', '3.9.5'])('version %s, without tickTime', sweep, async (version) => {
    await startStandalone(version, '');
    await expectFinished(await run(lab.home, ...grow()), zk1, zk2, zk3);
  });

  test('one server line with localhost, and no myid', sweep, async () => {
    await startStandalone(null, 'tickTime=300\nserver.1=localhost:2888:3888\n');
    await expectFinished(await run(lab.home, ...grow()), zk1, zk2, zk3);
    expect(configurationOf(zk1)).not.toContain('localhost');
  });

  test('it survives kill -9', async () => {
    await startStandalone(null);
    const { end, records } = await runKilled(lab.home, grow(), {
      chosen: ['step-acted update', 'step-acted install', 'run-finished'],
      each: '',
    });
    expect(records).toContain(`step-acted update ${zk1}`);
    // The last process finds the run finished, and prints no report.
    expect(end.status, end.err).toBe(0);
    const [name = ''] = await listRuns(lab.home);
    await expectFinished(await run(lab.home, 'show', name, '-o', 'json'), zk1, zk2, zk3);
  });

  test('a restart leaves its file as it is, and members can be added one by one', sweep, async () => {
    await startStandalone(null);
    await expectFinished(await run(lab.home, ...apply('--restart', ...consent)), zk1);
    expect(configurationOf(zk1)).toBe(kafkaFile(zk1, 'tickTime=300\n'));
    const observer = await run(lab.home, ...apply('--add-observer', zk2, '--yes'));
    expect(observer.status, observer.err).toBe(5);
    expect(observer.err).toContain('--add');
    await expectFinished(await run(lab.home, ...apply('--add', zk2, ...consent)), zk1, zk2);
    await expectFinished(await run(lab.home, ...apply('--add', zk3, ...consent)), zk1, zk2, zk3);
  });

  test('a replacement with a spare host', sweep, async () => {
    await startStandalone(null);
    const refused = await run(lab.home, ...apply('--replace', `${zk1}=${zk2}`, ...consent));
    expect(refused.status).toBe(3);
    const change = apply('--replace', `${zk1}=${zk2}`, '--spare', zk3, ...consent);
    await expectFinished(await run(lab.home, ...change), zk2);
  });

  test(
    'a new host whose server ends at its start stops the run while the old server still serves',
    sweep,
    async () => {
      await startStandalone(null);
      const classPath = join(view(zk3).directory, 'classpath');
      writeFileSync(classPath, join(lab.home, 'missing.jar'));
      const stopped = await run(lab.home, ...grow());
      expect(stopped.status, stopped.err).toBe(4);
      expect(configurationOf(zk1)).toBe(kafkaFile(zk1, 'tickTime=300\n'));
      await expectNodesOn(zk1);
      rmSync(classPath);
      await expectFinished(await resume(), zk1, zk2, zk3);
    },
  );

  test(
    'a list that was added by hand: the printed way leads on, and prepared hosts are no quorum',
    sweep,
    async () => {
      await startStandalone(null);
      addListByHand();
      const ofOne = readFileSync(lab.lab.clusterFile, 'utf8');
      const ensemble = [zk1, zk2, zk3].map((address, index) => ({ id: index + 1, address }));
      writeFileSync(lab.lab.clusterFile, renderClusterFile({ ...lab.lab.cluster, ensemble }));
      const status = await run(lab.home, 'status', '--cluster', lab.lab.clusterFile);
      const refused = await run(lab.home, ...apply('--rebuild', zk2, ...consent));
      expect(refused.status).toBe(5);
      for (const text of [status.out, refused.err])
        expect(text.replace(/\s+/g, ' ')).toContain(`succession apply --add ${zk2} --add ${zk3}`);

      writeFileSync(view(zk1).configurationPath, configurationOf(zk1).replace(/^server\..*\n/gm, ''));
      writeFileSync(lab.lab.clusterFile, ofOne);
      await killAt(`step-acted update ${zk1}`);
      // Both new hosts boot while the old server stalls.
      await orderServer(lab.lab.directory, 'pause', zk1);
      for (const address of [zk2, zk3]) await orderServer(lab.lab.directory, 'start', address);
      for (const address of [zk2, zk3])
        expect(configurationOf(address)).toMatch(/^server\.2\d\d=.*:observer$/m);
      await orderServer(lab.lab.directory, 'continue', zk1);
      await expectFinished(await resume(), zk1, zk2, zk3);
    },
  );

  test('the old server stalls while the first new member starts: the second one gets no vote', async () => {
    await startStandalone(null);
    await killAt(`step-acted update ${zk1}`);
    await orderServer(lab.lab.directory, 'pause', zk1);
    const resumed = begin(lab.home, ['resume', '-o', 'json']);
    await resumed.says('"kind":"step-acted"');
    // zk2 is no quorum by itself, so the run stops at the gate after its start.
    expect((await resumed.end).status).toBe(4);
    expect(configurationOf(zk3)).toMatch(/^server\.2\d\d=.*:observer$/m);
    await orderServer(lab.lab.directory, 'continue', zk1);
    await expectFinished(await resume(), zk1, zk2, zk3);
  });

  test('the test of the hosts leaves them alone when the stage has begun without it', async () => {
    await startStandalone(null);
    await killAt(`step-acted install ${zk2}`);
    const [name = ''] = await listRuns(lab.home);
    const plan = planSchema.parse(JSON.parse(readFileSync(runFolder(lab.home, name).plan, 'utf8')));
    const { cluster } = lab.lab;
    const [task] = plan.stages.flatMap((stage) =>
      trialTasks(cluster, transportFor(cluster), plan).beforeStage(stage),
    );
    expect(await task?.check({ signal: never } as TaskContext)).toMatchObject({ kind: 'done' });
  });

  test.each(
    cases(
      [`step-acted install ${zk2}`],
      ['task-done 1.trial', `step-acted update ${zk1}`, `step-acted install ${zk3}`],
    ),
  )('a rollback after %s returns to a standalone server', async (record) => {
    await startStandalone(null);
    await killAt(record);
    await expectFinished(await run(lab.home, 'rollback', '-o', 'json'), zk1);
    const { members, conflicts } = await statusIn(lab);
    expect(members.map(({ mode }) => mode)).toEqual(['standalone', null, null]);
    expect(conflicts).toEqual([]);
    for (const address of [zk2, zk3])
      expect(existsSync(join(view(address).directory, 'enabled'))).toBe(false);
  });
});
