// `status` with a connection string, on real servers.
// @module-tag long

import { afterEach, expect, test } from 'vitest';
import { observeService } from '../../../src/clients/zookeeper/observe-service.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { status } from '../../../src/operations/status.js';
import { type Servers, startServers } from '../../support/zookeeper/zookeeper-servers.js';

const addresses = ['127.201.61.1', '127.201.61.2', '127.201.61.3'];
let servers: Servers;
afterEach(() => servers.stopAll());

test.each([
  [
    '3.4',
    addresses.join(),
    { verdict: 'unknown', failureTolerance: 0 },
    { slowSyncs: expect.any(Number) as number },
  ],
  ['3.8', `${addresses[0]}/kafka`, { verdict: 'healthy', failureTolerance: 1 }, { writes: 0 }],
])('ZooKeeper %s is read by %s, without a transaction', async (version, connectionString, whole, load) => {
  const found = await findDistribution(version);
  if (found.kind === 'missing') throw new Error(found.remedy);
  servers = await startServers(found.distribution, addresses);
  const leader = await servers.leader();
  const zxid = async () => (await observeService(leader, 2181, {})).zxid;
  const before = await zxid();
  const members = addresses.map((address, index) => ({
    id: index + 1,
    address,
    load: { waitingRequests: 0, watches: 0, ...load },
  }));
  expect(await status({ connectionString })).toMatchObject({
    kind: 'healthy',
    status: { ...whole, leader, members, checks: { dataCompared: 'node-counts', findings: [] } },
  });
  expect(await zxid()).toBe(before);

  const all = { connectionString: addresses.join() };
  const [first = '', second = ''] = addresses.filter((address) => address !== leader);
  await servers.kill(first, 'SIGKILL');
  expect(await status(all)).toMatchObject({ kind: 'healthy', status: { verdict: 'at-risk' } });
  await servers.kill(second, 'SIGKILL');
  await expect
    .poll(() => status(all), { timeout: 30_000 })
    .toMatchObject({ kind: 'unhealthy', status: { verdict: 'failing', writes: 'no' } });
});
