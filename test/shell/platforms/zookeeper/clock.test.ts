import { utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Ensemble } from '../../../../src/model/ensemble.js';
import type { Stage } from '../../../../src/planner/plan.js';
import { workOf } from '../../../../src/planner/work/stage-work.js';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import { readRestartState } from '../../../../src/engine/observe/restart-state.js';
import type { StageContext } from '../../../../src/engine/observe/stage-reading.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { fakeCluster, put } from '../../../support/zookeeper/fake-host.js';

const never = new AbortController().signal;
const from: Ensemble = [
  { id: 1, address: '10.0.0.1' },
  { id: 2, address: '10.0.0.2' },
];
const ensemble: Ensemble = [
  { id: 1, address: '10.0.0.1' },
  { id: 2, address: '10.0.0.3' },
];
const stage: Stage = {
  number: 1,
  kind: 'replace',
  method: 'restart',
  from,
  ensemble,
  renumbered: [],
  fresh: ['10.0.0.3'],
  fullStop: false,
  reason: '',
  steps: [],
};

test('a new member whose clock was set back by an hour at its start counts as started with its server list', async () => {
  // The files were written at a time that is now an hour ahead.
  const fake = fakeCluster({
    commands: {
      start: `touch -d '+1 hour' {directory}/conf/zoo.cfg && echo ${process.pid} >{directory}/run`,
    },
  });
  try {
    const platform = zookeeperPlatform(fake.cluster, localTransport());
    for (const { address, id } of from) {
      const lines = from.map((one) => `server.${one.id}=127.0.0.${one.id}:2:3`).join('\n');
      const files = { 'conf/zoo.cfg': `tickTime=2000\n${lines}\n`, 'data/myid': `${id}\n` };
      for (const [name, text] of Object.entries(files)) {
        const path = join(fake.home(address), name);
        put(path, text);
        utimesSync(path, 0, 0);
      }
      put(join(fake.home(address), 'run'), `${process.pid}\n`);
    }
    const install = {
      kind: 'install',
      observers: 'unchanged',
      address: '10.0.0.3',
      ensemble,
      stamp: 'run/1',
      leftovers: 'refuse',
    } as const;
    expect(await platform.perform(install, actionContext(never))).toMatchObject({ kind: 'done' });
    const addresses = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
    const hosts = await Promise.all(addresses.map((address) => platform.observeHost(address, never)));
    const context = {
      stage,
      work: workOf(stage),
      family: '3.4.6',
      stamp: 'run/1',
      openHosts: ['10.0.0.3'],
      reseeds: [],
      loaded: [],
      begun: true,
    };
    const reading = readRestartState(context as StageContext, {
      services: new Map(),
      hosts: new Map(hosts.map((host) => [host.address, host])),
    });
    expect(reading.kind === 'state' ? reading.stageState.servers.at(-1) : reading.failure).toMatchObject({
      address: '10.0.0.3',
      running: true,
      holds: 'to',
    });
  } finally {
    fake.remove();
  }
});
