import { expect, test } from 'vitest';
import { testTask } from '../../../../test/support/dcos/task-context.js';
import { containerIn, createdAt, setObject } from '../../../../test/support/kubernetes-objects.js';
import { claimedPod, standInSet } from '../../../../test/support/stand-in-set.js';
import type { Platform } from '../../../engine/contract/platform.js';
import type { RecoveryContext } from '../../../servers/recovery/recovery-driver.js';
import { holdKey, recoveryKey } from '../observe/pod-state.js';
import { podDriver } from './pod-driver.js';

const holdOf = (run: string) => ({
  finalizers: [holdKey],
  annotations: { [holdKey]: run, [recoveryKey]: 'true' },
});
const running = (run: string) => claimedPod('zk-0', {}, holdOf(run));
const stopped = (run: string) =>
  claimedPod(
    'zk-0',
    { phase: 'Failed', containerStatuses: containerIn({ terminated: { exitCode: 143 } }) },
    { ...holdOf(run), deletionTimestamp: createdAt },
  );
const failure = (text: string) => ({ kind: 'failed', reason: expect.stringContaining(text) as unknown });
const removal = /^patch pod\/zk-0 .*deleteFromPrimitiveList/;

/** The recovery `ours`, which works only on `pod`. */
function recoveryOn(pod: object, claim: 'kept' | 'deleted' = 'kept', takesOver: readonly string[] = []) {
  const { hosts, signal, say, changes } = standInSet(
    setObject(),
    [pod, claimedPod('zk-1'), claimedPod('zk-2')],
    claim,
  );
  const platform = {
    observeService: async (address: string) => ({ address, mode: 'leader' }),
  } as unknown as Platform;
  const work = {
    hosts: { cluster: hosts.cluster, transport: hosts.transport, signal, say, run: 'ours' },
    recovery: { takesOver, survivors: ['zk-0'] },
    targets: ['zk-0'],
    context: testTask().context,
  } as unknown as RecoveryContext;
  return { driver: podDriver(hosts, platform), work, changes };
}

test.each([
  ['stopObstacle', running],
  ['stop', running],
  ['start', stopped],
] as const)('`%s` fails on a deleted claim, and leaves the pod that keeps it', async (step, pod) => {
  const { driver, work, changes } = recoveryOn(pod('ours'), 'deleted');
  expect(await driver[step](work)).toMatchObject(failure('deleted-claim'));
  expect(changes()).toEqual([]);
});

test.each([
  ['stop', running, /^delete .*pods\/zk-0 .*uid-zk-0/],
  ['start', stopped, removal],
] as const)('`%s` goes on while the claim is kept', async (step, pod, request) => {
  const { driver, work, changes } = recoveryOn(pod('ours'));
  await driver[step](work);
  expect(changes()).toEqual([expect.stringMatching(request)]);
});

test.each(['claim', 'stop', 'start'] as const)('`%s` leaves the pod of another run alone', async (step) => {
  const { driver, work, changes } = recoveryOn(stopped('killed'));
  expect(await driver[step](work)).toMatchObject(failure('run killed'));
  expect(changes()).toEqual([]);
});

test('a takeover gives a stopped pod its own name only when all pods stop', async () => {
  const { driver, work, changes } = recoveryOn(stopped('killed'), 'kept', ['killed']);
  expect(await driver.claim(work)).toMatchObject({ kind: 'done' });
  expect(changes()).toEqual([]);
  await driver.stop(work);
  expect(changes()).toEqual([expect.stringContaining(`"${holdKey}":"ours"`)]);
});

test.each([
  ['its own pod', running('ours'), 1],
  ['no pod that a killed recovery has stopped', stopped('killed'), 0],
])('a rollback releases %s', async (_, pod, count) => {
  const { driver, work, changes } = recoveryOn(pod, 'kept', ['killed']);
  await driver.release(work);
  expect(changes().filter((line) => removal.test(line))).toHaveLength(count);
});

test('a recovery that was taken over reaches no disk', async () => {
  const { driver, work, changes } = recoveryOn(stopped('later'));
  const options = { signal: work.hosts.signal, timeoutMs: 10_000 };
  expect(await driver.diskTransport('ours').run('zk-0', ':', options)).toMatchObject({ kind: 'unknown' });
  expect(changes()).toEqual([]);
});
