// Output and exit status of `status` and `plan` when members contradict each other.

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { run } from '../../../support/commands/command.js';
import { ensembleOf } from '../../../../src/model/ensemble.js';
import { labCluster } from '../../../../src/lab/processes/lab-cluster.js';
import { renderClusterFile } from '../../../../src/platforms/zookeeper/cluster-file/cluster-file.js';

const cleanUps: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanUp of cleanUps.splice(0)) await cleanUp();
});

/** A server that answers `srvr` with this mode, and nothing else. */
async function member(address: string, port: number, mode: string): Promise<number> {
  const server: Server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (word: Buffer) => {
      const answer = `Zookeeper version: 3.8.0-x, built on 2022\nZxid: 0x700000001\nMode: ${mode}\n`;
      socket.end(word.toString() === 'srvr' ? answer : '');
    });
  });
  cleanUps.push(() => server.close());
  await new Promise<void>((resolve) => {
    server.listen(port, address, resolve);
  });
  const bound = server.address();
  return typeof bound === 'object' && bound !== null ? bound.port : 0;
}

test('a leader and a standalone server are both named, and the exit status is 5', async () => {
  const home = await mkdtemp(join(tmpdir(), 'succession-status-'));
  cleanUps.push(() => rm(home, { recursive: true }));
  const addresses = ['127.88.0.1', '127.88.0.2', '127.88.0.3'];
  const [a = '', b = '', c = ''] = addresses;
  const clientPort = await member(a, 0, 'follower');
  await member(b, clientPort, 'standalone');
  await member(c, clientPort, 'leader');
  const ensemble = ensembleOf(addresses.map((address, index) => ({ id: index + 1, address })));
  const about = {
    name: 'west',
    version: '3.8.0',
    tickMs: 2000,
    idPolicy: 'explicit',
    credentials: null,
  } as const;
  const cluster = labCluster({ ...about, directory: home, subnet: 1, addresses, ensemble });
  const hosts = addresses.map((address) => ({ address, directory: home }));
  const zookeeper = { ...cluster.zookeeper, clientPort };
  const file = join(home, 'cluster.yaml');
  await writeFile(file, renderClusterFile({ ...cluster, hosts, zookeeper }));
  const status = await run(home, 'status', '--cluster', file);
  expect(status.out).toContain(`${b} and ${c} lead`);
  expect(status.status).toBe(5);
  const plan = await run(home, 'plan', '--cluster', file, '--remove', a);
  expect(plan.err).toContain(`${b} and ${c} lead`);
  expect(plan.status).toBe(5);
});
