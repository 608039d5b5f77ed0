import { expect, test } from 'vitest';
import { serverProcess } from '../../../../test/support/zookeeper/server-process.js';
import type { ServerProcess } from '../../../servers/member/discover/server-process.js';
import { memberOn } from '../../../servers/member/discover/found-member.js';
import { preferRunning, serversOf, witnesses } from './listed-servers.js';

const reading = (address: string, server: ServerProcess) =>
  memberOn({ kind: 'read', address, account: 'root', sudo: 'no', servers: [server] });

test.each([
  ['without data', 'do not start it', 0],
  ['with data', 'start it only if', 1],
])('a stopped server %s beside one that runs: %s', (_, remedy, dataSince) => {
  const [stopped] = preferRunning([
    reading('zk2', serverProcess({ pid: 0, dataSince })),
    reading('zk1', serverProcess()),
  ]);
  expect(stopped).toMatchObject({ kind: 'none', remedy: expect.stringContaining(remedy) as unknown });
});

test.each([
  ['run', {}, ['zk1', 'zk2', 'zk3']],
  ['are stopped', { pid: 0 }, ['zk1', 'zk2', 'zk3']],
  ['were removed', { pid: 0, myid: '2 (removed)' }, ['zk1']],
])('the members, if zk1 lists only itself and the others %s', (_, state, members) => {
  const filed = ['zk1', 'zk2', 'zk3'];
  const readings = [
    reading('zk1', serverProcess({ text: 'server.1=localhost:2888:3888\n' })),
    ...[2, 3].map((id) => reading(`zk${id}`, serverProcess({ myid: `${id}`, ...state }))),
  ];
  expect(serversOf(witnesses(readings, filed), filed).map(({ address }) => address)).toEqual(members);
});
