import { expect, test } from 'vitest';
import { serverProcess } from '../../../../test/support/zookeeper/server-process.js';
import type { ServerProcess } from '../managers/server-process.js';
import { memberOn, preferRunning } from './found-member.js';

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
