// A second pod on the claims of a member. It has the image and the user of the server, and only sleeps. It lacks the member's
// labels, so no Service, budget or StatefulSet counts it.

import { hostProblem, type HostProblem } from '../../../engine/contract/host-problem.js';
import type { Address } from '../../../model/ensemble.js';
import {
  type ApiAnswer,
  type ApiFailure,
  apiPath,
  type ApiReach,
  askApi,
  noAnswerRemedy,
} from '../api/kubectl.js';
import { type Pod, type PodContainer, podSchema, type StatefulSet } from '../api/objects.js';
import type { SetCluster } from '../cluster-file.js';
import { mountOf } from '../observe/set-obstacles.js';

/**
 * `write`: the member's pod is held. `read`: it need not be, because the claims are mounted read-only. `read-small`: the same
 * without requests, so that the pod also fits on a full node. `keep`: it need not be held either, because only a copy is written.
 * `count`: it has no claims, and only tries a quota.
 */
export type SecondPodUse = 'write' | 'read' | 'read-small' | 'keep' | 'count';

/** If this process dies, the pod ends by itself after this time. The copy of a recovery can take hours. */
const lifeSeconds = { write: 24 * 3600, read: 3600 };

export function secondPodName(address: Address): string {
  return `${address}-succession`;
}

/** Why this member must not get a second pod. Pure. */
export function secondPodProblem(cluster: SetCluster, set: StatefulSet, pod: Pod): HostProblem | null {
  const { name } = pod.metadata;
  if (dataMounts(cluster, pod).some(({ subPathExpr }) => subPathExpr !== undefined))
    return hostProblem(
      name,
      'its data are mounted with subPathExpr, so a second pod could get another folder',
      'mount them with subPath',
    );
  const selector = Object.entries(set.spec.selector.matchLabels);
  const labels = cluster.kubernetes.secondPod?.labels ?? {};
  if (selector.length === 0 || selector.some(([key, value]) => labels[key] !== value)) return null;
  return hostProblem(
    'the cluster file',
    'kubernetes.secondPod.labels match the selector of the StatefulSet, so Services would send clients to a second pod',
    `give one of these labels another value: ${selector.map(([key]) => key).join(', ')}`,
  );
}

export function secondPodRemedy({ cause }: ApiFailure): string {
  return cause === 'no-answer'
    ? noAnswerRemedy
    : 'ask for the right or the quota to create that pod. If a rule demands labels, annotations or resources, set them under kubernetes.secondPod in the cluster file';
}

export function createSecondPod(
  cluster: SetCluster,
  pod: Pod,
  api: ApiReach,
  use: SecondPodUse,
): Promise<ApiAnswer<Pod>> {
  return askApi(api, 'create', apiPath(api.place, 'pods'), podSchema, secondPodFor(cluster, pod, use));
}

export function readSecondPod(api: ApiReach, address: Address): Promise<ApiAnswer<Pod>> {
  return askApi(api, 'get', apiPath(api.place, `pods/${secondPodName(address)}`), podSchema);
}

/** Whether Succession has created `second` for a pod with this name. Another pod can have that name by chance. */
export function isSecondPodOf({ metadata }: Pod, address: Address): boolean {
  return metadata.ownerReferences.some(({ kind, name }) => kind === 'Pod' && name === address);
}

export function dataMounts(
  { found: { container, servers } }: SetCluster,
  { spec }: Pod,
): Pod['spec']['containers'][number]['volumeMounts'] {
  const own = spec.containers.find(({ name }) => name === container);
  const folders = servers === null ? [] : [servers.dataDirectory, servers.dataLogDirectory];
  return [
    ...new Set(
      folders
        .flatMap((folder) => [folder, `${folder}/version-2`])
        .flatMap((path) => mountOf(own, path) ?? []),
    ),
  ];
}

export function secondPodResources(
  { kubernetes, found }: SetCluster,
  { spec }: Pod,
  use: SecondPodUse,
): PodContainer['resources'] {
  const own = spec.containers.find(({ name }) => name === found.container);
  return kubernetes.secondPod?.resources ?? (use === 'read-small' ? undefined : own?.resources);
}

const meshOptOuts = new Set(['sidecar.istio.io/inject=false', 'linkerd.io/inject=disabled']);

/** The labels or annotations that keep a member out of a service mesh. */
function optOutsIn(all: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(Object.entries(all).filter((pair) => meshOptOuts.has(pair.join('='))));
}

/** The held pod owns it, so Kubernetes deletes it if somebody removes the finalizer by hand. */
export function secondPodFor(cluster: SetCluster, pod: Pod, use: SecondPodUse): object {
  const seconds = lifeSeconds[isReadOnly(use) ? 'read' : 'write'];
  return secondPodRunning(cluster, pod, use, ['sleep', String(seconds)]);
}

function isReadOnly(use: SecondPodUse): boolean {
  return use === 'read' || use === 'read-small';
}

/** {@link secondPodFor}, with another command than `sleep`. */
export function secondPodRunning(
  cluster: SetCluster,
  pod: Pod,
  use: SecondPodUse,
  command: readonly string[],
): object {
  const { name, uid, labels, annotations } = pod.metadata;
  const { secondPod } = cluster.kubernetes;
  const {
    containers,
    volumes,
    serviceAccountName,
    imagePullSecrets,
    nodeSelector,
    securityContext,
    tolerations,
    affinity,
    priorityClassName,
    runtimeClassName,
  } = pod.spec;
  const own = containers.find((container) => container.name === cluster.found.container);
  const readOnly = isReadOnly(use);
  // Most volumes can be attached to only one node, and a pod that is not deleted keeps them there.
  const isPinned = (readOnly || use === 'keep') && pod.metadata.deletionTimestamp === undefined;
  const volumeMounts =
    use === 'count' ? [] : dataMounts(cluster, pod).map((mount) => ({ ...mount, readOnly }));
  const claims = volumes
    .filter((volume) => volumeMounts.some((mount) => mount.name === volume.name))
    .map((volume) => ({ ...volume, persistentVolumeClaim: { ...volume.persistentVolumeClaim, readOnly } }));
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: secondPodName(name),
      labels: { ...optOutsIn(labels), ...secondPod?.labels },
      annotations: { ...optOutsIn(annotations), ...secondPod?.annotations },
      ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid }],
    },
    spec: {
      restartPolicy: 'Never',
      terminationGracePeriodSeconds: 1,
      automountServiceAccountToken: false,
      serviceAccountName,
      imagePullSecrets,
      nodeSelector,
      securityContext,
      tolerations,
      runtimeClassName,
      // A pod that only counts must not displace another one.
      priorityClassName: use === 'count' ? undefined : priorityClassName,
      ...(isPinned ? { nodeName: pod.spec.nodeName } : { affinity }),
      volumes: claims,
      containers: [
        {
          name: own?.name,
          image: own?.image,
          imagePullPolicy: own?.imagePullPolicy,
          resources: secondPodResources(cluster, pod, use),
          securityContext: own?.securityContext,
          command,
          volumeMounts,
        },
      ],
    },
  };
}
