import { existsSync, readdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Action, RestartAction } from '../../../../src/engine/contract/action.js';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { fakePlatform, observed, put, runningMember } from '../../../support/zookeeper/fake-host.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';

const never = new AbortController().signal;
const address = '10.0.0.1';
const ensemble = [
  { id: 1, address },
  { id: 2, address: '10.0.0.2' },
];
const restart: RestartAction = {
  kind: 'restart',
  address,
  ensemble,
  stamp: 'run-1/1',
  isInUse: false,
  change: { kind: 'none' },
  whileStopped: null,
};

test('a restart leaves its stamp, and changes no file of the server and not whether it starts after a reboot', async () => {
  const fake = fakePlatform();
  const zooCfg = runningMember(fake, address);
  expect(await fake.platform.perform(restart, actionContext(never))).toMatchObject({ kind: 'done' });
  expect(await observed(fake.platform, address)).toMatchObject({ running: true, stamp: 'run-1/1' });
  expect(existsSync(join(fake.home(address), 'enabled'))).toBe(false);
  expect(readFileSync(join(fake.home(address), 'conf/zoo.cfg'), 'latin1')).toBe(zooCfg);
});

test('the command runs while the server is stopped. If it fails, the server stays so, and a repetition runs it again', async () => {
  const fake = fakePlatform();
  runningMember(fake, address);
  const whileStopped = `test ! -e {directory}/run || exit 9
if [ ! -e {directory}/tried ]; then touch {directory}/tried; echo "no space left" >&2; exit 3; fi
echo "$((1 + 1)) {address}" >{directory}/result`;
  const action = { ...restart, whileStopped };
  expect(await fake.platform.perform(action, actionContext(never))).toMatchObject({
    kind: 'failed',
    reason: expect.stringContaining('status 3: no space left') as string,
    remedy: expect.stringContaining('resume') as string,
  });
  expect(await observed(fake.platform, address)).toMatchObject({ running: false, stamp: null });
  expect(existsSync(join(fake.home(address), 'result'))).toBe(false);
  expect(await fake.platform.perform(action, actionContext(never))).toMatchObject({ kind: 'done' });
  expect(await observed(fake.platform, address)).toMatchObject({ running: true, stamp: 'run-1/1' });
  expect(readFileSync(join(fake.home(address), 'result'), 'utf8')).toBe('2 127.0.0.1\n');
});

test('a server whose logs the command has taken away starts only when they are back', async () => {
  const fake = fakePlatform();
  runningMember(fake, address);
  const data = join(fake.home(address), 'data');
  put(join(data, 'version-2/snapshot.1'), '');
  const whileStopped = '[ -e {directory}/taken ] || mv {directory}/data/version-2/log.1 {directory}/taken';
  const attempt = () => fake.platform.perform({ ...restart, whileStopped }, actionContext(never));
  const refusal = { kind: 'failed', reason: expect.stringContaining('has no file log.*') as string };
  expect(await attempt()).toMatchObject(refusal);
  expect(await attempt()).toMatchObject(refusal);
  expect(await observed(fake.platform, address)).toMatchObject({ running: false });
  put(join(data, 'version-2/log.1'), '');
  expect(await attempt()).toMatchObject({ kind: 'done' });
  expect(existsSync(join(data, 'succession.expected-files'))).toBe(false);
});

test('a restart that waited for an earlier one is done', async () => {
  const fake = fakePlatform();
  runningMember(fake, address);
  const home = fake.home(address);
  const whileStopped = 'echo once >>{directory}/calls; until [ -e {directory}/go ]; do sleep 0.02; done';
  const twice = [1, 2].map(() => fake.platform.perform({ ...restart, whileStopped }, actionContext(never)));
  await expect.poll(() => existsSync(join(home, 'calls')), { timeout: 10_000 }).toBe(true);
  put(join(home, 'go'), '');
  expect(await Promise.all(twice)).toMatchObject([{ kind: 'done' }, { kind: 'done' }]);
  expect(readFileSync(join(home, 'calls'), 'utf8')).toBe('once\n');
});

test('a server that the command itself started is stopped again, so that it reads all changes', async () => {
  const stops = 'echo stop >>{directory}/stops; rm -f {directory}/run';
  const fake = fakePlatform({ commands: { stop: stops } });
  runningMember(fake, address);
  // The scripts of a package do this.
  const whileStopped = `echo ${process.pid} >{directory}/run`;
  const outcome = await fake.platform.perform({ ...restart, whileStopped }, actionContext(never));
  expect(outcome).toMatchObject({ kind: 'done' });
  expect(readFileSync(join(fake.home(address), 'stops'), 'utf8')).toBe('stop\nstop\n');
});

test('a setting changes one line, and a rollback restores the file', async () => {
  const fake = fakePlatform();
  const zooCfg = runningMember(fake, address);
  const path = join(fake.home(address), 'conf/zoo.cfg');
  const change: RestartAction = { ...restart, change: { kind: 'set', settings: { tickTime: '3000' } } };
  // The repetition finds the changed file.
  for (const [whileStopped, kind] of [
    ['exit 1', 'failed'],
    ['true', 'done'],
  ] as const) {
    const outcome = await fake.platform.perform({ ...change, whileStopped }, actionContext(never));
    expect(outcome).toMatchObject({ kind });
    expect(readFileSync(path, 'latin1')).toBe(zooCfg.replace('2000', '3000'));
  }
  const back: Action = { ...restart, stamp: 'run-1/2', change: { kind: 'restore', savedBy: 'run-1/1' } };
  expect(await fake.platform.perform(back, actionContext(never))).toMatchObject({ kind: 'done' });
  expect(readFileSync(path, 'latin1')).toBe(zooCfg);
});

test('after a reboot without its log disk, a server is stopped, and starts only when the disk is back', async () => {
  const fake = fakePlatform();
  runningMember(fake, address);
  const home = fake.home(address);
  put(join(home, 'log/version-2/log.1'), 'precious');
  const cluster = { ...fake.cluster, paths: { ...fake.cluster.paths, dataLogDirectory: '{directory}/log' } };
  // This stand-in takes the request to reboot, and does what the boot would do. The request names a boot id that this
  // machine does not have, so it would do nothing if it ran.
  let bootId = '1'.repeat(32);
  const local = localTransport();
  const run: Transport['run'] = async (host, script, options) => {
    if (!script.includes('former_boot=')) {
      const end = await local.run(host, script, options);
      return end.kind === 'exited'
        ? { ...end, stdout: end.stdout.replace(/^boot=.*/m, `boot=${bootId}`) }
        : end;
    }
    bootId = '2'.repeat(32);
    renameSync(join(home, 'log'), join(home, 'disk'));
    put(join(home, 'log/version-2/log.1'), 'of the server that the boot has started');
    put(join(home, 'run'), `${process.pid}\n`);
    return { kind: 'exited', status: 0, stdout: '', stderr: '' };
  };
  const platform = zookeeperPlatform(cluster, { ...local, run });
  const reboot: Action = { ...restart, kind: 'reboot', limitMs: 20_000 };
  const rollbacks: readonly Action[] = [
    { kind: 'start', address, replicas: 'keep' },
    { ...restart, stamp: 'run-1/2', change: { kind: 'restore', savedBy: 'run-1/1' } },
  ];
  for (const action of [reboot, ...rollbacks]) {
    expect(await platform.perform(action, actionContext(never))).toMatchObject({
      kind: 'failed',
      reason: expect.stringContaining(`${home}/log on`) as string,
    });
    expect(existsSync(join(home, 'run'))).toBe(false);
  }
  rmSync(join(home, 'log'), { recursive: true });
  renameSync(join(home, 'disk'), join(home, 'log'));
  expect(await platform.perform(reboot, actionContext(never))).toMatchObject({ kind: 'done' });
  expect(await observed(platform, address)).toMatchObject({ running: true, stamp: 'run-1/1' });
  expect(readdirSync(join(home, 'log/version-2'))).toEqual(['log.1']);
});
