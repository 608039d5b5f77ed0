// Which deletion `recover --before-delete` takes on real servers.
// @module-tag long

import { expect, test } from 'vitest';
import { createNode, deleteNode } from '../../../src/clients/zookeeper/client.js';
import { run } from '../../support/commands/command.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];

test('a mistake is found among routine, and two mistakes get a command each', async () => {
  const lab = await losingLab(members);
  const remove = (parent: string, from: number, to: number): Promise<void> =>
    lab.on('zk2', async (connection) => {
      for (let index = from; index < to; index += 1) await deleteNode(connection, `${parent}/${index}`);
    });
  const useLock = (): Promise<void> =>
    lab.on('zk1', async (connection) => {
      await createNode(connection, '/jobs/lock', Buffer.alloc(0), 'persistent');
      await deleteNode(connection, '/jobs/lock');
    });
  await lab.write('zk1', '/jobs', 0);
  await lab.on('zk3', (connection) => deleteNode(connection, '/jobs'));
  await lab.write('zk1', '/jobs', 40);
  await useLock();
  await lab.write('zk1', '/good', 3);
  await remove('/jobs', 0, 40);
  await useLock();

  const plan = await lab.command('recover', '--before-delete', '/jobs', '--dry-run');
  expect(plan.out.replaceAll(/\s+/g, ' '), plan.err).toMatch(
    /Now, \/jobs has 0 znodes .* cut, it has 40 znodes/,
  );
  expect(plan.out.replaceAll(/\s+/g, ' ')).toContain('succession restore /jobs');
  await lab.recover('--before-delete', '/jobs');
  await lab.expectNodes(members, '/jobs', 40);
  await lab.expectNodes(members, '/good', 3);

  await remove('/jobs', 0, 25);
  await remove('/jobs', 25, 40);
  const epoch = await lab.epochOn('zk1');
  const refused = await lab.command('recover', '--before-delete', '/jobs', '--confirm', 'test');
  expect([refused.status, await lab.epochOn('zk1')], refused.err).toEqual([5, epoch]);
  const offered = [...refused.err.matchAll(/succession (recover .*--before 0x\w+)$/gm)];
  expect(offered, refused.err).toHaveLength(2);
  const words = offered.at(-1)?.[1]?.split(' ') ?? [];
  finishedReport(await run(lab.home, ...words, '--confirm', 'test', '-o', 'json'));
  await lab.expectNodes(members, '/jobs', 15);
});
