// A journal suggests the host 10.0.0.3, which the server lists of the members lack.

import { setMaxListeners } from 'node:events';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { fakePlatform, put, runningMember } from '../../../../test/support/zookeeper/fake-host.js';
import { localTransport } from '../../../remote/local.js';
import { findHosts } from './read-hosts.js';

const members = ['10.0.0.1', '10.0.0.2'];
const suggested = '10.0.0.3';

async function oursIf(lines: string, changed: string = suggested): Promise<readonly string[]> {
  const fake = fakePlatform();
  const { signal } = new AbortController();
  setMaxListeners(0, signal);
  for (const address of [...members, suggested]) runningMember(fake, address);
  put(join(fake.home(suggested), 'conf/zoo.cfg'), lines);
  const hosts = { cluster: fake.cluster, transport: localTransport(), signal, say: () => undefined };
  const found = await findHosts(hosts, async (cluster) => cluster, {
    gone: [],
    added: [],
    changed: [changed],
  });
  return found.ours;
}

test('it is ours if its own list names a member', async () => {
  expect(await oursIf('server.1=127.0.0.1:2:3\nserver.3=127.0.0.3:2:3\n')).toEqual([...members, suggested]);
});

test('it is left alone with its servers, if its list is that of another ensemble', async () => {
  expect(await oursIf('server.3=127.0.0.3:2:3\nserver.4=127.0.0.4:2:3\n')).toEqual(members);
});

test("a suggested host that can't be read is ours, and confirms no other host", async () => {
  const lines = 'server.3=127.0.0.3:2:3\nserver.4=10.0.0.4:2:3\n';
  expect(await oursIf(lines, '10.0.0.4')).toEqual([...members, '10.0.0.4']);
});
