import { createServer } from 'node:net';
import { expect, test } from 'vitest';
import { listening } from '../../../../test/support/network/local-servers.js';
import { sortedEnsemble } from '../../../model/ensemble.js';
import { localTransport } from '../../../remote/local.js';
import { testCluster, testTask } from '../../../../test/support/dcos/task-context.js';
import { checkTlsPort } from './check-certificates.js';
import { preflightOf } from './check-subject.js';

const masters = ['127.87.0.1', '127.87.0.2'];
const secure = {
  ...testCluster,
  dcos: { ...testCluster.dcos, variant: 'enterprise', security: 'permissive' },
} as const;

test('this machine must reach the TLS port of a master if the run will read a new certificate', async () => {
  const { context } = testTask();
  const server = createServer((socket) => socket.destroy());
  const port = await listening(server, '127.87.0.2');
  const from = sortedEnsemble([...masters, '127.87.0.3']);
  const stages = [{ number: 1, from, ensemble: from, fresh: ['127.87.0.3'] }];
  const preflight = (version: string) => {
    const cluster = { ...secure, dcos: { ...secure.dcos, version } };
    return preflightOf(
      { cluster, transport: localTransport() },
      { from, down: ['127.87.0.3'], stages },
      context,
    );
  };
  const question = preflight('1.13.10');
  const nothing = { problems: [], outputs: {}, notes: [] };
  // The other master can be down.
  expect(await checkTlsPort(question, port)).toEqual(nothing);
  await new Promise((resolve) => server.close(resolve));
  expect((await checkTlsPort(question, port)).problems).toEqual([
    {
      kind: 'fault',
      host: 'this machine',
      seen: expect.stringContaining(`port ${port} of 127.87.0.1, 127.87.0.2`) as string,
      remedy: expect.stringContaining(`port ${port}`) as string,
    },
  ]);
  expect(await checkTlsPort({ ...question, cluster: testCluster }, port)).toEqual(nothing);
  expect(await checkTlsPort({ ...question, fresh: [] }, port)).toEqual(nothing);
  // Before 1.13.10 a dead master blocks the services of all others.
  expect(await checkTlsPort(preflight('1.13.9'), port)).toEqual({
    problems: [],
    outputs: {},
    notes: [expect.stringContaining('127.87.0.3')],
  });
});
