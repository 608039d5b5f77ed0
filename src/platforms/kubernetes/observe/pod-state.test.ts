// The lab has one node and no limits, so it can't show all of these. Their statuses follow the sources of Kubernetes.

import { expect, test } from 'vitest';
import {
  conditions,
  containerIn,
  createdAt,
  podObject,
  setObject,
  viewOf,
} from '../../../../test/support/kubernetes-objects.js';
import { hasOldTemplate, holdKey, podState } from './pod-state.js';

const notReady = conditions('False');
const waiting = (reason: string, rest: object = {}) => ({
  conditions: notReady,
  containerStatuses: containerIn({ waiting: { reason } }, rest),
});
const ended = {
  phase: 'Failed',
  conditions: notReady,
  containerStatuses: containerIn({ terminated: { exitCode: 143 } }),
};
const held = { deletionTimestamp: createdAt, finalizers: [holdKey] };

test.each([
  ['runs', 'a usual pod', {}, {}, 0],
  ['changes', 'a new pod', waiting('ContainerCreating'), {}, 0],
  ['stuck', 'a pod that never gets its volume', waiting('ContainerCreating'), {}, 600_000],
  ['stuck', 'a pod without its image', waiting('ImagePullBackOff'), {}, 0],
  [
    'crashed',
    'a crash loop',
    waiting('CrashLoopBackOff', { lastState: { terminated: { exitCode: 1 } } }),
    {},
    0,
  ],
  ['held', 'an ended pod with our finalizer', ended, held, 600_000],
  ['changes', 'a pod with our finalizer that still runs', {}, held, 0],
  ['unreported', 'a pod with our finalizer that never ends', {}, held, 600_000],
  ['unreported', 'a pod on a silent node', { conditions: conditions('False', 'True') }, {}, 0],
  ['unreported', 'a held pod that has failed without a word from its node', { phase: 'Failed' }, held, 0],
])('%s: %s', (kind, _, status, metadata, afterMs) => {
  const view = viewOf(setObject(), [podObject('zk-0', status, metadata)], afterMs);
  expect(podState(view, 'zk-0', 'zookeeper').kind).toBe(kind);
});

test('under OrderedReady, a missing pod names the one that it waits for', () => {
  const view = viewOf(setObject({ podManagementPolicy: 'OrderedReady' }), [
    podObject('zk-0', ended, held),
    podObject('zk-1'),
  ]);
  expect(podState(view, 'zk-2', 'zookeeper')).toEqual({
    kind: 'absent',
    reason: expect.stringContaining('until zk-0 is Ready') as unknown,
  });
});

test('below a partition, a new pod would get the same template', () => {
  const view = viewOf(
    setObject({ updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 2 } } }, 'r2'),
  );
  expect([...view.pods.keys()].filter((pod) => hasOldTemplate(view, pod))).toEqual(['zk-2']);
});
