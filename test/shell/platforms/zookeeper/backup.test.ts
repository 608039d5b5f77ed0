import { existsSync, renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { backupTasks } from '../../../../src/platforms/zookeeper/tasks/backup/backup-task.js';
import { liveZookeeper } from '../../../../src/platforms/zookeeper/live-cluster.js';
import { localTransport } from '../../../../src/remote/local.js';
import { testTask } from '../../../support/dcos/task-context.js';
import { planFrom, zookeeperRequest } from '../../../support/run-model/plan-request.js';
import { fakePlatform, put, runningMember } from '../../../support/zookeeper/fake-host.js';

const restartOfAll = { kind: 'restart', members: [], work: {} } as const;

test('data behind a link to another disk are saved too', async () => {
  const fake = fakePlatform();
  const [first = { id: 1, address: '' }] = fake.cluster.ensemble;
  runningMember(fake, first.address);
  const home = fake.home(first.address);
  renameSync(join(home, 'data/version-2'), join(home, 'other-disk'));
  symlinkSync('../other-disk', join(home, 'data/version-2'));
  const [task] = backupTasks(fake.cluster, localTransport(), { from: [first], down: [] }).beforeRun();
  const context = { ...testTask().context, run: 'run' };
  await task?.perform(context);
  expect(await task?.check(context)).toMatchObject({ kind: 'done', outputs: { backups: { length: 1 } } });
  expect(existsSync(join(home, 'data/succession-backup/run/version-2/log.1'))).toBe(true);
});

test('the files that the deep check has just scanned are not scanned again', async () => {
  const fake = fakePlatform();
  const [first = { id: 1, address: '' }] = fake.cluster.ensemble;
  runningMember(fake, first.address);
  const local = localTransport();
  const run = vi.fn<typeof local.run>((...args) => local.run(...args));
  const scans = () => run.mock.calls.filter(([, , { stdin }]) => stdin?.startsWith('ScanData')).length;
  const live = liveZookeeper(fake.cluster, { ...local, run });
  const plan = planFrom({ ...zookeeperRequest, current: fake.cluster.ensemble, change: restartOfAll });
  const { context } = testTask();
  await live.platformFor([], plan).examine({ depth: 'every-disk', members: [first.address] }, context.signal);
  const ofCheck = scans();
  const backUp = (name: string) =>
    live
      .runTasks({ ...plan, from: [first] }, [])
      .beforeRun()
      .find(({ kind }) => kind === 'backup')
      ?.perform({ ...context, run: name });

  await backUp('1');
  expect(existsSync(join(fake.home(first.address), 'data/succession-backup/1/version-2/log.1'))).toBe(true);
  expect(scans()).toBe(ofCheck);
  await backUp('2');
  expect(scans()).toBeGreaterThan(ofCheck);
});

test('the newest log is kept if only the container of the server has zoo.cfg', async () => {
  const fake = fakePlatform();
  const [first = { id: 1, address: '' }] = fake.cluster.ensemble;
  runningMember(fake, first.address);
  const home = fake.home(first.address);
  put(join(home, 'bin/docker'), '#!/bin/sh\n[ "$1" = cp ] && : >"$4"\n', 0o755);
  vi.stubEnv('PATH', `${join(home, 'bin')}:${process.env['PATH']}`);
  onTestFinished(() => void vi.unstubAllEnvs());
  const container = { program: 'docker' as const, name: 'zk', mounts: [`/data=${home}/data`] };
  const paths = { configuration: '/conf/zoo.cfg', dataDirectory: '/data', container };
  const [task] = backupTasks({ ...fake.cluster, paths }, localTransport(), {
    from: [first],
    down: [],
  }).beforeRun();
  await task?.perform({ ...testTask().context, run: 'run' });
  expect(existsSync(join(home, 'data/succession-backup/run/version-2/log.1'))).toBe(true);
});
