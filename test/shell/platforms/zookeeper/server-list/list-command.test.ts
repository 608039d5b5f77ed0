// The operator's own tool writes the server list. Here it is a shell command; test/servers/zookeeper-runs has
// Ansible.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { actionContext } from '../../../../support/zookeeper/action-context.js';
import { fakeCluster, observed, put, runningMember } from '../../../../support/zookeeper/fake-host.js';
import type { Action } from '../../../../../src/engine/contract/action.js';
import type { Outcome, Platform } from '../../../../../src/engine/contract/platform.js';
import { localTransport } from '../../../../../src/remote/local.js';
import { zookeeperPlatform } from '../../../../../src/platforms/zookeeper/platform.js';

const target = [
  { id: 1, address: '10.0.0.1' },
  { id: 2, address: '10.0.0.3' },
];

/** Updates the member 10.0.0.1, whose list has 10.0.0.2. `FILE` in the command is its `zoo.cfg`. */
async function updateWith(
  command: string,
  newAddress = '127.0.0.3',
): Promise<{
  readonly outcome: Outcome;
  readonly platform: Platform;
  readonly written: () => string;
  readonly calls: () => readonly string[];
}> {
  const fake = fakeCluster({});
  onTestFinished(fake.remove);
  runningMember(fake, '10.0.0.1');
  const [file, log] = ['conf/zoo.cfg', 'calls'].map((name) => join(fake.home('10.0.0.1'), name));
  put(log ?? '', '');
  const environment = `FILE="${file}" LOG="${log}"; cat >>"$LOG"; `;
  const named = fake.cluster.hosts.map((host) =>
    host.address === '10.0.0.3' ? { ...host, standIn: newAddress } : host,
  );
  const cluster = { ...fake.cluster, hosts: named, serverListCommand: environment + command };
  const platform = zookeeperPlatform(cluster, localTransport());
  const action = {
    kind: 'switch-list',
    address: '10.0.0.1',
    ensemble: target,
    observers: 'unchanged',
    isInUse: false,
    replicas: 'keep',
  } as const;
  const { signal } = new AbortController();
  const update = (): Promise<Outcome> => platform.perform(action, actionContext(signal));
  const outcome = await update();
  if (outcome.kind === 'done') await update();
  return {
    outcome,
    platform,
    written: () => readFileSync(file ?? '', 'utf8'),
    calls: () =>
      readFileSync(log ?? '', 'utf8')
        .trimEnd()
        .split('\n'),
  };
}

test('the command gets the list as JSON and variables, and writes the file once', async () => {
  const { outcome, written, calls } = await updateWith(
    'printf "%s\\n" "# $SUCCESSION_HOST $SUCCESSION_SERVER_ID $SUCCESSION_SERVERS" $SUCCESSION_ZOO_SERVERS >"$FILE"',
  );
  expect(outcome).toMatchObject({ kind: 'done' });
  expect(written()).toBe(
    '# 10.0.0.1 1 [{"id":1,"host":"127.0.0.1"},{"id":2,"host":"127.0.0.3"}]\n' +
      'server.1=127.0.0.1:2:3\nserver.2=127.0.0.3:2:3\n',
  );
  expect(calls()).toHaveLength(1);
  expect(JSON.parse(calls()[0] ?? '')).toMatchObject({
    schema: 'succession.server-list/1',
    host: '10.0.0.1',
    serverId: 1,
    servers: [
      { id: 1, host: '127.0.0.1', role: 'participant', value: '127.0.0.1:2:3' },
      { id: 2, host: '127.0.0.3', role: 'participant', value: '127.0.0.3:2:3' },
    ],
  });
});

test('an IPv6 address has the brackets that a server line needs', async () => {
  const { outcome, written } = await updateWith(
    'printf "%s\\n" "# $SUCCESSION_SERVERS" $SUCCESSION_ZOO_SERVERS >"$FILE"',
    'fd00::3',
  );
  expect(outcome).toMatchObject({ kind: 'done' });
  expect(written()).toContain('{"id":2,"host":"[fd00::3]"}]\n');
  expect(written()).toContain('server.2=[fd00::3]:2:3\n');
});

test.each([
  [
    'writes nothing',
    'true',
    /^after serverListCommand, 10\.0\.0\.1 has the server list 1:10\.0\.0\.1,2:10\.0\.0\.2/,
  ],
  ['fails', 'echo no inventory >&2; exit 3', /status 3/],
  [
    'writes other ports',
    'printf "%s\\n" $SUCCESSION_ZOO_SERVERS | sed s/:3$/:4/ >"$FILE"',
    /server\.1 with the ports 2:4, not 2:3$/,
  ],
])('a command that %s stops the step before the restart', async (_, command, reason) => {
  const { outcome, platform } = await updateWith(command);
  expect(outcome).toMatchObject({ kind: 'failed', reason: expect.stringMatching(reason) as string });
  expect(await observed(platform, '10.0.0.1')).toMatchObject({ running: true, isBehind: true });
});

test('the process that still runs with the former list is known after a failure', async () => {
  const { outcome, platform } = await updateWith('printf "%s\\n" $SUCCESSION_ZOO_SERVERS >"$FILE"; exit 1');
  expect(outcome.kind).toBe('failed');
  expect(await observed(platform, '10.0.0.1')).toMatchObject({ ensemble: target, isBehind: true });
});

const newMember = '10.0.0.3';
const disk = { address: newMember, stamp: 'run-1/1', leftovers: 'refuse' } as const;

/**
 * Takes steps on the new member 10.0.0.3, which replaces 10.0.0.2. `CONF` in the command is the folder of its
 * `zoo.cfg`.
 */
function newHost(
  command: string,
  furtherLine = '',
): {
  readonly platform: Platform;
  readonly seed: () => Promise<Outcome>;
  readonly install: () => Promise<Outcome>;
  readonly path: (name: string) => string;
  readonly zooCfg: () => string;
} {
  const fake = fakeCluster({});
  onTestFinished(fake.remove);
  for (const { address } of fake.cluster.ensemble)
    put(join(fake.home(address), 'conf/zoo.cfg'), `${runningMember(fake, address)}\n${furtherLine}`);
  const path = (name: string): string => join(fake.home(newMember), name);
  const environment = `cd "${path('')}"; mkdir -p conf data; echo "$SUCCESSION_SERVER_ID" >>calls; `;
  const platform = zookeeperPlatform(
    { ...fake.cluster, serverListCommand: environment + command },
    localTransport(),
  );
  const context = actionContext(new AbortController().signal);
  const seed: Action = { kind: 'seed', id: 200, ensemble: fake.cluster.ensemble, target, ...disk };
  const install: Action = { kind: 'install', observers: 'unchanged', ensemble: target, ...disk };
  return {
    platform,
    seed: () => platform.perform(seed, context),
    install: () => platform.perform(install, context),
    path,
    zooCfg: () => readFileSync(path('conf/zoo.cfg'), 'utf8'),
  };
}

/** Like a role that configures the whole server. */
const writesFiles = `{
  printf '%s\\n' template=1 tickTime=2000 clientPortAddress=127.0.0.3 "dataDir=$PWD/data" $SUCCESSION_ZOO_SERVERS
} >conf/zoo.cfg; echo "$SUCCESSION_SERVER_ID" >data/myid`;

test('a seed tries the file that the command writes for the new member', async () => {
  const host = newHost(writesFiles);
  expect(await host.seed()).toMatchObject({ kind: 'done' });
  expect(await observed(host.platform, newMember)).toMatchObject({ running: true, serverId: 200 });
  expect(host.zooCfg()).toMatch(/^template=1$/m);
  expect(host.zooCfg()).toMatch(/^server\.200=127\.0\.0\.3:2:3:observer$/m);
  expect(readFileSync(host.path('calls'), 'utf8')).toBe('2\n');
});

test('a command that fails for the new host stops the run at the seed', async () => {
  const host = newHost('echo no such host >&2; exit 1');
  expect(await host.seed()).toMatchObject({ kind: 'failed', evidence: ['no such host'] });
  expect(existsSync(host.path('run'))).toBe(false);
});

test('a seed that receives no data starts again with what the command writes now', async () => {
  const host = newHost(`${writesFiles}; [ ! -e corrected ] || echo template=2 >>conf/zoo.cfg`);
  await host.seed();
  put(host.path('corrected'), '');
  expect(await host.seed()).toMatchObject({ kind: 'done' });
  expect(await observed(host.platform, newMember)).toMatchObject({ running: true, serverId: 200 });
  expect(host.zooCfg()).toMatch(/^template=2$/m);
});

test('the command does not run for a host with another server', async () => {
  const host = newHost(writesFiles);
  put(host.path('run'), `${process.pid}\n`);
  expect(await host.seed()).toMatchObject({ kind: 'failed' });
  expect(existsSync(host.path('calls'))).toBe(false);
});

test('a seed restarts as a voter, also if the command writes myid', async () => {
  const host = newHost(writesFiles);
  await host.seed();
  expect(await host.install()).toMatchObject({
    kind: 'done',
    evidence: expect.arrayContaining(['stopped']) as string[],
  });
  expect(await observed(host.platform, newMember)).toMatchObject({ serverId: 2, ensemble: target });
});

test('the own line of a new member can have a wildcard', async () => {
  const host = newHost(
    'printf "%s\\n" $SUCCESSION_ZOO_SERVERS | sed "s/=127.0.0.3:/=0.0.0.0:/" >conf/zoo.cfg',
  );
  expect(await host.seed()).toMatchObject({ kind: 'done' });
  expect(await host.install()).toMatchObject({ kind: 'done' });
  expect(await observed(host.platform, newMember)).toMatchObject({ serverId: 2, ensemble: target });
});

test('the variables name the role of an observer', async () => {
  const host = newHost(
    'echo "$SUCCESSION_SERVERS $SUCCESSION_ZOO_SERVERS"; exit 1',
    'server.4=127.0.0.4:2:3:observer',
  );
  expect(await host.seed()).toMatchObject({
    evidence: [
      '[{"id":1,"host":"127.0.0.1"},{"id":2,"host":"127.0.0.3"},{"id":4,"host":"127.0.0.4","role":"observer"}] ' +
        'server.1=127.0.0.1:2:3 server.2=127.0.0.3:2:3 server.4=127.0.0.4:2:3:observer',
    ],
  });
});
