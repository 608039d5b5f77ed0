// Which masters lose their replica of a log. Each script is only recorded; ../shell/replicas.test.ts runs them.

import { afterEach, expect, test, vi } from 'vitest';
import { recoveryHosts } from '../../../../../test/support/zookeeper/survivors.js';
import { failed } from '../../../../engine/contract/outcome.js';
import * as hostWork from '../../../../servers/recovery/run-on-hosts.js';
import type { RecoveryContext } from '../../../../servers/recovery/recovery-driver.js';
import * as storing from '../../../../servers/recovery/copy/store-file.js';
import * as reading from './read-replicas.js';
import { keepMesosLogs, replaceMesosLogs } from './replace-replicas.js';

afterEach(() => void vi.restoreAllMocks());

const done = { kind: 'done', evidence: [] } as const;
const copied = { kind: 'copied', log: 'registry', host: 'zk1', position: 7, unusable: [] };
const workWith = (mesosLogs: readonly object[]) =>
  ({
    hosts: recoveryHosts,
    targets: ['zk1', 'zk2', 'zk3'],
    recovery: { mesosLogs },
    context: { outputs: { mesosLogs } },
  }) as unknown as RecoveryContext;
const whole = { kind: 'fetched', state: { kind: 'whole', position: 7 }, archive: Buffer.from('tar') };

test.each<[string, object, string, object?, boolean?]>([
  ['stays', { kind: 'stays', unusable: [{ host: 'zk2' }] }, 'empty zk2, done'],
  ['begins empty', { kind: 'begins-empty' }, 'empty zk1, empty zk2, empty zk3, done'],
  ['is copied from a master', {}, 'replace zk2, replace zk3, done'],
  ['is copied from a backup', { backup: 'r1' }, 'replace zk1, replace zk2, replace zk3, done'],
  ['has lost a write since', {}, 'failed', { ...whole, state: { kind: 'whole', position: 6 } }],
  ['is incomplete by now', {}, 'failed', { ...whole, state: { kind: 'incomplete', position: 7 } }],
  ['is not read', {}, 'unknown', { kind: 'unknown' }],
  ['has not arrived', {}, 'failed', whole, false],
])('a log that %s', async (_, fate, expected, replica = whole, arrives = true) => {
  const events: string[] = [];
  vi.spyOn(reading, 'fetchReplica').mockResolvedValue(replica as never);
  vi.spyOn(storing, 'storeFile').mockResolvedValue(
    arrives ? { kind: 'sent', checksum: '' } : failed('no', ''),
  );
  vi.spyOn(hostWork, 'runOn').mockImplementation(async (...[, address, script]) => {
    events.push(`${JSON.stringify(script).includes("checksum=''") ? 'empty' : 'replace'} ${address}`);
    return done;
  });
  const outcome = await replaceMesosLogs(workWith([{ ...copied, ...fate }]));
  expect([...events, outcome.kind].join(', ')).toBe(expected);
});

test('both logs are replaced', async () => {
  const run = vi.spyOn(hostWork, 'runOn').mockResolvedValue(done);
  await replaceMesosLogs(workWith(['registry', 'overlay'].map((log) => ({ kind: 'begins-empty', log }))));
  expect(run).toHaveBeenCalledTimes(6);
});

const overlay = { ...copied, log: 'overlay', position: 2 };

test.each([
  ['are kept, and as agreed', done, { kind: 'read', fates: [copied, overlay] }, 'done'],
  ['are not kept', failed('no space', ''), { kind: 'read', fates: [copied, overlay] }, 'failed'],
  ['are not read', done, { kind: 'unknown' }, 'unknown'],
  ['have lost a write', done, { kind: 'read', fates: [{ ...copied, position: 6 }, overlay] }, 'failed'],
])('after the stop, the replicas %s', async (_, keeping, now, kind) => {
  vi.spyOn(hostWork, 'runOn').mockResolvedValue(keeping);
  vi.spyOn(reading, 'readMesosLogs').mockResolvedValue(now as never);
  expect(await keepMesosLogs(workWith([copied, overlay]))).toMatchObject({ kind });
});
