// Defects that only the next start would meet, read by the real scripts. The server is a process that only waits.

import { spawn, type SpawnOptions } from 'node:child_process';
import { appendFileSync, chmodSync, cpSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ServiceObservation } from '../../../../src/model/server-report.js';
import { readPlainMember } from '../../../../src/platforms/zookeeper/examine/plain-member.js';
import { fileMismatches } from '../../../../src/servers/checks/settings/file-mismatches.js';
import { startFindings } from '../../../../src/platforms/zookeeper/examine/start-checks.js';
import { observeHost } from '../../../../src/servers/member/observe-host.js';
import { localTransport } from '../../../../src/remote/local.js';
import { quote } from '../../../../src/remote/quote.js';
import { accessFindings } from '../../../../src/servers/checks/data/data-folders.js';
import { compareProcess, pendingFindings } from '../../../../src/servers/checks/settings/compare-process.js';
import { whyNotServing } from '../../../../src/servers/checks/logs/why-not-serving.js';
import { settingFindings } from '../../../../src/servers/checks/settings/setting-checks.js';
import { standInProgram } from '../../../support/stand-in-program.js';
import { fakePlatform, put, runningMember } from '../../../support/zookeeper/fake-host.js';
import { optionFindings } from '../../../../src/platforms/zookeeper/examine/option-checks.js';
import { environmentFiles } from '../../../support/existing-ensembles/environment-files.js';

const address = '10.0.0.1';
const service = { address, port: 'open', mode: 'standalone' } as ServiceObservation;

function member(changes: Parameters<typeof fakePlatform>[0] = {}, options: SpawnOptions = {}) {
  const fake = fakePlatform(changes);
  const path = (name: string): string => join(fake.home(address), name);
  runningMember(fake, address);
  cpSync('/bin/sh', path('jdk/bin/java'), { dereference: true });
  chmodSync(path('..'), 0o755);
  const server = spawn(path('jdk/bin/java'), ['-c', 'read line'], options);
  onTestFinished(() => void server.kill());
  put(path('run'), `${server.pid}\n`);
  const read = async () => {
    const hosts = {
      cluster: fake.cluster,
      transport: localTransport(),
      signal: new AbortController().signal,
    };
    const host = await observeHost(hosts, address);
    const found = host.kind === 'unknown' ? host : await readPlainMember(hosts, service, host, {});
    return found.kind === 'unknown' ? expect.fail(found.reason) : found;
  };
  return { path, read };
}

test('a Java that is gone is a defect only while a file names it', async () => {
  const { path, read } = member({}, { argv0: '/no-such-jdk/bin/java' });
  expect(startFindings(await read())).toMatchObject([{ code: 'program-changed', effect: 'advice' }]);
  put(path('conf/java.env'), 'JAVA_HOME=/no-such-jdk\n');
  expect(startFindings(await read())).toMatchObject([{ code: 'program-missing' }]);
});

test('a Java that the PATH no longer has is a defect, until a file names JAVA_HOME', async () => {
  const { path, read } = member({}, { argv0: 'java', env: { PATH: '/no-such-folder' } });
  expect(startFindings(await read())).toMatchObject([{ code: 'program-missing' }]);
  put(path('conf/java.env'), `JAVA_HOME=${path('jdk')}\n`);
  expect(startFindings(await read())).toEqual([]);
});

test('the Java of the unit is gone', async () => {
  const { path, read } = member({
    commands: { start: 'systemctl start stand-in.service', stop: 'systemctl stop stand-in.service' },
  });
  put(path('next/java'), '', 0o755);
  standInProgram('pkcheck', 'exit 0');
  standInProgram(
    'systemctl',
    `echo LoadState=loaded; echo ${quote(`ExecStart={ path=${path('next/java')} ; }`)}`,
  );
  expect(startFindings(await read())).toEqual([]);
  rmSync(path('next/java'));
  expect(startFindings(await read())).toMatchObject([{ code: 'program-missing' }]);
});

/** The stand-in for `systemctl` prints what systemd 252 prints for a unit with a start script and this `EnvironmentFile=`. */
function unitWith(name: string, ignoresErrors = 'no') {
  const { read } = member({
    commands: { start: 'systemctl start stand-in.service', stop: 'systemctl stop stand-in.service' },
  });
  const script = standInProgram('start-server', '');
  const path = (file: string) => join(dirname(script), file);
  const facts = `LoadState=loaded\nExecStart={ path=${script} ; }\nEnvironmentFiles=${path(name)} (ignore_errors=${ignoresErrors})`;
  standInProgram('pkcheck', 'exit 0');
  standInProgram('systemctl', `echo ${quote(facts)}`);
  // The server seems to have started in 2001, so each file has changed since.
  standInProgram('date', 'echo 1000000000');
  return { read, path, script };
}

test.each(['options', 'opt*'])('the environment file %s of the unit is gone', async (name) => {
  const { path, read } = unitWith(name);
  expect(startFindings(await read())).toMatchObject([
    { code: 'program-missing', seen: expect.stringContaining(path(name)) as unknown },
  ]);
  put(path('options'), '');
  expect(startFindings(await read())).toEqual([]);
});

test('an optional environment file may be missing', async () => {
  expect(startFindings(await unitWith('options', 'yes').read())).toEqual([]);
});

test.each(environmentFiles)('the environment file has %j', async (text, code) => {
  const { path, read } = unitWith('options');
  put(path('options'), text);
  const found = await read();
  const [first] = [
    ...optionFindings([found]),
    ...pendingFindings(new Map([[address, compareProcess(found, [])]])),
  ];
  expect(first?.code ?? null).toBe(code);
});

test('an environment file that the start script includes has the rules of the shell', async () => {
  const { path, read, script } = unitWith('options');
  put(path('options'), 'export JVMFLAGS="$JVMFLAGS -Xmx200m" # raised\n');
  appendFileSync(script, `. ${path('options')}\n`);
  expect((await read()).next).toMatchObject({ changes: [{ asked: '-Xmx200m' }], javaFault: undefined });
});

test.each([
  ['exec java -Xmx200m org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg', ['-Xmx200m']],
  ['export JVMFLAGS=-Xmx200m\n"$HOME"/bin/zkServer.sh start', ['-Xmx200m']],
  ['zkServer.sh status && java -Xmx200m -jar backup.jar', []],
])('the start script calls a second script with %j', async (text, asked) => {
  const { path, read, script } = unitWith('options', 'yes');
  put(path('second'), `#!/bin/sh\n${text}\n`);
  appendFileSync(script, `case $1 in start) running || { ${path('second')} start; };; esac\n`);
  expect((await read()).next?.changes.map((change) => change.asked)).toEqual(asked);
});

test.each(['lib', 'jre/lib', 'conf'])('the security settings of its Java are in %s', async (folder) => {
  const { path, read } = member();
  put(path(`jdk/${folder}/security/java.security`), 'networkaddress.cache.ttl=-1\n');
  expect((await read()).cache.cacheSetting).toBe(-1);
});

const ignoredIn: typeof settingFindings = (members) =>
  settingFindings(members).filter(({ code }) => code === 'ignored-setting');

test('jute.maxbuffer in zoo.cfg is advice, until a Java option has the same value', async () => {
  const { path, read } = member();
  appendFileSync(path('conf/zoo.cfg'), '\njute.maxbuffer=9000000\nsnapCount=9');
  const found = await read();
  expect(ignoredIn([found])).toMatchObject([
    { code: 'ignored-setting', remedy: expect.stringContaining('-Djute.maxbuffer=9000000') as unknown },
  ]);
  expect(ignoredIn([{ ...found, next: { ...found.next, all: ['-Djute.maxbuffer=9000000'] } }])).toEqual([]);
});

test.each([
  ['-D4lw.commands.whitelist=mntr', 1],
  ['-Dzookeeper.jute.maxbuffer=9', 1],
  ['-Dzookeeper.4lw.commands.whitelist=mntr', 0],
  ['-Djava.net.preferIPv4Stack=true', 0],
])('the Java option %s has %i findings', async (option, count) => {
  const found = await member().read();
  const settings = new Map([...found.settings].filter(([key]) => !key.startsWith('4lw')));
  expect(ignoredIn([{ ...found, settings, next: { ...found.next, all: [option] } }])).toHaveLength(count);
});

test('the id of another member in myid is the cause, whatever the log says', async () => {
  const { path, read } = member();
  const causeOf = async () => {
    const found = await read();
    const error = ['java.net.BindException: Cannot assign requested address'];
    return whyNotServing({ ...found, service: { ...service, mode: null }, host: { ...found.host, error } })
      ?.seen;
  };
  expect(await causeOf()).not.toContain('myid');
  put(path('data/myid'), '2\n');
  expect(await causeOf()).toContain('myid has 2, but its line is server.1');
});

test('a number has a comment', async () => {
  const { path, read } = member();
  appendFileSync(path('conf/zoo.cfg'), '\nmaxClientCnxns=100');
  expect(fileMismatches([await read()])).toEqual([]);
  appendFileSync(path('conf/zoo.cfg'), ' # more');
  expect(fileMismatches([await read()])).toMatchObject([
    { code: 'files-differ', seen: expect.stringContaining('maxClientCnxns') as unknown },
  ]);
});

test.skipIf(process.getuid?.() !== 0)('only root can read zoo.cfg', async () => {
  const { path, read } = member({}, { uid: 1, gid: 1 });
  chmodSync(path('data/version-2'), 0o777);
  expect(accessFindings(await read())).toEqual([]);
  chmodSync(path('conf/zoo.cfg'), 0o600);
  expect(accessFindings(await read())).toMatchObject([
    { code: 'files-differ', seen: expect.stringContaining('zoo.cfg') as unknown },
  ]);
});
