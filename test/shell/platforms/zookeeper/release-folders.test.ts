// Apache's layout, in a real shell: a folder for each release with its `conf`, and a link to one of them.

import { existsSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { UpgradeAction } from '../../../../src/engine/contract/action.js';
import { readinessOf } from '../../../../src/engine/contract/host-problem.js';
import { releaseProblems } from '../../../../src/platforms/zookeeper/examine/release-folder.js';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import { observeHost } from '../../../../src/servers/member/observe-host.js';
import { planFrom, upgradeRequest } from '../../../support/run-model/plan-request.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { fakePlatform, put, runningMember } from '../../../support/zookeeper/fake-host.js';

const signal = new AbortController().signal;
const [address, other, observer] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const link = 'ln -sfn {directory}/zk-{version} {directory}/zk';

/** Two members and an observer of 3.4.14, which have 3.5.10 and 3.6.4 too. */
function layout(paths: { readonly configuration?: string; readonly dataDirectory?: string } = {}) {
  const fake = fakePlatform();
  const cluster = {
    ...fake.cluster,
    paths: { ...fake.cluster.paths, configuration: '{directory}/zk/conf/zoo.cfg', ...paths },
  };
  const at = (path: string, host: string = address): string => join(fake.home(host), path);
  for (const host of [address, other, observer]) {
    runningMember(fake, host);
    for (const version of ['3.4.14', '3.5.10', '3.6.4'])
      put(at(`zk-${version}/lib/zookeeper-${version}.jar`, host), 'jar');
    renameSync(at('conf', host), at('zk-3.4.14/conf', host));
    symlinkSync('zk-3.4.14', at('zk', host));
  }
  const read = (path: string): string => readFileSync(at(path), 'latin1');
  const problems = async (whileStopped: string = link) => {
    const hosts = { cluster, transport: localTransport(), signal };
    const { stages } = planFrom({
      ...upgradeRequest('3.4.14', '3.6.4'),
      change: { kind: 'restart', members: [], upgradeTo: ['3.6.4'], work: { whileStopped } },
      current: cluster.ensemble,
      observers: [{ id: 3, address: observer }],
      leader: address,
    });
    const servers = await Promise.all([address, other, observer].map((host) => observeHost(hosts, host)));
    return readinessOf(
      await releaseProblems(
        hosts,
        { stages },
        servers.filter((one) => one.kind === 'observed'),
      ),
    );
  };
  const upgrade = async (stage: number, from: string, to: string, further: Partial<UpgradeAction> = {}) => {
    const action: UpgradeAction = {
      kind: 'upgrade',
      address,
      ensemble: cluster.ensemble,
      stamp: `run/${stage}`,
      isInUse: false,
      change: { kind: 'set', settings: { 'snapshot.trust.empty': 'true', mystery: `${stage}` } },
      whileStopped: link,
      versions: { from, to },
      isRepeated: false,
      ...further,
    };
    return zookeeperPlatform(cluster, localTransport()).perform(action, actionContext(signal));
  };
  return { at, read, problems, upgrade, zooCfg: read('zk/conf/zoo.cfg') };
}

test('each missing release is named on each host, also on an observer', async () => {
  const { at, problems } = layout();
  expect(await problems()).toEqual({ kind: 'ready', faults: [], hints: [] });
  rmSync(at('zk-3.5.10'), { recursive: true });
  rmSync(at('zk-3.6.4/lib'), { recursive: true });
  renameSync(
    at('zk-3.6.4/lib/zookeeper-3.6.4.jar', observer),
    at('zk-3.6.4/lib/zookeeper-3.6.3.jar', observer),
  );
  expect((await problems()).faults.map(({ host, seen }) => [host, seen])).toEqual([
    [address, `${at('zk-3.5.10')} does not exist; ${at('zk-3.6.4')} has no zookeeper-3.6.4.jar`],
    [observer, `${at('zk-3.6.4', observer)} has no zookeeper-3.6.4.jar`],
  ]);
});

test('a command that can install the release is not refused, and the plan says what it could not check', async () => {
  const { at, problems } = layout();
  rmSync(at('zk-3.6.4'), { recursive: true });
  expect(await problems(`fetch {version} && ${link}`)).toMatchObject({
    kind: 'ready',
    hints: [{ host: address }],
  });
  expect(await problems('install {version}')).toMatchObject({
    kind: 'ready',
    hints: [{ opening: 'The releases' }],
  });
  expect((await problems(`tar xf {directory}/{version}.tgz && ${link}`)).faults).toHaveLength(3);
});

test('a prepared zoo.cfg needs the server list, and its other differences are named', async () => {
  const { at, problems, zooCfg } = layout();
  put(at('zk-3.5.10/conf/zoo.cfg'), zooCfg.replace('2000', '3000'));
  put(at('zk-3.6.4/conf/zoo.cfg'), 'tickTime=2000');
  const { faults, hints } = await problems();
  expect(faults.map(({ seen }) => seen)).toEqual([
    expect.stringMatching(/3\.6\.4.* in server\.1 and server\.2$/),
  ]);
  expect(hints.map(({ seen }) => seen)).toEqual([expect.stringMatching(/3\.5\.10.* in tickTime$/)]);
});

test('a prepared zoo.cfg with another address of a member is refused, but not another spelling', async () => {
  const { at, problems, zooCfg } = layout();
  put(at('zk-3.5.10/conf/zoo.cfg'), zooCfg.replace('.2:2:3', '.2:2:3:participant'));
  put(at('zk-3.6.4/conf/zoo.cfg'), zooCfg.replace('127.0.0.2', '127.0.0.9'));
  const { faults, hints } = await problems();
  expect(faults.map(({ seen }) => seen)).toEqual([expect.stringMatching(/3\.6\.4.* in server\.2$/)]);
  expect(hints.map(({ seen }) => seen)).toEqual([expect.stringMatching(/3\.5\.10.* in server\.2$/)]);
});

test('data in the folder of the release are found, and the printed links help', async () => {
  const { at, problems } = layout({ dataDirectory: '{directory}/zk/data' });
  for (const host of [address, other, observer]) renameSync(at('data', host), at('zk/data', host));
  expect((await problems()).faults[0]?.remedy).toBe(
    `make ${at('zk-3.5.10/data')} and ${at('zk-3.6.4/data')} links to ${at('zk-3.4.14/data')}`,
  );
  for (const version of ['3.5.10', '3.6.4']) symlinkSync(at('zk-3.4.14/data'), at(`zk-${version}/data`));
  expect((await problems()).faults.map(({ host }) => host)).toEqual([other, observer]);
});

test('a zoo.cfg whose path has the present version is refused', async () => {
  const { problems } = layout({ configuration: '{directory}/zk-3.4.14/conf/zoo.cfg' });
  expect((await problems()).faults).toHaveLength(3);
});

test('a release without a zoo.cfg gets the files of the former one, also if the command fails after the switch', async () => {
  const { at, read, upgrade } = layout();
  put(at('zk/conf/java.env'), 'ours');
  put(at('zk/conf/log4j.properties'), 'ours');
  put(at('zk-3.5.10/conf/log4j.properties'), 'shipped');
  const failing = { whileStopped: `${link} && false` };
  expect(await upgrade(1, '3.4.14', '3.5.10', failing)).toHaveProperty(
    'reason',
    expect.stringContaining('the command of --while-stopped failed'),
  );
  expect(await upgrade(1, '3.4.14', '3.5.10')).toMatchObject({ kind: 'done' });
  expect(read('zk-3.5.10/conf/log4j.properties.orig')).toBe('shipped');
  expect(await upgrade(2, '3.5.10', '3.6.4')).toMatchObject({ kind: 'done' });
  expect(['java.env', 'log4j.properties'].map((name) => read(`zk-3.6.4/conf/${name}`))).toEqual([
    'ours',
    'ours',
  ]);
  expect(read('zk-3.6.4/conf/zoo.cfg')).toMatch(/mystery = 2[^]*admin\.enableServer=false/);
  expect(existsSync(at('data/succession.lines'))).toBe(false);
  expect(existsSync(at('zk-3.6.4/conf/log4j.properties.orig'))).toBe(false);
});

test('a file of the release is kept also if its name with .orig is taken', async () => {
  const { at, read, upgrade } = layout();
  put(at('zk/conf/java.env'), 'ours');
  put(at('zk-3.5.10/conf/java.env'), 'edited');
  put(at('zk-3.5.10/conf/java.env.orig'), 'shipped');
  put(at('zk-3.5.10/conf/zoo.cfg.undone'), 'earlier');
  expect(await upgrade(1, '3.4.14', '3.5.10')).toMatchObject({ kind: 'done' });
  await upgrade(2, '3.5.10', '3.4.14', { change: { kind: 'restore', savedBy: 'run/1' } });
  const names = ['java.env', 'java.env.orig', 'java.env.2.orig', 'zoo.cfg.undone'];
  expect(names.map((name) => read(`zk-3.5.10/conf/${name}`))).toEqual([
    'ours',
    'shipped',
    'edited',
    'earlier',
  ]);
  expect(read('zk-3.5.10/conf/zoo.cfg.2.undone')).toContain('mystery');
});

test('a prepared zoo.cfg gets the lines of this stage and of earlier ones, and keeps its own', async () => {
  const { at, read, upgrade, zooCfg } = layout();
  put(at('zk-3.5.10/conf/zoo.cfg'), zooCfg);
  put(at('zk-3.6.4/conf/zoo.cfg'), `${zooCfg}\n4lw.commands.whitelist=*\nown=1\n`);
  expect(await upgrade(1, '3.4.14', '3.5.10')).toMatchObject({ kind: 'done' });
  expect(read('zk-3.5.10/conf/zoo.cfg')).toMatch(/^4lw\.commands\.whitelist=conf,/m);
  expect(await upgrade(2, '3.5.10', '3.6.4')).toMatchObject({ kind: 'done' });
  expect(read('zk-3.6.4/conf/zoo.cfg')).toBe(
    `${zooCfg.replace('= 1', '= 2')}\n4lw.commands.whitelist=*\nown=1\nadmin.enableServer=false\nsnapshot.trust.empty=true\n`,
  );
});

test('the lines return if the command replaces zoo.cfg in its place, also after a failed attempt', async () => {
  const { at, read, upgrade, zooCfg } = layout();
  put(at('template'), zooCfg);
  const whileStopped = 'cp {directory}/template {directory}/zk/conf/zoo.cfg # {version}';
  await upgrade(1, '3.4.14', '3.5.10', { whileStopped: `false # {version}` });
  put(at('zk/conf/zoo.cfg'), zooCfg);
  expect(await upgrade(1, '3.4.14', '3.5.10', { whileStopped })).toMatchObject({ kind: 'done' });
  expect(read('zk/conf/zoo.cfg')).toContain('\nadmin.enableServer=false\n');
});

test('a rollback restores the zoo.cfg of the former release', async () => {
  const { read, upgrade, zooCfg } = layout();
  await upgrade(1, '3.4.14', '3.5.10');
  const change = { kind: 'restore', savedBy: 'run/1' } as const;
  expect(await upgrade(2, '3.5.10', '3.4.14', { change })).toMatchObject({ kind: 'done' });
  expect(read('zk-3.4.14/conf/zoo.cfg')).toBe(zooCfg);
});

test.each(['copied', 'prepared'])('an upgrade after a rollback, where the zoo.cfg was %s', async (kind) => {
  const { at, read, upgrade, zooCfg } = layout();
  if (kind === 'prepared') put(at('zk-3.5.10/conf/zoo.cfg'), zooCfg);
  await upgrade(1, '3.4.14', '3.5.10');
  await upgrade(2, '3.5.10', '3.4.14', { change: { kind: 'restore', savedBy: 'run/1' } });
  put(at('zk/conf/zoo.cfg'), `${zooCfg}\nlater=1\n`);
  expect(await upgrade(3, '3.4.14', '3.5.10')).toMatchObject({ kind: 'done' });
  expect(read('zk-3.5.10/conf/zoo.cfg').includes('later=1')).toBe(kind === 'copied');
});

test('a link to nothing creates no folder', async () => {
  const { at, upgrade } = layout();
  expect(await upgrade(1, '3.4.14', '3.5.9')).toMatchObject({ kind: 'failed' });
  expect(existsSync(at('zk-3.5.9'))).toBe(false);
});
