// `succession restore` under real Kafka, whose brokers and producer keep running.
// @module-tag long

import { expect, test } from 'vitest';
import { deleteNode, readNode } from '../../../src/clients/zookeeper/client.js';
import { removeBelow } from '../../../src/clients/zookeeper/node-tree.js';
import { viewOf } from '../../../src/platforms/zookeeper/observe/host-view.js';
import { kafkaBrokers } from '../../support/zookeeper/kafka.js';
import { members, restoreLab } from '../../support/zookeeper/restore-lab.js';
import { freePort } from '../../support/zookeeper/ssh-server.js';

test(
  'Kafka takes sends after a restore of its topics and a further failover',
  { timeout: 900_000 },
  async () => {
    const lab = await restoreLab('3.8');
    const views = members.map((member) => viewOf(lab.lab.cluster, member));
    const endpoints = views.slice(0, 2).map(async ({ dial }) => `${dial}:${await freePort(dial)}`);
    const zookeeper = views.map(({ dial, ports }) => `${dial}:${ports.clientPort}`).join();
    const kafka = await kafkaBrokers(lab.home, zookeeper, await Promise.all(endpoints));
    const valueOf = async (path: string): Promise<string> =>
      (await lab.on('zk1', (connection) => readNode(connection, path))).value.toString();
    const patiently = { timeout: 120_000, interval: 250 };
    const untilInSync = async (isr: RegExp): Promise<void> => {
      for (const partition of [0, 1])
        await expect
          .poll(() => valueOf(`/brokers/topics/old/partitions/${partition}/state`), patiently)
          .toMatch(isr);
    };

    expect(await kafka.send('old')).toBe(100);
    // That raises the versions of the partitions' states.
    await kafka.stop(0);
    await kafka.start(0);
    await untilInSync(/"isr":\[\d,\d]/);

    await lab.on('zk1', (connection) => removeBelow(connection, '/brokers/topics'));
    const { restore } = await lab.restore('/brokers/topics');
    expect([restore?.transactions, (restore?.extraWrites ?? 0) > 0]).toEqual([1, true]);
    const epoch = await valueOf('/controller_epoch');
    await lab.on('zk1', (connection) => deleteNode(connection, '/controller'));
    await expect.poll(() => valueOf('/controller_epoch'), patiently).not.toBe(epoch);
    expect([await kafka.send('old'), await kafka.send('new')]).toEqual([100, 100]);

    await kafka.stop(1);
    await untilInSync(/"isr":\[0]/);
    expect(await kafka.send('old')).toBe(100);
    await kafka.start(1);
    await untilInSync(/"isr":\[\d,\d]/);
  },
);
