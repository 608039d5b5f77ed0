import { expect, test } from 'vitest';
import { clusterOf } from '../../../../test/support/zookeeper/plain-cluster.js';
import { listFileOf } from '../../../servers/member/zoo-cfg/server-files.js';
import { standaloneMember } from '../../../servers/member/zoo-cfg/standalone.js';

const member = { id: 3, address: 'zk1' };

test.each([
  ['3.8.0', 'standaloneEnabled=true', member],
  ['3.8.0', 'standaloneEnabled=false', null],
  // 3.4 ignores the key.
  ['3.4.14', 'standaloneEnabled=false', member],
])('with one server line, %s and %s, the standalone server is %j', (version, setting, expected) => {
  const zooCfg = { path: 'zoo.cfg', text: `${setting}\nserver.3=zk1:2888:3888\n` };
  const file = listFileOf({ zookeeper: { version } }, 'zk1', { zooCfg, dynamic: null, serverId: 3 });
  if ('kind' in file) throw new Error(file.reason);
  expect(standaloneMember(clusterOf(['zk1']), 'zk1', file)).toEqual(expected);
});
