import { expect, test } from 'vitest';
import type { ClusterSpec } from '../../host/cluster-spec.js';
import { withLostId } from './server-files.js';

const ensemble = ['a', 'b', 'c'].map((address, index) => ({ id: index + 1, address }));
const zookeeper = { version: '3.9.3', settings: {}, clientPort: 2181, quorumPort: 2888, electionPort: 3888 };
const spec: ClusterSpec = { name: 'zk', ensemble, zookeeper, hosts: ensemble };

test.each([
  ['a b 0.0.0.0', null, 3],
  ['0.0.0.0 b c', null, null],
  ['a b c', null, null],
  ['a b 0.0.0.0', 2, 2],
])('with the list %s and the myid %s, the own line of c is %s', (hosts, serverId, own) => {
  const text = hosts
    .split(' ')
    .map((host, index) => `server.${index + 1}=${host}:2888:3888\n`)
    .join('');
  expect(withLostId(spec, 'c', { zooCfg: { path: 'zoo.cfg', text }, dynamic: null, serverId }).serverId).toBe(
    own,
  );
});
