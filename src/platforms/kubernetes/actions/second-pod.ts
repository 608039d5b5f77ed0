// A second pod on the claims of a member. It has the image and the user of the server, and only sleeps. It has no label, so
// no Service, budget or StatefulSet counts it.

import { hostFault, type HostProblem } from '../../../engine/contract/host-problem.js';
import type { Address } from '../../../model/ensemble.js';
import {
  type ApiAnswer,
  apiPath,
  type ApiReach,
  askApi,
  dryRunWords,
  requestRemedy,
} from '../api/kubectl.js';
import { type Pod, podSchema } from '../api/objects.js';
import type { SetCluster } from '../cluster-file.js';
import { mountOf } from '../examine/set-obstacles.js';

/**
 * `write`: the member's pod is held. `read`: it need not be, because the claims are mounted read-only. `read-small`: the same
 * without requests, so that the pod also fits on a full node. `keep`: it need not be held either, because only a copy is written.
 */
export type SecondPodUse = 'write' | 'read' | 'read-small' | 'keep';

/** If this process dies, the pod ends by itself after this time. The copy of a recovery can take hours. */
const lifeSeconds = { write: 24 * 3600, read: 3600 };

export function secondPodName(address: Address): string {
  return `${address}-succession`;
}

/** Why no second pod can start for this member. Null: the API server would accept one. Changes nothing. */
export async function trySecondPod(
  cluster: SetCluster,
  pod: Pod,
  api: ApiReach,
): Promise<HostProblem | null> {
  const { name } = pod.metadata;
  if (dataMounts(cluster, pod).some(({ subPathExpr }) => subPathExpr !== undefined))
    return hostFault(
      name,
      'its data are mounted with subPathExpr, so a second pod could get another folder',
      'mount them with subPath',
    );
  const answer = await askApi(
    api,
    'create',
    apiPath(api.place, 'pods?dryRun=All'),
    podSchema,
    secondPodFor(cluster, pod, 'write'),
  );
  // An interrupted rebuild has left one, which the next one deletes.
  if (answer.kind === 'answered' || answer.cause === 'conflict') return null;
  return hostFault(
    name,
    dryRunWords('a second pod on its claim', answer, 'would be refused'),
    requestRemedy(answer, 'ask for the right or the quota to create that pod'),
  );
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

/** The held pod owns it, so Kubernetes deletes it if somebody removes the finalizer by hand. */
function secondPodFor(cluster: SetCluster, pod: Pod, use: SecondPodUse): object {
  const { name, uid } = pod.metadata;
  const {
    containers,
    volumes,
    serviceAccountName,
    imagePullSecrets,
    nodeSelector,
    securityContext,
    tolerations,
  } = pod.spec;
  const own = containers.find((container) => container.name === cluster.found.container);
  const readOnly = use === 'read' || use === 'read-small';
  const volumeMounts = dataMounts(cluster, pod).map((mount) => ({ ...mount, readOnly }));
  const claims = volumes
    .filter((volume) => volumeMounts.some((mount) => mount.name === volume.name))
    .map((volume) => ({ ...volume, persistentVolumeClaim: { ...volume.persistentVolumeClaim, readOnly } }));
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: secondPodName(name), ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid }] },
    spec: {
      restartPolicy: 'Never',
      terminationGracePeriodSeconds: 1,
      automountServiceAccountToken: false,
      serviceAccountName,
      imagePullSecrets,
      nodeSelector,
      securityContext,
      tolerations,
      // Most volumes can be attached to only one node, and a pod that is not deleted keeps them there.
      nodeName:
        use !== 'write' && pod.metadata.deletionTimestamp === undefined ? pod.spec.nodeName : undefined,
      volumes: claims,
      containers: [
        {
          name: own?.name,
          image: own?.image,
          imagePullPolicy: own?.imagePullPolicy,
          resources: use === 'read-small' ? undefined : own?.resources,
          securityContext: own?.securityContext,
          command: ['sleep', String(lifeSeconds[readOnly ? 'read' : 'write'])],
          volumeMounts,
        },
      ],
    },
  };
}
