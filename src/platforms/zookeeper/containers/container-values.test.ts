import { expect, test } from 'vitest';
import { readServerList } from '../../../servers/member/zoo-cfg/server-list.js';
import { containerValues } from './container-values.js';

test.each([
  ['official', 'host', 'server.1=a:1:2;9', 2, 'server.1=a:1:2;9 server.2=b:1:2;9'],
  ['official', 'host', 'server.1=0.0.0.0:1:2', 2, 'server.1=0.0.0.0:1:2 server.2=b:1:2;9'],
  ['official', 'bridge', '', 2, 'server.1=0.0.0.0:1:2 server.2=b:1:2;9'],
  ['bitnami', 'bridge', 'a:1:2,c:1:2', 2, 'a:1:2,b:1:2'],
  ['bitnami', 'host', 'a:1:2::1 c:1:2::2', 2, 'a:1:2::1 b:1:2::2'],
  ['bitnami', 'host', '0.0.0.0:1:2,c:1:2', 4, '0.0.0.0:1:2::1,b:1:2::4'],
  ['confluent', 'host', 'a:1:2', 2, 'a:1:2;b:1:2'],
  ['confluent', 'host', 'a:1:2', 4, null],
] as const)('%s style, network %s, from "%s", with server %i', (style, network, list, otherId, expected) => {
  const read = readServerList(`server.1=a:1:2\nserver.${otherId}=b:1:2;9\n`, {
    syntax: '3.6',
    file: 'static',
  });
  const servers = read.kind === 'list' ? read.servers.map((server) => ({ ...server, address: '' })) : [];
  const rest = {
    writesList: 'new-container',
    listName: 'LIST',
    idName: 'ID',
    id: '7',
    listFits: false,
  } as const;
  expect(containerValues({ ...rest, style, network, list }, servers, 1)).toEqual(
    expected === null ? [] : ['ID: "1"', `LIST: "${expected}"`],
  );
});
