import { expect, test } from 'vitest';
import type { Transport } from '../../../remote/transport.js';
import type { CheckedMember } from '../../member/read-server.js';
import { dataVerdict } from './check-data.js';

test.each([
  ['Input/output error', 'found'],
  ['Permission denied', 'unavailable'],
])('a listing that fails with "%s": %s', async (error, kind) => {
  const transport: Transport = {
    run: async () => ({ kind: 'exited', status: 1, stdout: '', stderr: `find: ${error}` }),
    close: async () => undefined,
  };
  const member = {
    address: 'zk1',
    host: { account: 'zookeeper', access: { kind: 'good' } },
    shell: { dial: 'zk1', script: () => '' },
  } as unknown as CheckedMember;
  const hosts = { transport, signal: new AbortController().signal };
  expect((await dataVerdict(hosts, member, { depth: 'deep' }, null)).kind).toBe(kind);
});
