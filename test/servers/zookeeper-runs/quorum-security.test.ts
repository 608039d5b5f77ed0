// Turns TLS and SASL between real servers on and off. Each test begins where the one before it has ended.
// @module-tag long

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { securityKeysOn } from '../../../src/model/settings/quorum-security.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { transportFor } from '../../../src/servers/host/connections/transport-for.js';
import { observeHost } from '../../../src/servers/member/observe-host.js';
import { dialAddress } from '../../../src/servers/host/cluster-spec.js';
import { settingsIn } from '../../../src/servers/member/zoo-cfg/properties.js';
import { sweep } from '../../support/all-cases.js';
import { beginKilled, type CommandEnd, run } from '../../support/commands/command.js';
import { certificatesIn } from '../../support/network/certificates.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { zooCfgOf } from '../../support/zookeeper/observer.js';
import { never } from '../../support/zookeeper/temporary-lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const [, , last = ''] = members;
const folder = mkdtempSync(join(tmpdir(), 'succession-quorum-'));
const made = certificatesIn(folder);
const timeout = 480_000;
let place: TestLab;

/** Each server of the lab runs in its own folder, so a relative path names its own file. */
const own = (member: string, name: string): string =>
  join(dirname(dirname(zooCfgOf(place.lab, member))), name);
const sets = (...lines: readonly string[]): readonly string[] => lines.flatMap((line) => ['--set', line]);
const apply = (...lines: readonly string[]): readonly string[] => [
  ...'apply --restart --yes --no-backup -o json --cluster'.split(' '),
  place.lab.clusterFile,
  ...sets(...lines),
];
const tlsOn = [
  'sslQuorum=true',
  'ssl.quorum.keyStore.location=own.pem',
  `ssl.quorum.trustStore.location=${join(folder, 'ca.pem')}`,
];

function jaas(password: string, server = 'QuorumServer'): string {
  const module = 'org.apache.zookeeper.server.auth.DigestLoginModule required';
  return `${server} { ${module} user_peer="right-secret"; };\nQuorumLearner { ${module} username="peer" password="${password}"; };\n`;
}

/** A key with its certificate. On one machine, each server connects from 127.0.0.1. */
function identity(
  member: string,
  names = `IP:${dialAddress(place.lab.cluster, member)},IP:127.0.0.1`,
): string {
  made.certificate('next', names);
  return made.text('next.key') + made.text('next.pem');
}

beforeAll(async () => {
  const java = execFileSync('sh', ['-c', 'command -v java'], { encoding: 'utf8' }).trim();
  mkdirSync(join(folder, 'bin'));
  const start = `[ ! -e ctl ] || set -- -Djava.security.auth.login.config="$PWD/jaas.conf" "$@"`;
  const touch = '[ ! -e ctl ] || touch jaas.conf';
  writeFileSync(join(folder, 'bin/java'), `#!/bin/sh\n${touch}\n${start}\nexec ${java} "$@"\n`, {
    mode: 0o755,
  });
  process.env['JAVA_HOME'] = folder;
  place = await testLab(members, [], process.env['SUCCESSION_TEST_ZOOKEEPER'] ?? null, 1000);
  made.authority('ca');
  made.authority('stranger');
  for (const member of members) {
    writeFileSync(own(member, 'own.pem'), identity(member));
    writeFileSync(own(member, 'jaas.conf'), jaas('right-secret'));
  }
});

afterAll(async () => {
  await place?.end();
  rmSync(folder, { recursive: true });
});

function processes(): Promise<readonly unknown[]> {
  const { cluster } = place.lab;
  const hosts = { cluster, transport: transportFor(cluster), signal: never };
  return Promise.all(
    members.map(async (member) => {
      const host = await observeHost(hosts, member);
      return host.kind === 'observed' ? [host.process, host.files?.zooCfg.text] : expect.fail(host.reason);
    }),
  );
}

/** The command must be refused with these words, while `file` of the last member has `text`. Nothing may change. */
async function expectRefusal(
  args: readonly string[],
  words: string,
  file?: readonly [name: string, text: string],
): Promise<void> {
  const path = own(last, file?.[0] ?? 'own.pem');
  const [before, former] = [await processes(), readFileSync(path, 'utf8')];
  writeFileSync(path, file?.[1] ?? former);
  const end = await run(place.home, ...args);
  writeFileSync(path, former);
  expect(end.out + end.err).toContain(words);
  expect(end.out + end.err).not.toMatch(/-secret|PRIVATE KEY-/);
  expect(end.status, end.err).toBe(5);
  expect(await processes()).toEqual(before);
}

function expectKeysOn(...keys: readonly string[]): void {
  for (const member of members)
    expect(securityKeysOn(settingsIn(readFileSync(zooCfgOf(place.lab, member), 'latin1')))).toEqual(keys);
}

function expectFinished(end: CommandEnd, stages: number): void {
  expect(end.status, end.err).toBe(0);
  const report = reportSchema.parse(JSON.parse(end.out));
  expect(report.stages).toHaveLength(stages);
  expect(report.verifiedWrites?.lost).toBe(0);
  expect(report.verifiedWrites?.acknowledged).toBeGreaterThan(20);
}

const logOf = (member: string): string => readFileSync(own(member, 'logs/zookeeper.log'), 'utf8');

test('a wrong certificate stops no member', { timeout }, async () => {
  await expectRefusal(apply('sslQuorum=true'), 'needs a key store');
  const cases = [
    ['would not trust its certificate', made.text('stranger.key') + made.text('stranger.pem')],
    ['does not belong to the certificate', made.text('stranger.key') + made.text('next.pem')],
    ['has no block BEGIN PRIVATE KEY', made.text('next.pem')],
    ['connects to it, it is known as', identity(last, 'DNS:elsewhere')],
    ['it is known as 127.0.0.1', identity(last, `IP:${dialAddress(place.lab.cluster, last)}`)],
  ] as const;
  for (const [words, text] of cases) await expectRefusal(apply(...tlsOn), words, ['own.pem', text]);
});

test('a wrong JAAS file stops no member', { timeout }, async () => {
  const cases = [
    ['would refuse its login', jaas('wrong-secret')],
    ['has no section QuorumServer', jaas('right-secret', 'Server')],
    ['syntax error', jaas('a" "right-secret')],
  ] as const;
  for (const [words, text] of cases)
    await expectRefusal(apply('quorum.auth.serverRequireSasl=true'), words, ['jaas.conf', text]);
});

test(
  'a plan file with TLS in one round, as earlier releases wrote it, stops no member',
  { timeout },
  async () => {
    const args = await place.plan('--restart', ...sets('portUnification=true', ...tlsOn.slice(1)));
    const file = args[1] ?? '';
    writeFileSync(file, readFileSync(file, 'utf8').replace('"portUnification"', '"sslQuorum"'));
    await expectRefusal(args, 'could not talk to');
  },
);

test('a minSessionTimeout above the maximum stops no member', { timeout }, () =>
  expectRefusal(apply('minSessionTimeout=90000'), 'would be above maxSessionTimeout'),
);

test('one command turns on SASL, and one turns it off', { timeout }, async () => {
  expectFinished(await run(place.home, ...apply('quorum.auth.serverRequireSasl=true')), 3);
  expectKeysOn('quorum.auth.enableSasl', 'quorum.auth.learnerRequireSasl', 'quorum.auth.serverRequireSasl');
  for (const member of members)
    expect(logOf(member)).toContain('Successfully completed the authentication using SASL');
  expectFinished(await run(place.home, ...apply('quorum.auth.enableSasl=false')), 3);
  expectKeysOn();
});

test('one command turns on TLS', { timeout }, async () => {
  expectFinished(await run(place.home, ...apply(...tlsOn)), 3);
  expectKeysOn('sslQuorum');
  for (const member of members) expect(logOf(member)).toContain('Creating TLS-only quorum server socket');
});

test(
  'one command turns off TLS, and resumes after kill -9 in its second stage',
  { ...sweep, timeout },
  async () => {
    const killed = await beginKilled(place.home, { begins: 'stage-done' }, apply('sslQuorum=false')).end;
    expect(killed.signal, killed.err).toBe('SIGKILL');
    expect((await beginKilled(place.home, { begins: 'step-acted' }, ['resume']).end).signal).toBe('SIGKILL');
    expectFinished(await run(place.home, 'resume', '-o', 'json'), 3);
    expectKeysOn();
  },
);

test(
  'a rollback returns to the stage before, and the opposite command needs only one stage',
  { ...sweep, timeout },
  async () => {
    await beginKilled(place.home, { begins: 'stage-done' }, apply('sslQuorum=true')).end;
    await beginKilled(place.home, { begins: 'step-acted' }, ['resume']).end;
    expectFinished(await run(place.home, 'rollback', '-o', 'json'), 3);
    expectKeysOn('portUnification');
    expectFinished(await run(place.home, ...apply('sslQuorum=false')), 1);
    expectKeysOn();
  },
);

test(
  'a run reports the value that the servers have, and stops if something has overwritten it',
  { ...sweep, timeout },
  async () => {
    const end = await run(place.home, ...apply('maxClientCnxns=70'));
    expectFinished(end, 1);
    expect(end.out).toContain('the server reports maxClientCnxns=70');
    const overwrite = ['--while-stopped', 'echo maxClientCnxns=5 >>{directory}/conf/zoo.cfg'];
    const stopped = await run(place.home, ...apply('maxClientCnxns=80'), ...overwrite);
    expect(stopped.status, stopped.err).toBe(4);
    expect(stopped.out).toContain('reports maxClientCnxns=5');
    expectFinished(await run(place.home, 'rollback', '-o', 'json'), 2);
  },
);
