// The operator's commands must find what a plain `ssh host sudo sh -c COMMAND` finds. A real sshd and sudo are the judge.

import { execFileSync, spawnSync } from 'node:child_process';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import { quote } from '../../../../src/remote/quote.js';
import { sshTransport } from '../../../../src/remote/ssh.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { comparable, loginProbe } from '../../../support/login-probe.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { fakeCluster, observed, runningMember } from '../../../support/zookeeper/fake-host.js';
import { sshdMissing, testSshd, type TestSshd } from '../../../support/zookeeper/ssh-server.js';

const address = '10.0.0.1';
const ensemble = [
  { id: 1, address },
  { id: 2, address: '10.0.0.2' },
];
const hasSudo = spawnSync('sudo', ['-n', 'true']).status === 0;

/** The scripts have variables of these names too. */
const ofOperator = { no_proxy: 'mirror.example', data: "it's\ntwo lines", text: '$HOME', command: 'own' };

const probe = (name: string): string => `(${loginProbe}) >{directory}/${name}.found`;

/** What each command finds in a restart and a fence, by its name. */
async function foundByCommands(transport: Transport): Promise<Readonly<Record<string, readonly string[]>>> {
  const fake = fakeCluster({
    commands: {
      start: `${probe('start')}; echo ${process.pid} >{directory}/run`,
      stop: `${probe('stop')}; rm -f {directory}/run`,
      running: `${probe('running')}; cat {directory}/run 2>/dev/null`,
      enabled: probe('enabled'),
      enable: probe('enable'),
    },
  });
  onTestFinished(fake.remove);
  onTestFinished(() => transport.close());
  runningMember(fake, address);
  const platform = zookeeperPlatform(fake.cluster, transport);
  const context = actionContext(new AbortController().signal);
  await observed(platform, address);
  const restart = { address, ensemble, stamp: 'run/1', isInUse: false, change: { kind: 'none' } } as const;
  for (const action of [
    { kind: 'restart', ...restart, whileStopped: probe('while-stopped') },
    { kind: 'start', address, replicas: 'keep' },
  ] as const)
    expect(await platform.perform(action, context)).toMatchObject({ kind: 'done' });
  return Object.fromEntries(
    ['start', 'stop', 'running', 'enabled', 'enable', 'while-stopped'].map((name) => [
      name,
      comparable(readFileSync(join(fake.home(address), `${name}.found`), 'utf8')),
    ]),
  );
}

function expectAllLike(found: Readonly<Record<string, readonly string[]>>, plain: string): void {
  expect(plain).toMatch(/^SigIgn:/m);
  for (const [name, lines] of Object.entries(found)) expect(lines, name).toEqual(comparable(plain));
}

function setVariables(variables: Readonly<Record<string, string | undefined>>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

describe.skipIf(sshdMissing !== null)('over SSH', () => {
  let sshd: TestSshd;
  beforeAll(async () => {
    const sent = `LANG LC_* ${Object.keys(ofOperator).join(' ')}`;
    sshd = await testSshd(['127.0.0.1'], [`AcceptEnv ${sent}`]);
    appendFileSync(sshd.configFile, `  SendEnv ${sent}\n`);
  });
  afterAll(() => sshd.end());

  test.for([
    ['passwordless', undefined],
    ['none', undefined],
    ['none', 'C.UTF-8'],
  ] as const)(
    'commands find what a plain login has: sudo %s, LC_ALL %s',
    async ([sudo, locale], { skip }) => {
      skip(sudo !== 'none' && !hasSudo, 'no sudo without a password');
      setVariables({ ...ofOperator, LANG: 'C.UTF-8', LC_ALL: locale });
      const command = `${sudo === 'none' ? '' : 'sudo '}sh -c ${quote(`(${loginProbe})`)}`;
      const plain = execFileSync('ssh', ['-F', sshd.configFile, '127.0.0.1', command], { encoding: 'utf8' });
      expectAllLike(await foundByCommands(sshTransport({ configFile: sshd.configFile, sudo })), plain);
    },
  );

  test("Succession's own scripts read the messages of programs in English", async () => {
    setVariables({ LC_ALL: 'C.UTF-8' });
    const transport = sshTransport({ configFile: sshd.configFile, sudo: 'none' });
    onTestFinished(() => transport.close());
    const options = { timeoutMs: 20_000, signal: new AbortController().signal };
    for (const onlyReads of [false, true])
      expect(await transport.run('127.0.0.1', 'printenv LC_ALL', { ...options, onlyReads })).toMatchObject({
        stdout: 'C\n',
      });
  });
});

test('on this machine, commands find what a plain shell has', async () => {
  setVariables(ofOperator);
  const plain = execFileSync('sh', ['-c', `(${loginProbe})`], { encoding: 'utf8' });
  expectAllLike(await foundByCommands(localTransport()), plain);
});
