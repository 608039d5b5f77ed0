// Each transport measures its answers, and follows the limits that result.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readCluster } from '../../../src/operations/cluster/cluster-file.js';
import { execTransport } from '../../../src/platforms/kubernetes/api/exec-transport.js';
import { runKubectl } from '../../../src/platforms/kubernetes/api/kubectl.js';
import { renderSetFile } from '../../../src/platforms/kubernetes/cluster-file.js';
import { loadClusterFile } from '../../../src/platforms/read-cluster.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { withConnections } from '../../../src/servers/host/connections/connections.js';
import { transportFor } from '../../../src/servers/host/connections/transport-for.js';
import { allowCommands, commandLimitMs } from '../../../src/time/pace.js';
import { storedSet } from '../../support/kubernetes-objects.js';
import { standInProgram } from '../../support/stand-in-program.js';
import { fakePlatform } from '../../support/zookeeper/fake-host.js';
import { sshdMissing, testSshd } from '../../support/zookeeper/ssh-server.js';

const { signal } = new AbortController();
const exited = { kind: 'exited', status: 0 };
const exec = execTransport(storedSet().kubernetes, 'zookeeper');

async function overSsh(...settings: string[]) {
  const sshd = await testSshd(['127.0.0.1'], settings);
  onTestFinished(sshd.end);
  return transportFor({ transport: 'ssh', ssh: { configFile: sshd.configFile, sudo: 'none' } });
}

test.skipIf(sshdMissing !== null)('a command that starts late over SSH gets more time', () =>
  withConnections(async () => {
    const ssh = await overSsh('ForceCommand sleep 3; eval "$SSH_ORIGINAL_COMMAND"');
    expect(await ssh.run('127.0.0.1', 'sleep 3', { timeoutMs: 5900, signal })).toMatchObject(exited);
  }),
);

test.skipIf(sshdMissing !== null)('commandTimeout covers the login, a command and the open shell', () =>
  withConnections(async () => {
    const ssh = await overSsh();
    allowCommands(30_000);
    for (const onlyReads of [false, true])
      expect(await ssh.run('127.0.0.1', 'sleep 0.1', { timeoutMs: 1, signal, onlyReads })).toMatchObject(
        exited,
      );
  }),
);

test('after a slow request, a command in a pod gets more time', () =>
  withConnections(async () => {
    standInProgram(
      'kubectl',
      '[ "$1" != version ] || exec sleep 3; while [ "$1" != -- ]; do shift; done; shift; exec "$@"',
    );
    await runKubectl(['version'], signal);
    expect(await exec.run('zk-0', 'sleep 0.1', { timeoutMs: 1, signal })).toMatchObject(exited);
  }));

test('a pod that never answers raises no limit', () =>
  withConnections(async () => {
    standInProgram('kubectl', 'sleep 60');
    expect(await exec.run('zk-0', ':', { timeoutMs: 3100, signal })).toMatchObject({ cause: 'timeout' });
    expect(commandLimitMs(10_000)).toBe(10_000);
  }));

test.each([
  ['zookeeper', () => renderClusterFile(fakePlatform().cluster)],
  ['kubernetes', () => renderSetFile(storedSet())],
  [
    'dcos',
    () =>
      readFileSync(
        new URL('../../../test/releases/samples/6cb56184/clusters/dcos-init.yaml', import.meta.url),
        'utf8',
      ),
  ],
])('a cluster file for %s raises the limits, and a run keeps that key', (_, text) =>
  withConnections(async () => {
    const folder = mkdtempSync(join(tmpdir(), 'succession-slow-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const file = join(folder, 'succession.yaml');
    for (const bad of ['60', '0s', '2h', 'long']) {
      writeFileSync(file, `${text()}commandTimeout: ${bad}\n`);
      expect(JSON.stringify(await loadClusterFile(file))).toContain('such as 60s');
    }
    writeFileSync(file, `${text()}commandTimeout: 2m\n`);
    expect((await readCluster(file)).completeFile).toContain('commandTimeout: 2m');
    expect(commandLimitMs(10_000)).toBe(120_000);
  }),
);
