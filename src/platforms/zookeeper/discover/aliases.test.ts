import { expect, test } from 'vitest';
import { serverProcess } from '../../../../test/support/zookeeper/server-process.js';
import { localTransport } from '../../../remote/local.js';
import { findAliases } from './aliases.js';
import { type FoundMember, memberOn } from '../../../servers/member/discover/found-member.js';
import { serversOf } from './listed-servers.js';

const { signal } = new AbortController();

/** A member on this machine that lists these hosts. */
function member(id: number, ...hosts: readonly string[]): FoundMember {
  const text = hosts.map((host, index) => `server.${index + 1}=${host}:2888:3888\n`).join('');
  const reading = memberOn({
    kind: 'read',
    address: `127.0.0.${id}`,
    account: 'root',
    sudo: 'no',
    servers: [serverProcess({ text, myid: `${id}` })],
  });
  if (reading.kind !== 'member') throw new Error(reading.reason);
  return reading.member;
}

test('names that lead to one server are its aliases, and others are not', async () => {
  const members = [
    member(1, '127.0.0.1', '127.0.0.2', '127.0.0.3'),
    // Java reads 127.1 as 127.0.0.1.
    member(2, '127.1', '127.0.0.2', 'nowhere.invalid'),
    member(3, '127.0.0.1', '127.0.0.9', '127.0.0.3'),
  ];
  const known = ['127.0.0.1', '127.0.0.2', '127.0.0.3'];
  const aliases = await findAliases(
    { transport: localTransport(), signal },
    members,
    serversOf(members, known),
  );
  expect([...aliases]).toEqual([
    ['127.0.0.1', ['127.1']],
    ['127.0.0.2', []],
    ['127.0.0.3', []],
  ]);
});
