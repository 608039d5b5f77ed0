// A run on ZooKeeper 3.8.0 has died after the stop of the leader, and a follower hangs, so that nobody is elected.
// @module-tag long

import { expect, onTestFinished, test } from 'vitest';
import { orderServer } from '../../../src/lab/processes/lab.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { cases } from '../../support/all-cases.js';
import { beginKilled, run } from '../../support/commands/command.js';
import { testLab } from '../../support/zookeeper/lab.js';
import { never } from '../../support/zookeeper/temporary-lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];

test.for(cases([['rollback', '--yes']], [['resume']]))(
  '%s restarts the other voters before the former leader',
  async (command) => {
    const { lab, home, end } = await testLab(members, [], '3.8.0', 1000);
    onTestFinished(end);
    const platform = zookeeperPlatform(lab.cluster, localTransport());
    const services = await Promise.all(members.map((address) => platform.observeService(address, never)));
    const leader = services.find(({ mode }) => mode === 'leader')?.address ?? '';
    const others = members.filter((address) => address !== leader);
    const processOf = async (address: string) => {
      const host = await platform.observeHost(address, never);
      return host.kind === 'observed' ? host.process : expect.unreachable(host.reason);
    };
    const before = await Promise.all(others.map(processOf));
    const restart = ['apply', '--restart', leader, '--cluster', lab.clusterFile, '--yes'];
    await beginKilled(home, { begins: 'step-intent' }, restart).end;
    await orderServer(lab.directory, 'pause', others[0] ?? '');
    await orderServer(lab.directory, 'kill', leader);

    const running = run(home, ...command);
    await expect.poll(() => processOf(leader), { timeout: 200_000, interval: 200 }).not.toBeNull();

    const after = await Promise.all(others.map(processOf));
    expect(after.filter((process) => before.includes(process))).toEqual([]);
    const { status, err } = await running;
    expect(status, err).toBe(0);
  },
);
