// A StatefulSet and its pods as the API server of Kubernetes 1.34 answers, without the fields that Succession ignores.

import { readFileSync } from 'node:fs';
import { podSchema, statefulSetSchema } from '../../src/platforms/kubernetes/api/objects.js';
import type { SetView } from '../../src/platforms/kubernetes/api/read-set.js';
import { parseSetFile, type SetCluster } from '../../src/platforms/kubernetes/cluster-file.js';

/** The copy of the cluster file that a real run has kept. */
export function storedSet(): SetCluster {
  const text = readFileSync(new URL('../fixtures/kubernetes/cluster.yaml', import.meta.url), 'utf8');
  const file = parseSetFile(text, 'cluster.yaml');
  if (!file.ok || file.value.found === undefined) throw new Error('the stored cluster file does not open');
  return { ...file.value, found: file.value.found };
}

export const createdAt = '2026-12-30T03:38:07Z';

export function specWith(servers = 3, mountPath = '/data') {
  const value = Array.from({ length: servers }, (_, n) => `zk-${n}.zk-headless`).join(' ');
  const server = {
    name: 'zookeeper',
    image: 'zookeeper:3',
    env: [{ name: 'SERVERS', value }],
    volumeMounts: [{ name: 'data', mountPath }],
  };
  return { containers: [server], nodeName: 'node' };
}

export function setObject(spec: object = {}, updateRevision = 'r1') {
  return {
    metadata: { name: 'zk', uid: 'set' },
    spec: {
      replicas: 3,
      podManagementPolicy: 'Parallel',
      updateStrategy: { type: 'OnDelete' },
      selector: { matchLabels: { app: 'zk' } },
      template: { spec: specWith() },
      volumeClaimTemplates: [{ metadata: { name: 'data' } }],
      ...spec,
    },
    status: { updateRevision },
  };
}

export const conditions = (ready: string, containersReady = ready) => [
  { type: 'Ready', status: ready },
  { type: 'ContainersReady', status: containersReady },
];

export const containerIn = (state: object, rest: object = {}) => [
  { name: 'zookeeper', restartCount: 0, state, ...rest },
];

export function podObject(name: string, status: object = {}, metadata: object = {}) {
  return {
    metadata: {
      name,
      uid: `uid-${name}`,
      creationTimestamp: createdAt,
      labels: { 'controller-revision-hash': 'r1' },
      ...metadata,
    },
    spec: specWith(),
    status: {
      phase: 'Running',
      conditions: conditions('True'),
      containerStatuses: containerIn({ running: { startedAt: createdAt } }),
      ...status,
    },
  };
}

export function viewOf(
  set: unknown = setObject(),
  pods: readonly unknown[] = ['zk-0', 'zk-1', 'zk-2'].map((name) => podObject(name)),
  afterMs = 10_000,
): SetView {
  const parsed = pods.map((pod) => podSchema.parse(pod));
  return {
    set: statefulSetSchema.parse(set),
    pods: new Map(parsed.map((pod) => [pod.metadata.name, pod])),
    nowMs: Date.parse(createdAt) + afterMs,
  };
}
