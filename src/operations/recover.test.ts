// What `recover` refuses before it contacts a host. test/servers/zookeeper-runs has the runs.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { recover, type RecoverOptions } from './recover.js';

/** Returns the problem of a request for a DC/OS cluster. */
async function problemOf(options: RecoverOptions, version = '1.13.9'): Promise<readonly string[]> {
  const home = mkdtempSync(join(tmpdir(), 'succession-recover-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const cluster = join(home, 'dcos.yaml');
  const file = {
    schema: 'succession.cluster/1',
    name: 'west',
    platform: 'dcos',
    dcos: { version, variant: 'open' },
    bootstrap: { address: '192.0.2.9', directory: '/root/dcos', generator: 'dcos_generate_config.sh' },
    masters: ['192.0.2.1', '192.0.2.2', '192.0.2.3'],
  };
  writeFileSync(cluster, JSON.stringify(file));
  const outcome = await recover({ ...options, home, cluster });
  return outcome.kind === 'failed' ? [outcome.problem.kind, outcome.message] : [outcome.kind];
}

test('on DC/OS with CockroachDB it names the page about the other stores', async () => {
  expect(await problemOf({ gone: ['192.0.2.1', '192.0.2.2'] })).toEqual([
    'not-as-expected',
    expect.stringContaining('succession help lost-quorum-on-dcos'),
  ]);
});

test.each<[RecoverOptions, string]>([
  [{ replace: ['zk1=zk4'] }, '--gone zk1'],
  [{ gone: ['zk1', 'zk2'], replace: ['zk1=zk4', 'zk2=zk4'] }, 'zk4 twice'],
  [{ gone: ['zk1', 'zk2'], replace: ['zk1=zk2'] }, 'names zk2 too'],
  [{ fromFolder: 'copy', fromDisk: 'zk3' }, 'one source'],
  [{ fromBackup: '../version-2' }, 'not the name of a run'],
])('%j is bad input', async (options, words) => {
  expect(await problemOf(options)).toEqual(['bad-input', expect.stringContaining(words)]);
});

test('on DC/OS, new machines need the addresses of the lost masters', async () => {
  expect(await problemOf({ gone: ['192.0.2.1'], replace: ['192.0.2.1=192.0.2.4'] }, '1.9.10')).toEqual([
    'not-ready',
    expect.stringContaining('the address of each lost master'),
  ]);
});
