// Reads Mesos' logs with the real script. Each master is a folder.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { RecoverySource } from '../../../../src/planner/recovery/recovery.js';
import { readMesosLogs } from '../../../../src/platforms/dcos/recovery/mesos/read-replicas.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { realReplica } from '../../../support/dcos/real-replica.js';

const facts = { last: { zxid: '0x1', foundIn: 'log', at: 0 }, bytes: 1 } as const;
const ofA = { kind: 'disk', host: 'a', ...facts } as const;
let root: string;
beforeEach(() => void (root = mkdtempSync(join(tmpdir(), 'succession-replicas-'))));
afterEach(() => rmSync(root, { recursive: true }));

function giveReplica(host: string, clusterId = 'one', place = 'mesos/master'): void {
  const folder = join(root, host, place, 'replicated_log');
  mkdirSync(folder, { recursive: true });
  for (const [name, bytes] of realReplica()) writeFileSync(join(folder, name), bytes);
  writeFileSync(join(root, host, 'cluster-id'), clusterId);
}

/** With `onBreak`, the loss of bytes is noticed. */
function read(source: RecoverySource, arrivingBytes = Infinity, onBreak?: () => void) {
  const transport: Transport = {
    close: () => Promise.resolve(),
    run: async (host, script, { output }) => {
      const input = script.replaceAll(/\/var\/lib\/dcos|\/(?:opt|etc)\/mesosphere/g, join(root, host));
      const { status, stdout, stderr } = spawnSync('sh', { input });
      output?.write(stdout.subarray(0, arrivingBytes));
      if (onBreak !== undefined && stdout.length > arrivingBytes) {
        onBreak();
        return { kind: 'unknown', cause: 'lost', reason: 'the line broke' };
      }
      return { kind: 'exited', status: status ?? 1, stdout: '', stderr: stderr.toString() };
    },
  };
  return readMesosLogs({ transport, signal: new AbortController().signal }, ['a', 'b', 'c'], source);
}

test('each log has its own fate, whichever master has the data of ZooKeeper', async () => {
  giveReplica('b');
  expect(await read(ofA)).toMatchObject({ fates: [{ kind: 'copied', host: 'b' }, { kind: 'begins-empty' }] });
});

test.each(['snapshot/mesos-disk-7.Ab12Cd', 'snapshot/mesos-logs', 'mesos-logs'])(
  'a kept replica is found in %s',
  async (place) => {
    giveReplica('a', 'one', `succession-backup/disk-7/${place}`);
    expect(await read({ ...ofA, kind: 'backup', run: 'disk-7' })).toMatchObject({
      fates: [{ backup: 'disk-7' }, {}],
    });
  },
);

test.each([0, 700])('a replica of which %i bytes arrive is unread, and not empty', async (bytes) => {
  giveReplica('a');
  expect((await read(ofA, bytes)).kind).toBe('unknown');
});

test('a replica arrives over a line that breaks again and again', async () => {
  giveReplica('a');
  expect(await read(ofA, 3000, () => undefined)).toMatchObject({
    fates: [{ kind: 'copied', host: 'a' }, {}],
  });
});

test('a replica that has changed during a break is read anew', async () => {
  giveReplica('a');
  const folder = join(root, 'a/mesos/master/replicated_log');
  const empty = () => readdirSync(folder).forEach((name) => rmSync(join(folder, name)));
  const size = spawnSync('tar', ['-cf', '-', '-C', folder, '.']).stdout.length;
  expect(await read(ofA, size - 1, empty)).toMatchObject({ fates: [{ kind: 'begins-empty' }, {}] });
});

test('a link to a disk that is not mounted is unread too', async () => {
  mkdirSync(join(root, 'a'));
  symlinkSync(join(root, 'absent'), join(root, 'a/mesos'));
  expect((await read(ofA)).kind).toBe('unknown');
});

test('of two clusters, only that of the source counts', async () => {
  giveReplica('a');
  for (const host of ['b', 'c']) giveReplica(host, 'two');
  expect(await read(ofA)).toMatchObject({ fates: [{ kind: 'copied', host: 'a' }, {}] });
  expect((await read({ kind: 'folder', path: '/saved', ...facts })).kind).toBe('failed');
});
