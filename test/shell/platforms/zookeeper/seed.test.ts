import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Action } from '../../../../src/engine/contract/action.js';
import type { Ensemble } from '../../../../src/model/ensemble.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import {
  type FakeCluster,
  fakePlatform,
  observed,
  put,
  runningMember,
} from '../../../support/zookeeper/fake-host.js';

const context = actionContext(new AbortController().signal);
const address = '10.0.0.3';
const ensemble: Ensemble = [
  { id: 1, address: '10.0.0.1' },
  { id: 2, address: '10.0.0.2' },
];
const target: Ensemble = [
  { id: 1, address: '10.0.0.1' },
  { id: 2, address },
];
const disk = { address, stamp: 'run-1/2', leftovers: 'refuse' } as const;
const seed: Action = { kind: 'seed', id: 200, ensemble, target, ...disk };

function configuration({ home }: Pick<FakeCluster, 'home'>): string {
  return readFileSync(join(home(address), 'conf/zoo.cfg'), 'utf8');
}

test('a seed is an observer with the settings of a member; install makes it a voter and keeps its data', async () => {
  const fake = fakePlatform();
  const { platform, home } = fake;
  for (const member of ensemble) runningMember(fake, member.address);
  expect(await platform.perform(seed, context)).toMatchObject({ kind: 'done' });
  expect(await observed(platform, address)).toMatchObject({ running: true, serverId: 200, ensemble });
  expect(configuration(fake)).toMatch(/^server\.200=127\.0\.0\.3:2:3:observer\r?$/m);
  expect(configuration(fake)).toMatch(/^peerType=observer\r?$/m);
  expect(configuration(fake)).toMatch(/^mystery = 1\r?$/m);

  // An operator can correct the file before the run is resumed.
  put(join(home(address), 'conf/zoo.cfg'), configuration(fake).replace('mystery = 1', 'mystery = 2'));
  put(join(home(address), 'data/version-2/log.1'), 'copied');
  const install: Action = { kind: 'install', observers: 'unchanged', ensemble: target, ...disk };
  expect(await platform.perform(install, context)).toMatchObject({ kind: 'done' });
  expect(await observed(platform, address)).toMatchObject({ serverId: 2, ensemble: target, hasData: true });
  expect(configuration(fake)).not.toContain('observer');
  expect(configuration(fake)).toContain('mystery = 2');
});

test.each(['runs', 'ends at once'])(
  'a seed fails if its start writes another server list, also if its server %s',
  async (outcome) => {
    const write = "printf 'server.1=127.0.0.1:2:3\\nserver.2=127.0.0.2:2:3\\n' >{directory}/conf/zoo.cfg";
    const run = outcome === 'runs' ? `echo ${process.pid} >{directory}/run` : 'exit 1';
    const fake = fakePlatform({ commands: { start: `${write}; ${run}` } });
    for (const member of ensemble) runningMember(fake, member.address);
    expect(await fake.platform.perform(seed, context)).toMatchObject({
      kind: 'failed',
      reason: expect.stringContaining('the start of the server has changed') as string,
    });
  },
);

test('a fence removes the data of a seed', async () => {
  const fake = fakePlatform();
  await fake.platform.perform(seed, context);
  put(join(fake.home(address), 'data/version-2/log.1'), 'copied');
  expect(await fake.platform.perform({ kind: 'discard-seed', address }, context)).toMatchObject({
    kind: 'done',
  });
  expect(await observed(fake.platform, address)).toMatchObject({
    running: false,
    enabled: false,
    hasData: false,
  });
  expect(existsSync(join(fake.home(address), 'data/succession.stamp'))).toBe(false);
});
