// Servers that allow no command, and have no admin server.
// @module-tag long

import { afterEach, expect, test } from 'vitest';
import { observeService } from '../../../src/clients/zookeeper/observe-service.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { type Servers, startServers } from '../../support/zookeeper/zookeeper-servers.js';

const addresses = ['127.201.6.1', '127.201.6.2'];
const [first = '', second = ''] = addresses;
let servers: Servers;
afterEach(() => servers.stopAll());

test('a follower tells its id and the list that it has loaded; a leader can have an older list', async () => {
  const found = await findDistribution('3.8');
  if (found.kind === 'missing') throw new Error(found.remedy);
  servers = await startServers(found.distribution, addresses, [
    '4lw.commands.whitelist=',
    'server.300=10.0.0.9:2888:3888:observer',
  ]);
  expect(await observeService(first, 2181, {})).toMatchObject({
    mode: 'follower',
    isMonitored: false,
    serverId: 1,
    ensemble: [
      { id: 1, address: first },
      { id: 2, address: second },
    ],
    listVersion: '0x0',
  });
  expect(await observeService(second, 2181, {})).toMatchObject({ mode: 'leader', ensemble: null });
});
