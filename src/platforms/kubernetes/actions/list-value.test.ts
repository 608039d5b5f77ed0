import { expect, test } from 'vitest';
import { setObject, storedSet, viewOf } from '../../../../test/support/kubernetes-objects.js';
import { listValue } from './list-value.js';

function lineFor(variables: Record<string, string>) {
  const env = Object.entries(variables).map(([name, value]) => ({ name, value }));
  const { set } = viewOf(setObject({ template: { spec: { containers: [{ name: 'zookeeper', env }] } } }));
  return listValue(
    storedSet(),
    set,
    [0, 1].map((n) => ({ id: n + 1, address: `zk-${n}` })),
  )?.line;
}

test.each([
  ['zk-0.h ', 'zk-0.h zk-1.h'],
  ['zk-0,zk-1,zk-2', 'zk-0,zk-1'],
  ['zk-0.h:2888:3888;zk-1.h:2888:3888;zk-2.h:2888:3888', 'zk-0.h:2888:3888;zk-1.h:2888:3888'],
  ['server.1=zk-0.h:2888:3888;2181\n', 'server.1=zk-0.h:2888:3888;2181 server.2=zk-1.h:2888:3888;2181'],
])('the list keeps the form of %j', (present, wanted) => {
  expect(lineFor({ CONNECT: 'zk-0.h:2181', SERVERS: present })).toBe(`SERVERS: "${wanted}"`);
});

test('the charts of Bitnami and Pulsar get their values', () => {
  expect(lineFor({ BITNAMI_DEBUG: 'false', ZOO_SERVERS: 'zk-0.h:2888:3888::1' })).toBe(
    'zooServers: "zk-0.h:2888:3888::1 zk-1.h:2888:3888::2"',
  );
  expect(lineFor({ EXTERNAL_PROVIDED_SERVERS: 'false', ZOOKEEPER_SERVERS: 'zk-0' })).toMatch(
    /^externalZookeeperServerList: "zk-0\.zk-headless\.\S+:2888:3888,zk-1\.zk-headless\.\S+:2888:3888"$/,
  );
});

test.each(['zk-0.h secret', 'user:secret@zk-0.h', '3', ''])('%j is no list, and is not printed', (value) => {
  expect(lineFor({ SERVERS: value })).toBeUndefined();
});
