import { expect, test } from 'vitest';
import { testCluster, testTask } from '../../../../test/support/dcos/task-context.js';
import type { Transport } from '../../../remote/transport.js';
import { sortedEnsemble } from '../../../model/ensemble.js';
import { preflightOf } from './check-subject.js';
import { checkIdentity } from './check-certificates.js';

const cluster = {
  ...testCluster,
  dcos: { version: '1.13.9', variant: 'enterprise', security: 'permissive' },
} as const;
const [first = '', second = '', dead = ''] = cluster.masters;
const plan = { from: sortedEnsemble(cluster.masters), down: [dead], stages: [] };
const digest = 'a'.repeat(64);

/** Hosts after a boot: `/run` is empty, and the cluster id is on the disk. */
function booted(clusterIds: readonly string[]): Transport {
  return {
    run: (host, script) => {
      const id = clusterIds[cluster.masters.indexOf(host)] ?? '';
      const stdout = script.includes('clusterId')
        ? `clusterId=${id}\nsecret=\nbundle=\nauthority=\n`
        : 'authority=\n';
      return Promise.resolve({ kind: 'exited', status: 0, stdout, stderr: '' });
    },
    close: () => Promise.resolve(),
  };
}

const check = (clusterIds: readonly string[], blockers: readonly string[]) =>
  checkIdentity({
    ...preflightOf({ cluster, transport: booted(clusterIds) }, plan, testTask().context),
    blockers,
  });

test('missing certificates are a note while a dead master blocks the services', async () => {
  expect(await check([digest, digest], [dead])).toEqual({
    problems: [],
    outputs: {},
    notes: [expect.stringMatching(`^${first}, ${second}: /run/dcos/pki .*${dead}$`)],
  });
});

test('otherwise they are a fault, and a missing cluster id is a fault in any case', async () => {
  const seen = (await check([digest, digest], [])).problems.map((fault) => fault.seen);
  expect(seen).toContain('has no /run/dcos/pki/CA/ca-bundle.crt');
  expect(seen).toContainEqual(expect.stringContaining('/run/dcos/pki/tls/certs'));
  expect(
    (await check([digest, ''], [dead])).problems.map(({ host, seen: what }) => `${host}: ${what}`),
  ).toEqual([`${second}: has no /var/lib/dcos/cluster-id`]);
});
