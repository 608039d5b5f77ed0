// Digest counts of real servers distinguish a replica with different data from one that reads transactions twice.
// @module-tag long

import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Lab, orderServer, stopLab, waitServing } from '../../../src/lab/processes/lab.js';
import { hostDirectory } from '../../../src/lab/processes/lab-files.js';
import { sortedEnsemble } from '../../../src/model/ensemble.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { createNode } from '../../../src/clients/zookeeper/client.js';
import { type Connection, newSession, openConnection } from '../../../src/clients/zookeeper/connection.js';
import { localTransport } from '../../../src/remote/local.js';
import {
  type DigestTrack,
  type DigestTracks,
  trackDigests,
} from '../../../src/engine/observe/digest-tracks.js';
import { leadersOf, observeServices } from '../../../src/engine/observe/cluster-snapshot.js';
import { never, temporaryLab } from '../../support/zookeeper/temporary-lab.js';

const addresses = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const [right, wrong] = [Buffer.from('as it was written'), Buffer.from('as it never was..')];
let lab: Lab;
let leader: string;
let follower: string;
let client: Connection;
let writes = 0;

beforeAll(async () => {
  lab = await temporaryLab(sortedEnsemble(addresses), { version: '3.8' });
  expect(await waitServing(lab.cluster, addresses)).toEqual([]);
  leader = leadersOf(await look())[0] ?? '';
  follower = addresses.find((address) => address !== leader) ?? '';
  client = await openConnection({
    address: lab.hosts.find((host) => host.address === leader)?.standIn ?? '',
    port: 2181,
    session: newSession(),
    sessionTimeoutMs: 6000,
    handshakeMs: 5000,
  });
  for (let count = 0; count < 50; count += 1) await write();
});

afterAll(async () => {
  client.disconnect();
  await stopLab(lab.directory, 'remove');
});

function look(): ReturnType<typeof observeServices> {
  return observeServices(zookeeperPlatform(lab.cluster, localTransport()), addresses, never);
}

async function write(): Promise<void> {
  writes += 1;
  await createNode(client, `/write-${writes}`, right, 'persistent');
}

/** `FileTxnLog`: a header, then records of a checksum, a length, the data and an end mark. Zeros fill the file. */
const [headerBytes, prefixBytes, endBytes] = [16, 12, 1];

function endOfRecords(log: Buffer): number {
  for (let at = headerBytes; ;) {
    const length = at + prefixBytes <= log.length ? log.readInt32BE(at + 8) : 0;
    if (length === 0) return at;
    at += prefixBytes + length + endBytes;
  }
}

/** Adler-32, the checksum of the records. */
function checksum(bytes: Buffer): bigint {
  let [low, high] = [1, 0];
  for (const byte of bytes) {
    low = (low + byte) % 65521;
    high = (high + low) % 65521;
  }
  return (BigInt(high) << 16n) | BigInt(low);
}

/** Writes every record twice, one whole log after the other, as after a second sync in the same process. */
function doubled(log: Buffer): Buffer {
  const end = endOfRecords(log);
  return Buffer.concat([log.subarray(0, end), log.subarray(headerBytes, end), Buffer.alloc(64 * 1024)]);
}

/** Changes the data of the first write and corrects its checksum. */
function forged(log: Buffer): Buffer {
  const copy = Buffer.from(log);
  const found = copy.indexOf(right);
  const end = endOfRecords(copy);
  for (let at = headerBytes; at < end;) {
    const [start, next] = [at + prefixBytes, at + prefixBytes + copy.readInt32BE(at + 8)];
    if (found > start && found < next) {
      wrong.copy(copy, found);
      copy.writeBigInt64BE(checksum(copy.subarray(start, next)), at);
    }
    at = next + endBytes;
  }
  return copy;
}

/** Restarts the follower with a changed log. Returns the final judgement of its digest count. */
async function restartedOn(change: (log: Buffer) => Buffer): Promise<DigestTrack | undefined> {
  expect(await orderServer(lab.directory, 'kill', follower)).toEqual({ kind: 'done' });
  const folder = join(hostDirectory(lab.directory, follower), 'data', 'version-2');
  for (const name of await readdir(folder)) {
    if (!name.startsWith('log.')) continue;
    const before = await readFile(join(folder, name));
    await writeFile(join(folder, name), change(before.subarray(0, endOfRecords(before) + 64 * 1024)));
  }
  expect(await orderServer(lab.directory, 'start', follower)).toEqual({ kind: 'done' });
  expect(await waitServing(lab.cluster, [follower])).toEqual([]);
  let tracks: DigestTracks = new Map();
  for (;;) {
    await write();
    tracks = trackDigests(tracks, await look());
    const track = tracks.get(follower);
    if (track === undefined || track.verdict !== 'unknown') return track;
  }
}

test('transactions that are twice in the log are counted once, and the data are equal', async () => {
  const track = await restartedOn(doubled);
  expect(track).toMatchObject({ verdict: 'agrees' });
  expect(track?.count).toBeGreaterThan(0);
});

test('different data are counted with each write', async () => {
  expect(await restartedOn(forged)).toMatchObject({ verdict: 'differs' });
});
