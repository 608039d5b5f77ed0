// The commands of docs/how-to/restore-a-backup.md bring back the data from before a run, on real servers.

import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createNode, deleteNode, readNode, syncServer } from '../../src/clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../src/clients/zookeeper/connection.js';
import { orderServer, waitServing } from '../../src/lab/processes/lab.js';
import { backupTasks } from '../../src/platforms/zookeeper/backup/backup-task.js';
import { hostView } from '../../src/platforms/zookeeper/host/host-view.js';
import { localTransport } from '../../src/remote/local.js';
import { testTask } from '../support/dcos/task-context.js';
import { type TestLab, testLab } from '../support/zookeeper/lab.js';

const execute = promisify(execFile);
const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
let lab: TestLab;

beforeAll(async () => {
  lab = await testLab(members, []);
});

afterAll(() => lab.end());

function on<T>(address: string, work: (connection: Connection) => Promise<T>): Promise<T> {
  return withConnection({ address: hostView(lab.lab.cluster, address)?.dial ?? '', port: 2181 }, work);
}

/** The commands of the page, with the folders of a host of the lab. */
async function commandsFor(run: string): Promise<(address: string, block: number) => Promise<unknown>> {
  const page = await readFile(new URL('../../docs/how-to/restore-a-backup.md', import.meta.url), 'utf8');
  const blocks = [...page.matchAll(/^ +```sh\n([^]*?)^ +```/gm)].map(([, text = '']) => text);
  expect(blocks).toHaveLength(2);
  return (address, block) => {
    const { dataDirectory = '' } = hostView(lab.lab.cluster, address) ?? {};
    const script = (blocks[block] ?? '')
      .replaceAll('/tmp/', `${lab.home}/`)
      .replaceAll(/^ *data=.*$/gm, `data='${dataDirectory}'`)
      .replaceAll(/^ *run=.*$/gm, `run=${run}`);
    return execute('sh', ['-ec', script]);
  };
}

/** Makes the backups that a run with this id makes before its first change. */
async function backUp(run: string): Promise<void> {
  const plan = { from: lab.lab.cluster.ensemble, down: [] };
  const [task] = backupTasks(lab.lab.cluster, localTransport(), plan).beforeRun();
  const context = { ...testTask().context, run };
  await task?.perform(context);
  expect(await task?.check(context)).toMatchObject({ kind: 'done', outputs: { backups: { length: 3 } } });
}

/** The checksums of all backups of a member. */
async function checksums(address: string): Promise<string> {
  const { dataDirectory = '' } = hostView(lab.lab.cluster, address) ?? {};
  const script = 'find "$0/succession-backup" -type f -exec sha256sum {} + | sort';
  return (await execute('sh', ['-c', script, dataDirectory])).stdout;
}

async function epochOf(address: string): Promise<number> {
  const { dataDirectory = '' } = hostView(lab.lab.cluster, address) ?? {};
  return Number(await readFile(join(dataDirectory, 'version-2/currentEpoch'), 'utf8'));
}

async function killAll(): Promise<void> {
  for (const member of members) await orderServer(lab.lab.directory, 'kill', member);
}

async function start(...addresses: readonly string[]): Promise<void> {
  for (const address of addresses) await orderServer(lab.lab.directory, 'start', address);
  expect(await waitServing(lab.lab.cluster, addresses)).toEqual([]);
}

test('a deleted node returns, later writes are gone, and the epoch does not go back', async () => {
  await on('10.0.0.2', (zookeeper) => createNode(zookeeper, '/precious', Buffer.from('data'), 'persistent'));
  await backUp('first');
  const before = await Promise.all(members.map(checksums));

  // The servers start new logs, which the backup does not have.
  await killAll();
  await start(...members);
  await on('10.0.0.1', async (zookeeper) => {
    await deleteNode(zookeeper, '/precious', -1);
    await createNode(zookeeper, '/later', Buffer.from('data'), 'persistent');
  });
  expect(await Promise.all(members.map(checksums))).toEqual(before);

  await killAll();
  const epoch = await epochOf('10.0.0.1');
  const commands = await commandsFor('first');
  await commands('10.0.0.3', 0);
  for (const member of members) await commands(member, 1);
  await start(...members);
  for (const member of members)
    await on(member, async (zookeeper) => {
      await syncServer(zookeeper);
      expect(await epochOf(member)).toBeGreaterThan(epoch);
      expect(String((await readNode(zookeeper, '/precious')).value)).toBe('data');
      await expect(readNode(zookeeper, '/later')).rejects.toMatchObject({ code: 'NONODE' });
    });
});

test('a member that drops transactions keeps them in its backup', async () => {
  await backUp('second');
  await on('10.0.0.1', (zookeeper) => createNode(zookeeper, '/dropped', Buffer.from('data'), 'persistent'));
  await backUp('third');
  const before = await checksums('10.0.0.1');

  // The other two go back to the second backup. The leader then makes the first member drop the later write.
  await killAll();
  const commands = await commandsFor('second');
  await commands('10.0.0.3', 0);
  for (const member of ['10.0.0.2', '10.0.0.3']) await commands(member, 1);
  await start('10.0.0.2', '10.0.0.3');
  await start('10.0.0.1');
  await on('10.0.0.1', (zookeeper) =>
    expect(readNode(zookeeper, '/dropped')).rejects.toMatchObject({ code: 'NONODE' }),
  );
  expect(await checksums('10.0.0.1')).toBe(before);
});
