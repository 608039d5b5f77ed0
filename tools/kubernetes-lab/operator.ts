// A small controller that stands in for an operator of ZooKeeper. Its resource, its owner reference and its pause are those of
// the real one. It differs from all three real ones in this:
//
// - It runs in the process of the test, and polls. Pravega's Deployment exists, but its pod never starts.
// - It adopts the StatefulSet of the lab's chart, and writes only the replicas, the update strategy and one annotation of the
//   template. So the pods have neither the scripts, nor the TLS, nor the dynamic server lists of the real images.
// - As Strimzi, it deletes one outdated pod in each round. The real one first waits until the former pod is Ready.

import { setTimeout } from 'node:timers/promises';
import * as z from 'zod';
import type { KubernetesLab } from './lab.js';

const makers = {
  pravega: {
    group: 'zookeeper.pravega.io',
    version: 'v1beta1',
    kind: 'ZookeeperCluster',
    strategy: 'RollingUpdate',
  },
  strimzi: { group: 'kafka.strimzi.io', version: 'v1beta2', kind: 'Kafka', strategy: 'OnDelete' },
  stackable: {
    group: 'zookeeper.stackable.tech',
    version: 'v1alpha1',
    kind: 'ZookeeperCluster',
    strategy: 'RollingUpdate',
  },
} as const;

export type Maker = keyof typeof makers;

/** What the resource asks for. Another `revision` makes all pods outdated. */
export interface Wanted {
  readonly replicas?: number;
  readonly revision?: string;
}

export interface LabOperator {
  /** Changes the resource. */
  readonly want: (wanted: Wanted) => Promise<void>;
  /** Ends a pause, as a colleague or a tool for GitOps would, and returns after the next round. */
  readonly wake: () => Promise<void>;
  /** Lets this service account of the namespace see the pause. */
  readonly showTo: (account: string) => Promise<void>;
  /** Rejects if a round has failed. */
  readonly end: () => Promise<void>;
}

const annotations = z.record(z.string(), z.string()).default({});

const resourceSchema = z.object({
  metadata: z.object({ annotations }),
  spec: z.object({
    replicas: z.int(),
    revision: z.string().optional(),
    clusterOperation: z.object({ reconciliationPaused: z.boolean() }).optional(),
  }),
});

const podsSchema = z.object({
  items: z.array(
    z.object({
      metadata: z.object({ name: z.string(), annotations, deletionTimestamp: z.string().optional() }),
    }),
  ),
});

const roundMs = 2000;

/** Creates the resource `zk`, gives it the StatefulSet `zk`, and begins to reconcile. */
export async function startOperator(
  lab: KubernetesLab,
  namespace: string,
  maker: Maker,
): Promise<LabOperator> {
  const { group, version, kind, strategy } = makers[maker];
  const plural = `${kind.toLowerCase()}s`;
  const [resource, apiVersion] = [`${plural}.${group}/zk`, `${group}/${version}`];
  const kubectl = (...args: string[]): Promise<string> => lab.admin(['kubectl', '-n', namespace, ...args]);
  const apply = (object: object): Promise<string> =>
    lab.admin(['kubectl', 'apply', '-f', '-', '-o', 'jsonpath={.metadata.uid}'], JSON.stringify(object));
  const patch = (name: string, change: object, ...options: string[]): Promise<string> =>
    kubectl('patch', name, '--type=merge', '-p', JSON.stringify(change), ...options);
  const home = `${namespace}-operator`;
  const onDeployment = (verb: string, ...options: string[]): Promise<string> =>
    lab.admin(['kubectl', '-n', home, verb, 'deployment/solr-operator-zookeeper-operator', ...options]);

  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  await apply({
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name: version, served: true, storage: true, schema, subresources: { status: {} } }],
    },
  });
  await kubectl('wait', `crd/${plural}.${group}`, '--for=condition=Established');
  const uid = await apply({ apiVersion, kind, metadata: { name: 'zk', namespace }, spec: { replicas: 3 } });
  const ownerReferences = [{ apiVersion, kind, name: 'zk', uid, controller: maker !== 'strimzi' }];
  await patch('statefulset/zk', { metadata: { ownerReferences } });
  if (maker === 'pravega') {
    await kubectl('create', 'namespace', home);
    await apply(pravegaDeployment(home, namespace));
  }

  const round = async (): Promise<void> => {
    const { metadata, spec } = resourceSchema.parse(JSON.parse(await kubectl('get', resource, '-o', 'json')));
    const isPaused = {
      pravega: async () => (await onDeployment('get', '-o', 'jsonpath={.spec.replicas}')) === '0',
      strimzi: async () => metadata.annotations['strimzi.io/pause-reconciliation'] === 'true',
      stackable: async () => spec.clusterOperation?.reconciliationPaused === true,
    };
    const paused = await isPaused[maker]();
    const conditions = [{ type: 'ReconciliationPaused', status: paused ? 'True' : 'False' }];
    if (maker !== 'pravega' && paused !== wasPaused)
      await patch(resource, { status: { conditions } }, '--subresource=status');
    wasPaused = paused;
    if (paused) return;
    const { replicas, revision } = spec;
    const template = revision === undefined ? {} : { template: { metadata: { annotations: { revision } } } };
    await patch('statefulset/zk', { spec: { replicas, updateStrategy: { type: strategy }, ...template } });
    if (maker !== 'strimzi') return;
    const { items } = podsSchema.parse(
      JSON.parse(await kubectl('get', 'pods', '-l', 'app=zk', '-o', 'json')),
    );
    const outdated = items.find(
      (pod) =>
        pod.metadata.annotations['revision'] !== revision && pod.metadata.deletionTimestamp === undefined,
    );
    if (outdated)
      await kubectl('delete', 'pod', outdated.metadata.name, '--wait=false', '--ignore-not-found');
  };

  let wasPaused: boolean | undefined;
  let last = Promise.resolve();
  const nextRound = (): Promise<void> => (last = last.then(round));
  await nextRound();
  const stop = new AbortController();
  const loop = (async () => {
    while (!stop.signal.aborted) await Promise.all([nextRound(), setTimeout(roundMs)]);
  })();
  // `end` reports the failure.
  loop.catch(() => undefined);

  return {
    want: async (spec) => {
      await patch(resource, { spec });
    },
    wake: async () => {
      if (maker === 'pravega') await onDeployment('scale', '--replicas=1');
      else if (maker === 'strimzi') await kubectl('annotate', resource, 'strimzi.io/pause-reconciliation-');
      else await patch(resource, { spec: { clusterOperation: null } });
      await nextRound();
    },
    showTo: async (account) => {
      const [role, rule] =
        maker === 'pravega'
          ? ['clusterrole', ['--verb=list', '--resource=deployments']]
          : ['role', ['--verb=get', `--resource=${plural}.${group}`]];
      await kubectl('create', role, home, ...rule);
      await kubectl(
        'create',
        `${role}binding`,
        home,
        `--${role}=${home}`,
        `--serviceaccount=${namespace}:${account}`,
      );
    },
    end: () => {
      stop.abort();
      return loop;
    },
  };
}

/** As Solr's chart names it. No node has the label. */
function pravegaDeployment(namespace: string, watched: string): object {
  const name = 'solr-operator-zookeeper-operator';
  const env = [{ name: 'WATCH_NAMESPACE', value: watched }];
  const containers = [{ name, image: 'localhost/pause:test', command: ['zookeeper-operator'], env }];
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace },
    spec: {
      selector: { matchLabels: { name } },
      template: { metadata: { labels: { name } }, spec: { nodeSelector: { operators: 'true' }, containers } },
    },
  };
}
