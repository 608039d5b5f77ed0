// A long run must not fill the memory of the members or extend their answer to `mntr`.
// @module-tag long

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { sendFourLetterWord } from '../../../src/clients/zookeeper/four-letter.js';
import { roundTrip } from '../../../src/clients/write-probe/round-trip.js';
import { zookeeperWriteProbe } from '../../../src/servers/actions/znodes/write-probe-znodes.js';
import { distributions, type Servers, startServers } from '../../support/zookeeper/zookeeper-servers.js';

const addresses = ['127.201.4.1', '127.201.4.2', '127.201.4.3'];
const [first = ''] = addresses;
const itself = (address: string): string => address;
const never = new AbortController().signal;

const totalWrites = 10_000;
const totalRoundTrips = 200;
const roundTripsAtOnce = 10;
const clients = 4;
/** The probe keeps the batch that each client writes to: 1000 nodes and their parent. Above them are 3 more nodes. */
const maxNodes = 3 + clients * (1000 + 1);
/** Numbers get longer as they grow: `zk_packets_received 12` becomes `… 123456`. */
const maxGrowthBytes = 4096;

let folder: string;
let servers: Servers;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'succession-bounded-'));
  const distribution = (await distributions()).find(({ version }) => version.startsWith('3.8'));
  if (distribution === undefined) throw new Error('there is no ZooKeeper 3.8');
  servers = await startServers(distribution, addresses, ['forceSync=no']);
});
afterAll(async () => {
  await servers.stopAll();
  await rm(folder, { recursive: true });
});

/** Data figures of one member, and the length of its whole answer. */
async function measure(address: string): Promise<{ nodes: number; dataBytes: number; answerBytes: number }> {
  const answer = await sendFourLetterWord(address, 2181, 'mntr', { timeoutMs: 5000 });
  const text = answer.kind === 'answered' ? answer.text : '';
  const figure = (key: string): number => Number(new RegExp(`^${key}\\t(\\d+)`, 'm').exec(text)?.[1]);
  return {
    nodes: figure('zk_znode_count'),
    dataBytes: figure('zk_approximate_data_size'),
    answerBytes: text.length,
  };
}

test(`${totalWrites} writes and ${totalRoundTrips} round trips leave the members as they were`, async () => {
  const reach = { clientPort: () => 2181, dial: itself };
  const ledgerFile = join(folder, 'ledger.jsonl');
  const writeProbe = zookeeperWriteProbe(reach, { run: 'run', ledgerFile, clients, pauseMs: 0 });
  await roundTrip(addresses, reach, never);
  const before = await measure(first);
  await writeProbe.start(addresses);
  const trip = { kind: 'passed' };
  for (let trips = 0; trips < totalRoundTrips; trips += roundTripsAtOnce) {
    const some = Array.from({ length: roundTripsAtOnce }, () => roundTrip(addresses, reach, never));
    expect(await Promise.all(some)).toEqual(some.map(() => trip));
  }
  await expect.poll(() => writeProbe.read().acknowledged, { timeout: 60_000 }).toBeGreaterThan(totalWrites);
  writeProbe.rest();
  await expect
    .poll(async () => (await measure(first)).nodes, { timeout: 20_000 })
    .toBeLessThanOrEqual(before.nodes + maxNodes);
  await writeProbe.stop();

  const { acknowledged } = writeProbe.read();
  expect(await writeProbe.verify(addresses, never)).toMatchObject({
    kind: 'verified',
    members: addresses.map((address) => ({ address, checked: acknowledged, lost: 0 })),
  });
  await writeProbe.clear(addresses, never);
  const after = await measure(first);
  expect(after.answerBytes).toBeLessThan(before.answerBytes + maxGrowthBytes);
  expect(after.nodes).toBe(before.nodes);
  expect(after.dataBytes).toBe(before.dataBytes);
}, 120_000);
