// Observers, with folders as hosts: their zoo.cfg, that of a new member, and faults before a run.

import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import type { Ensemble } from '../../../../src/model/ensemble.js';
import type { Stage } from '../../../../src/planner/plan.js';
import { observerTasks } from '../../../../src/platforms/zookeeper/tasks/observers/observer-task.js';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import type { TaskContext, TaskReading } from '../../../../src/engine/contract/task.js';
import type { KnownObserver } from '../../../../src/engine/contract/observer.js';
import { planFrom, zookeeperRequest } from '../../../support/run-model/plan-request.js';
import { testTask } from '../../../support/dcos/task-context.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { type FakeCluster, fakeCluster, put } from '../../../support/zookeeper/fake-host.js';

const never = new AbortController().signal;
const observer: KnownObserver = { id: 9, address: '10.0.0.3', served: true };
const target: Ensemble = [
  { id: 1, address: '10.0.0.1' },
  { id: 5, address: '10.0.0.2' },
];
const ownFile =
  '# ours\r\npeerType = observer\r\nserver.1=127.0.0.1:2:3\r\nserver.2=127.0.0.2:2:3\r\nserver.9=127.0.0.3:2:3:observer;4\r\nmystery = 1';

let fake: FakeCluster;
afterEach(() => fake.remove());

function setUp(zooCfg = ownFile): void {
  fake = fakeCluster({});
  put(join(fake.home(observer.address), 'conf/zoo.cfg'), zooCfg);
  put(join(fake.home(observer.address), 'data/myid'), '9\n');
  put(join(fake.home(observer.address), 'run'), `${process.pid}\n`);
}

test('an observer gets the new list and keeps its role, its id and every other byte', async () => {
  setUp();
  const platform = zookeeperPlatform(fake.cluster, localTransport(), [observer]);
  const action = {
    kind: 'switch-list',
    address: observer.address,
    ensemble: target,
    observers: 'unchanged',
    isInUse: false,
    replicas: 'keep',
  } as const;
  expect(await platform.perform(action, actionContext(never))).toMatchObject({ kind: 'done' });
  const read = (file: string): string => readFileSync(join(fake.home(observer.address), file), 'utf8');
  expect(read('conf/zoo.cfg')).toBe(ownFile.replace('server.2=', 'server.5='));
  expect(read('data/myid')).toBe('9\n');
  expect(await platform.observeHost(observer.address, never)).toMatchObject({
    ensemble: target,
    observers: [{ id: 9, address: observer.address }],
  });
});

test('an observer that is down gets the new list and stays down', async () => {
  setUp();
  rmSync(join(fake.home(observer.address), 'run'));
  const platform = zookeeperPlatform(fake.cluster, localTransport(), [observer]);
  const action = {
    kind: 'write-list',
    address: observer.address,
    ensemble: target,
    observers: 'unchanged',
  } as const;
  expect(await platform.perform(action, actionContext(never))).toMatchObject({ kind: 'done' });
  expect(await platform.observeHost(observer.address, never)).toMatchObject({
    ensemble: target,
    running: false,
  });
});

test('the zoo.cfg of a new member lists the observers', async () => {
  setUp();
  put(
    join(fake.home('10.0.0.1'), 'conf/zoo.cfg'),
    ownFile.replaceAll('\r', '').replace('peerType = observer\n', ''),
  );
  put(join(fake.home('10.0.0.1'), 'data/myid'), '1\n');
  const platform = zookeeperPlatform(fake.cluster, localTransport(), [observer]);
  const install = { address: '10.0.0.2', ensemble: target, stamp: 'run/1', leftovers: 'refuse' } as const;
  expect(
    await platform.perform({ kind: 'install', observers: 'unchanged', ...install }, actionContext(never)),
  ).toMatchObject({
    kind: 'done',
  });
  const text = readFileSync(join(fake.home('10.0.0.2'), 'conf/zoo.cfg'), 'utf8');
  expect(text.split('\n').filter((line) => line.startsWith('server.'))).toEqual([
    'server.1=127.0.0.1:2:3',
    'server.5=127.0.0.2:2:3',
    'server.9=127.0.0.3:2:3:observer;4',
  ]);
});

async function firstLook(known: KnownObserver, more: Partial<Stage> = {}): Promise<TaskReading | undefined> {
  const plan = planFrom({
    ...zookeeperRequest,
    current: fake.cluster.ensemble,
    change: { kind: 'target-with-ids', members: target },
    consents: { ...zookeeperRequest.consents, allowOutage: true },
  });
  const stages = plan.stages.map((stage) => ({ ...stage, ...more }));
  const [check] = observerTasks(
    fake.cluster,
    localTransport(),
    { ...plan, stages },
    [known],
    1000,
  ).beforeRun();
  const context: TaskContext = {
    ...testTask().context,
    ...actionContext(never),
    clusterFile: 'succession.yaml',
    now: Date.now,
    elapsedMs: () => performance.now(),
    sleep: () => Promise.resolve(),
  };
  return check?.check(context);
}

test('a run is refused before its first change when an observer can’t be updated', async () => {
  setUp();
  expect(await firstLook(observer)).toMatchObject({ kind: 'done' });
  expect(await firstLook({ ...observer, address: 'zk9' })).toMatchObject({
    kind: 'refused',
    failure: {
      code: 'observers',
      next: [expect.stringContaining('`hosts`'), expect.anything()],
    },
  });
  expect(await firstLook({ ...observer, served: false })).toMatchObject({ kind: 'done' });
});

test('an upgrade is refused while an observer is down', async () => {
  setUp();
  const upgrade = { from: '3.8.6', to: '3.9.5' };
  const more = { from: target, ensemble: target, restarts: [observer.address], upgrade };
  expect(await firstLook({ ...observer, served: false }, more)).toMatchObject({
    kind: 'refused',
    failure: { code: 'observers' },
  });
});

test('a zoo.cfg of an observer that can’t be rewritten is found before the first change', async () => {
  setUp('dynamicConfigFile=/etc/dynamic\n');
  const from = fake.cluster.ensemble;
  const stage: Stage = {
    number: 1,
    kind: 'renumber',
    method: 'restart',
    from,
    ensemble: target,
    renumbered: [],
    fresh: [],
    fullStop: false,
    reason: '',
    steps: [],
  };
  const plan = { from, down: [], gone: [], stages: [stage] };
  const faults = async (known: KnownObserver): Promise<readonly string[] | undefined> => {
    const platform = zookeeperPlatform(fake.cluster, localTransport(), [known]);
    return (await platform.examine({ depth: 'hosts', members: [], plan }, never)).problems.map(
      ({ host }) => host,
    );
  };
  expect(await faults(observer)).toEqual([observer.address]);
  expect(await faults({ ...observer, served: false })).toEqual([]);
});
