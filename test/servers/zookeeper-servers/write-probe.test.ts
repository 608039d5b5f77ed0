// @module-tag long

import { appendFile, mkdtemp, readFile, rm, stat, truncate } from 'node:fs/promises';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { verifyLedger } from '../../../src/clients/write-probe/verify-writes.js';
import { type WriteProbeOptions, RunningWriteProbe } from '../../../src/clients/write-probe/write-probe.js';
import { measureLedger } from '../../support/measure-ledger.js';
import { serverReach } from '../../../src/clients/zookeeper/access.js';
import { removeTree } from '../../../src/clients/zookeeper/node-tree.js';
import { isSweep } from '../../support/all-cases.js';
import { distributions, type Servers, startServers } from '../../support/zookeeper/zookeeper-servers.js';

const everAfter = { fromMs: 0, toMs: Infinity };
const poll = { timeout: 60_000 };

/** Resolves after this many further acknowledged writes. */
async function writes(writeProbe: RunningWriteProbe, count: number): Promise<void> {
  const target = writeProbe.read().acknowledged + count;
  await expect.poll(() => writeProbe.read().acknowledged, poll).toBeGreaterThan(target);
}

/** The probe uses nothing that differs between versions. Complete runs on 3.4.8 use it too. */
const versions = (await distributions()).filter(({ version }) => isSweep || version.startsWith('3.8'));

describe.each(versions)('a write probe over three servers of $version', (distribution) => {
  const addresses = ['127.201.2.1', '127.201.2.2', '127.201.2.3'];
  const [first = ''] = addresses;
  const reached = { clientPort: () => 2181, dial: (address: string): string => address };
  const never = new AbortController().signal;
  let folder: string;
  let servers: Servers;
  let options: WriteProbeOptions;
  let files = 0;

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'succession-write-probe-'));
    // The server shortens sessions of 10 s to this, so that one can expire during the test.
    servers = await startServers(distribution, addresses, ['maxSessionTimeout=3000']);
  });
  afterAll(async () => {
    await servers.stopAll();
    await rm(folder, { recursive: true });
  });

  function newWriteProbe(overrides: Partial<WriteProbeOptions> = {}): RunningWriteProbe {
    files += 1;
    options = {
      ...reached,
      root: `/succession/run-${files}`,
      ledgerFile: join(folder, `${files}.jsonl`),
      clients: 3,
      pauseMs: 20,
      ...overrides,
    };
    return new RunningWriteProbe(options);
  }

  /** The addresses of the last entries. */
  async function latelyVia(count: number): Promise<readonly string[]> {
    const lines = (await readFile(options.ledgerFile, 'utf8')).trim().split('\n');
    const entries = lines
      .map((line) => JSON.parse(line) as { via?: string })
      .filter(({ via }) => via !== undefined);
    return entries.slice(-count).map(({ via = '' }) => via);
  }

  test('writes through all servers, reads back what it wrote, and leaves nothing but what it wrote', async () => {
    const writeProbe = newWriteProbe();
    await writeProbe.start(addresses);
    await writes(writeProbe, 200);
    const { members } = await writeProbe.verify(addresses, never);
    for (const { checked, lost } of members) {
      expect(checked).toBeGreaterThanOrEqual(200);
      expect(lost).toBe(0);
    }
    await writeProbe.stop();
    expect(writeProbe.read().readsMissing).toBe(0);
    expect(new Set(await latelyVia(Infinity))).toEqual(new Set(addresses));

    const { acknowledged, unknown, readsMissing, longestGapMs } = writeProbe.read();
    expect(await measureLedger(options.ledgerFile, everAfter)).toMatchObject({
      acknowledged,
      unknown,
      readsMissing,
      longestGapMs,
    });

    await removeTree(serverReach(reached, first), options.root);
    const [gone] = (await verifyLedger(options.ledgerFile, [first], reached)).members;
    expect(gone).toMatchObject({ checked: acknowledged, lost: acknowledged });
    expect(gone?.examples).toHaveLength(10);
  });

  test('survives the death of the leader without a lost write', async () => {
    const writeProbe = newWriteProbe();
    await writeProbe.start(addresses);
    await writes(writeProbe, 50);
    const leader = await servers.leader();
    await servers.kill(leader, 'SIGKILL');
    await expect.poll(() => servers.leader(), poll).not.toBe(leader);
    await writes(writeProbe, 50);
    servers.start(leader);
    await servers.serving(leader);
    expect(await writeProbe.verify(addresses, never)).toMatchObject({
      members: addresses.map((address) => ({ address, lost: 0 })),
    });
    await writeProbe.stop();
    expect(writeProbe.read().readsMissing).toBe(0);
  });

  test('reports an outage as a gap while it lasts', async () => {
    const writeProbe = newWriteProbe();
    await writeProbe.start(addresses);
    await writes(writeProbe, 20);
    await Promise.all(addresses.map((address) => servers.kill(address, 'SIGKILL')));
    await expect.poll(() => writeProbe.read().unavailableMs, poll).toBeGreaterThan(600);
    addresses.forEach((address) => servers.start(address));
    await writes(writeProbe, 20);
    await writeProbe.stop();
    const { longestGapMs, unavailableMs } = writeProbe.read();
    const recorded = await measureLedger(options.ledgerFile, everAfter);
    expect(recorded).toMatchObject({ longestGapMs, unavailableMs });
    const gap = recorded.gaps[0];
    expect(gap).toBeDefined();
    const inside = { fromMs: (gap?.fromMs ?? 0) + 100, toMs: (gap?.fromMs ?? 0) + 300 };
    expect(await measureLedger(options.ledgerFile, inside)).toMatchObject({
      acknowledged: 0,
      unavailableMs: 200,
    });
    await Promise.all(addresses.map((address) => servers.serving(address)));
  });

  test('neither a rest nor a changed wall clock counts as a gap', async () => {
    const now = Date.now.bind(Date);
    const writeProbe = newWriteProbe();
    await writeProbe.start(addresses);
    await writes(writeProbe, 20);
    const setClock = vi.spyOn(Date, 'now');
    for (const byMs of [3_600_000, -3_600_000]) {
      setClock.mockImplementation(() => now() + byMs);
      await writes(writeProbe, 20);
    }
    setClock.mockRestore();
    writeProbe.rest();
    await writes(writeProbe, 3);
    await writeProbe.wake();
    await writes(writeProbe, 20);
    await writeProbe.stop();
    const { acknowledged, longestGapMs, unavailableMs } = writeProbe.read();
    expect(unavailableMs).toBe(0);
    const recorded = await measureLedger(options.ledgerFile, everAfter);
    expect(recorded).toMatchObject({ acknowledged, longestGapMs, unavailableMs, gaps: [] });
  });

  test('leaves servers that are no longer listed', async () => {
    const writeProbe = newWriteProbe();
    await writeProbe.start(addresses);
    await writes(writeProbe, 20);
    writeProbe.moveTo([first]);
    await expect.poll(async () => new Set(await latelyVia(30)), poll).toEqual(new Set([first]));
    await writeProbe.stop();
    expect(writeProbe.read().readsMissing).toBe(0);
  });

  test('notices that its nodes were deleted, and continues', async () => {
    const writeProbe = newWriteProbe();
    await writeProbe.start(addresses);
    while (writeProbe.read().readsMissing === 0) await removeTree(serverReach(reached, first), options.root);
    await writes(writeProbe, 20);
    await writeProbe.stop();
    const { readsMissing } = writeProbe.read();
    expect(await measureLedger(options.ledgerFile, everAfter)).toMatchObject({ readsMissing });
  });

  test('a later write probe continues an incomplete ledger, and the writes of both are verified', async () => {
    const before = newWriteProbe();
    await before.start(addresses);
    await writes(before, 20);
    await before.stop();
    await truncate(options.ledgerFile, (await stat(options.ledgerFile)).size - 5);
    const after = new RunningWriteProbe(options);
    await after.start(addresses);
    await writes(after, 20);
    await after.stop();
    const [verified] = (await verifyLedger(options.ledgerFile, [first], reached)).members;
    expect(verified).toMatchObject({
      checked: before.read().acknowledged + after.read().acknowledged,
      lost: 0,
    });
  });

  test('verification finds a missing write, and a node that another transaction created', async () => {
    const writeProbe = newWriteProbe();
    await writeProbe.start(addresses);
    await writes(writeProbe, 5);
    await writeProbe.stop();
    const { acknowledged } = writeProbe.read();
    for (const client of [9, 0]) {
      const entry = { kind: 'acknowledged', at: 1, client, number: 0, via: 'x', czxid: '0x5' };
      await appendFile(options.ledgerFile, `${JSON.stringify(entry)}\n`);
    }
    const [verified] = (await verifyLedger(options.ledgerFile, [first], reached)).members;
    expect(verified).toMatchObject({ checked: acknowledged + 2, lost: 2 });
    expect(verified?.examples).toEqual([
      expect.stringMatching(/\/0-0\/0 of 0x5: created by 0x/),
      expect.stringMatching(/\/9-0\/0 of 0x5: no such node$/),
    ]);
  });

  test('verification names a member that does not respond', async () => {
    await expect(verifyLedger(options.ledgerFile, [first, '127.201.2.9'], reached)).rejects.toThrow(
      '127.201.2.9',
    );
  });

  test('continues with a new session after the old one expired', async () => {
    const link = new Link('127.201.2.10', first);
    await link.restore();
    const writeProbe = newWriteProbe({ clients: 1, dial: () => link.address });
    await writeProbe.start(addresses);
    for (let outageMs = 4000; !link.expirySeen; outageMs += 1000) {
      const handshakes = link.handshakes;
      await link.cut();
      await new Promise((resolve) => setTimeout(resolve, outageMs));
      await link.restore();
      await expect.poll(() => link.handshakes, poll).toBeGreaterThan(handshakes);
    }
    await writes(writeProbe, 20);
    await writeProbe.stop();
    await link.cut();
    expect(await verifyLedger(options.ledgerFile, addresses, reached)).toMatchObject({
      members: addresses.map(() => ({ lost: 0 })),
    });
  });
});

/** A proxy to a server. It can be cut, and records the answers to session requests. */
class Link {
  readonly address: string;
  readonly #target: string;
  readonly #sockets = new Set<Socket>();
  #server: Server | undefined;
  handshakes = 0;
  expirySeen = false;

  constructor(address: string, target: string) {
    this.address = address;
    this.#target = target;
  }

  async restore(): Promise<void> {
    const server = createServer((near) => this.#join(near, connect({ host: this.#target, port: 2181 })));
    this.#server = server;
    await new Promise<void>((resolve) => {
      server.listen(2181, this.address, resolve);
    });
  }

  async cut(): Promise<void> {
    this.#sockets.forEach((socket) => socket.destroy());
    this.#sockets.clear();
    await new Promise((resolve) => this.#server?.close(resolve));
  }

  #join(near: Socket, far: Socket): void {
    far.once('data', (answer: Buffer) => {
      this.handshakes += 1;
      // The length and the protocol version come first, then the granted session timeout: 0 when the session has
      // expired.
      if (answer.readInt32BE(8) <= 0) this.expirySeen = true;
    });
    near.pipe(far).pipe(near);
    for (const socket of [near, far]) {
      this.#sockets.add(socket);
      socket.on('error', () => undefined);
    }
  }
}
