import { expect, test, vi } from 'vitest';
import { containerIn, createdAt, setObject, specWith } from '../../../../test/support/kubernetes-objects.js';
import { claimedPod, standInSet } from '../../../../test/support/stand-in-set.js';
import type { Action } from '../../../engine/contract/action.js';
import { describeValues } from '../../../planner/route/resize-stages.js';
import { actOnPod } from './act-on-pod.js';

const list = (length: number) => Array.from({ length }, (_, n) => ({ id: n + 1, address: `zk-${n}` }));
const about = { address: 'zk-0', ensemble: list(3), stamp: 'run/1' };
const restart: Action = {
  ...about,
  kind: 'restart',
  isInUse: false,
  change: { kind: 'none' },
  whileStopped: null,
};
const rebuild: Action = { ...about, kind: 'install', observers: 'unchanged', leftovers: 'wipe' };
const starting = { conditions: [], containerStatuses: containerIn({ waiting: {} }) };

test.each([
  ['a restart evicts the journalled pod', restart, {}, [/zk-0\/eviction .*"uid":"uid-zk-0"/]],
  ['a repeated restart leaves a pod that ends already', restart, { deletionTimestamp: createdAt }, []],
  ['a repeated restart leaves the next pod', restart, { uid: 'next' }, []],
  ['a repeated rebuild leaves the next pod', rebuild, { uid: 'next' }, []],
])('%s', async (_, action, metadata, requests) => {
  const pods = [claimedPod('zk-0', starting, metadata), claimedPod('zk-1'), claimedPod('zk-2')];
  const { hosts, signal, say, changes } = standInSet(setObject(), pods);
  const context = { id: 'test', outputs: {}, instance: 'uid-zk-0', signal, say };
  expect(await actOnPod(hosts, action, context)).toMatchObject({ kind: 'unknown' });
  expect(changes()).toEqual(requests.map((request) => expect.stringMatching(request) as unknown));
});

test.each([
  ['asks for fewer replicas', 'kept', 'unknown', [describeValues({ replicas: 3, list: list(3) })]],
  ['does not ask to end a pod whose claim is deleted', 'deleted', 'failed', []],
] as const)('the rollback of a growth %s', async (_, claim, kind, expected) => {
  const set = setObject({ replicas: 4, template: { spec: specWith(3) } });
  const pods = [3, 3, 3, 5].map((listed, n) => claimedPod(`zk-${n}`, {}, {}, listed));
  const { hosts, signal, say, changes } = standInSet(set, pods, claim);
  const requests: string[] = [];
  const outcome = await actOnPod(
    { ...hosts, resize: { small: list(3), large: list(5) } },
    { kind: 'fence', address: 'zk-3' },
    {
      id: 'test',
      outputs: {},
      signal,
      say,
      pauseRequested: () => true,
      request: (text) => void requests.push(text),
    },
  );
  expect(outcome).toMatchObject({ kind });
  expect(requests).toEqual(expected.map((values) => expect.stringContaining(values) as unknown));
  expect(changes()).toEqual([]);
});

const restarted = {
  containerStatuses: containerIn({ running: { startedAt: createdAt } }, { restartCount: 1 }),
};

test.each([
  ['ends the journalled server, after a dry run of the eviction', {}, {}, 1],
  ['leaves the next container', restarted, {}, 0],
  ['leaves the next pod', starting, { uid: 'next' }, 0],
  ['waits for a container that has ended already', starting, {}, 0],
])('--keep-pods %s', async (_, status, metadata, kills) => {
  const pods = [claimedPod('zk-0', status, metadata), claimedPod('zk-1'), claimedPod('zk-2')];
  const { hosts, signal, say, changes } = standInSet(setObject(), pods);
  const scripts = vi.spyOn(hosts.transport, 'run');
  const context = { id: 'test', outputs: {}, instance: 'uid-zk-0/0', signal, say };
  expect(await actOnPod({ ...hosts, kept: { kind: 'all' } }, restart, context)).toMatchObject({
    kind: 'unknown',
  });
  expect(scripts).toHaveBeenCalledTimes(kills);
  expect(changes()).toEqual(kills === 0 ? [] : [expect.stringContaining('"dryRun":["All"]')]);
});

test.each([
  ['the plan has named it', ['zk-0'], 'r1'],
  ['its template has changed since the plan', [], 'r2'],
])('a restart that keeps other pods evicts a pod if %s', async (_, except, revision) => {
  const pods = [claimedPod('zk-0', starting), claimedPod('zk-1'), claimedPod('zk-2')];
  const { hosts, signal, say, changes } = standInSet(setObject({}, revision), pods);
  const context = { id: 'test', outputs: {}, instance: 'uid-zk-0/0', signal, say };
  await actOnPod({ ...hosts, kept: { kind: 'unchanged', except } }, restart, context);
  expect(changes()).toEqual([expect.stringMatching(/zk-0\/eviction (?!.*dryRun)/)]);
});
