// Defects that only the next start would meet, read by the real scripts. The server is a process that only waits.

import { spawn, type SpawnOptions } from 'node:child_process';
import { appendFileSync, chmodSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ServiceObservation } from '../../../../src/model/server-report.js';
import { fileMismatches } from '../../../../src/platforms/zookeeper/examine/file-checks.js';
import { readMember } from '../../../../src/platforms/zookeeper/examine/read-member.js';
import { startFindings } from '../../../../src/platforms/zookeeper/examine/start-checks.js';
import { observeHost } from '../../../../src/platforms/zookeeper/observe/observe-host.js';
import { localTransport } from '../../../../src/remote/local.js';
import { quote } from '../../../../src/remote/quote.js';
import { accessFindings } from '../../../../src/servers/examine/data-folders.js';
import { standInProgram } from '../../../support/stand-in-program.js';
import { fakePlatform, put, runningMember } from '../../../support/zookeeper/fake-host.js';

const address = '10.0.0.1';
const service = { address, port: 'open', mode: 'standalone' } as ServiceObservation;

function member(changes: Parameters<typeof fakePlatform>[0] = {}, options: SpawnOptions = {}) {
  const fake = fakePlatform(changes);
  const path = (name: string): string => join(fake.home(address), name);
  runningMember(fake, address);
  put(path('jdk/bin/java'), '', 0o755);
  const server = spawn('/bin/sh', ['-c', 'read line'], { argv0: path('jdk/bin/java'), ...options });
  onTestFinished(() => void server.kill());
  put(path('run'), `${server.pid}\n`);
  const read = async () => {
    const hosts = {
      cluster: fake.cluster,
      transport: localTransport(),
      signal: new AbortController().signal,
    };
    const host = await observeHost(hosts, address);
    const found = host.kind === 'unknown' ? host : await readMember(hosts, service, host, {});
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
  chmodSync(path('..'), 0o755);
  chmodSync(path('data/version-2'), 0o777);
  expect(accessFindings(await read())).toEqual([]);
  chmodSync(path('conf/zoo.cfg'), 0o600);
  expect(accessFindings(await read())).toMatchObject([
    { code: 'files-differ', seen: expect.stringContaining('zoo.cfg') as unknown },
  ]);
});
