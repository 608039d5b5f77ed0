import { expect, test } from 'vitest';
import { conditions, setObject, specWith } from '../../../../test/support/kubernetes-objects.js';
import { claimedPod, standInSet } from '../../../../test/support/stand-in-set.js';
import { describeValues } from '../../../planner/route/resize-stages.js';
import { actOnPod } from './act-on-pod.js';

const list = (length: number) => Array.from({ length }, (_, n) => ({ id: n + 1, address: `zk-${n}` }));
const step = { id: 'test', outputs: {}, instance: 'uid-zk-0', fullStopTo: list(3) };
const stop = { kind: 'stop', address: 'zk-0', isInUse: true } as const;

test.each([
  ['the first stop asks the budget', 'Parallel', 'True', [/"finalizers"/, /zk-0\/eviction/]],
  ['a later stop deletes', 'Parallel', 'False', [/"finalizers"/, /^delete .*"uid":"uid-zk-0"/]],
  ['no pod stops under OrderedReady', 'OrderedReady', 'True', []],
])('%s', async (_, podManagementPolicy, ready, requests) => {
  const pods = [
    claimedPod('zk-0'),
    claimedPod('zk-1', { conditions: conditions(ready) }),
    claimedPod('zk-2'),
  ];
  const { hosts, signal, say, changes } = standInSet(setObject({ podManagementPolicy }), pods);
  await actOnPod(hosts, stop, { ...step, signal, say });
  expect(changes()).toEqual(requests.map((request) => expect.stringMatching(request) as unknown));
});

test.each([
  ['a growth asks for its list before the first stop', 3, 5, stop, [{ replicas: 3, list: list(5) }]],
  ['no pod leaves below one that is left', 5, 3, { ...stop, kind: 'retire', address: 'zk-3' }, []],
] as const)('%s', async (_, replicas, to, action, expected) => {
  const set = setObject({ replicas, template: { spec: specWith(replicas) } });
  const pods = list(replicas).map(({ address }) => claimedPod(address, {}, {}, replicas));
  const { hosts, signal, changes } = standInSet(set, pods);
  const requests: string[] = [];
  await actOnPod({ ...hosts, resize: { small: list(3), large: list(5) } }, action, {
    ...step,
    fullStopTo: list(to),
    signal,
    pauseRequested: () => true,
    request: (text) => void requests.push(text),
  });
  expect(requests).toEqual(
    expected.map((values) => expect.stringContaining(describeValues(values)) as unknown),
  );
  expect(changes()).toEqual([]);
});
