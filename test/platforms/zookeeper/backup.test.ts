import { existsSync, renameSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { backupTasks } from '../../../src/platforms/zookeeper/backup/backup-task.js';
import { localTransport } from '../../../src/remote/local.js';
import { testTask } from '../../support/dcos/task-context.js';
import { fakePlatform, put, runningMember } from '../../support/zookeeper/fake-host.js';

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
