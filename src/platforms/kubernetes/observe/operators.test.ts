import { afterEach, expect, test, vi } from 'vitest';
import { setObject, storedSet, viewOf } from '../../../../test/support/kubernetes-objects.js';
import * as kubectl from '../api/kubectl.js';
import { operatorOwner, pauseReader } from './operators.js';

afterEach(() => void vi.restoreAllMocks());

const place = { ...storedSet().kubernetes, namespace: 'data' };
const pravega = { apiVersion: 'zookeeper.pravega.io/v1beta1', kind: 'ZookeeperCluster', name: 'zk' };
const stackable = { ...pravega, apiVersion: 'zookeeper.stackable.tech/v1alpha1' };
const strimzi = { apiVersion: 'kafka.strimzi.io/v1beta2', kind: 'Kafka', name: 'events' };
const other = { apiVersion: 'example.test/v1', kind: 'Ensemble', name: 'zk' };

/** The API server has these objects by their paths, and forbids all others. */
function pauseOf(owner: typeof other, objects: Record<string, object>) {
  vi.spyOn(kubectl, 'askApi').mockImplementation(async (_api, _verb, path, schema) =>
    path in objects
      ? kubectl.parseApiAnswer(JSON.stringify(objects[path]), schema)
      : { kind: 'failed', cause: 'forbidden', reason: 'no Role' },
  );
  return pauseReader(place, owner)(new AbortController().signal);
}

test.each([
  [strimzi, false, true],
  [other, true, true],
  [other, false, false],
])('%o with controller: %s is the resource of an operator: %s', (owner, controller, expected) => {
  const metadata = { name: 'zk', uid: 'set', ownerReferences: [{ ...owner, uid: 'owner', controller }] };
  expect(operatorOwner(viewOf({ ...setObject(), metadata }).set)).toEqual(expected ? owner : undefined);
});

const confirmed = (status: string) => ({ conditions: [{ type: 'ReconciliationPaused', status }] });

test.each([
  [true, confirmed('True'), 'paused'],
  [true, confirmed('False'), 'running'],
  [true, undefined, 'running'],
  [false, confirmed('True'), 'running'],
])('a resource that asks for a pause (%s), with the status %j, is %s', async (isAsked, status, state) => {
  const annotations = { 'strimzi.io/pause-reconciliation': String(isAsked) };
  const spec = { clusterOperation: { reconciliationPaused: isAsked } };
  const objects = {
    '/apis/kafka.strimzi.io/v1beta2/namespaces/data/kafkas/events': { metadata: { annotations }, status },
    '/apis/zookeeper.stackable.tech/v1alpha1/namespaces/data/zookeeperclusters/zk': {
      metadata: {},
      spec,
      status,
    },
  };
  expect(await pauseOf(strimzi, objects)).toMatchObject({ state });
  expect(await pauseOf(stackable, objects)).toMatchObject({ state });
});

test.each([pravega, strimzi, stackable, other])(
  'without a right, %o is not seen to be paused',
  async (owner) => {
    expect(await pauseOf(owner, {})).toMatchObject({ state: 'unseen' });
  },
);

function deployment(
  namespace: string,
  watched: object,
  [wanted, present] = [0, 0],
  command = ['zookeeper-operator'],
) {
  const containers = [{ command, env: [{ name: 'WATCH_NAMESPACE', ...watched }] }];
  return {
    metadata: { name: 'operator', namespace },
    spec: { replicas: wanted, template: { spec: { containers } } },
    status: { replicas: present },
  };
}

const ownNamespace = { valueFrom: { fieldRef: { fieldPath: 'metadata.namespace' } } };

test.each([
  ['for all namespaces', [deployment('system', {})], 'paused'],
  ['that runs', [deployment('system', { value: 'a, data' }, [1, 0])], 'running'],
  ['whose pod is left', [deployment('system', {}, [0, 1])], 'running'],
  ['for other namespaces', [deployment('system', { value: 'a,b' }), deployment('a', ownNamespace)], 'unseen'],
  [
    'beside another program',
    [deployment('data', ownNamespace), deployment('a', {}, [1, 1], ['x'])],
    'paused',
  ],
  ['beside a second one', [deployment('data', ownNamespace), deployment('system', {}, [1, 1])], 'unseen'],
])('Pravega’s Deployment %s', async (_, items, state) => {
  expect(await pauseOf(pravega, { '/apis/apps/v1/deployments': { items } })).toMatchObject({ state });
});

test('a Role is enough for a Deployment in the same namespace', async () => {
  const items = [deployment('data', ownNamespace)];
  const { state, start } = await pauseOf(pravega, { '/apis/apps/v1/namespaces/data/deployments': { items } });
  expect(state).toBe('paused');
  expect(start.command).toMatch(/--namespace.data scale deployment\/operator --replicas=1$/);
});
