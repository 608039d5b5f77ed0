// What a pod reads when it is created, and whether a new pod would read the same. Pure.
//
// A new container is not enough for these inputs. Init containers and sidecars do not run again, and Bitnami's start script
// keeps the zoo.cfg that it finds on its emptyDir.

import * as z from 'zod';
import type { Pod, PodSpec } from '../api/objects.js';

export interface PodInput {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  /** A pod also starts without it. */
  readonly isOptional: boolean;
  /** No container starts without these. */
  readonly keys: readonly string[];
}

/** Each ConfigMap and Secret once. The volume of the service account is left out: the kubelet keeps that up to date. */
export function inputsOf({ containers, initContainers, volumes }: PodSpec): readonly PodInput[] {
  const all = [...initContainers, ...containers];
  const inVolumes = volumes
    .filter(({ name }) => !name.startsWith('kube-api-access-'))
    .flatMap(({ configMap, secret, projected }) => [
      { configMap, secret: secret && { ...secret, name: secret.secretName } },
      ...(projected?.sources ?? []),
    ]);
  const sources = [
    ...all.flatMap(({ envFrom = [] }) =>
      envFrom.map((from) => ({ configMap: from.configMapRef, secret: from.secretRef })),
    ),
    ...all.flatMap(({ env }) =>
      env.map(({ valueFrom }) => ({
        configMap: valueFrom?.configMapKeyRef,
        secret: valueFrom?.secretKeyRef,
      })),
    ),
    ...inVolumes,
  ];
  const inputs = sources.flatMap(({ configMap, secret }) =>
    (
      [
        ['ConfigMap', configMap],
        ['Secret', secret],
      ] as const
    ).flatMap(([kind, source]) => (source === undefined ? [] : [{ ...source, kind }])),
  );
  return [...Map.groupBy(inputs, ({ kind, name }) => `${kind}/${name}`).values()].flatMap((uses) => {
    const needed = uses.filter(({ optional }) => optional !== true);
    const keys = needed.flatMap(({ key = [], items = [] }) => [key, items.map((item) => item.key)].flat());
    return uses.slice(0, 1).map(({ kind, name }) => ({ kind, name, isOptional: needed.length === 0, keys }));
  });
}

const keysSchema = z
  .record(z.string(), z.unknown())
  .default({})
  .transform((values) => Object.keys(values));

/** No value of a Secret is kept. */
export const podInputSchema = z.object({
  data: keysSchema,
  binaryData: keysSchema,
  metadata: z.object({
    creationTimestamp: z.string(),
    resourceVersion: z.string(),
    managedFields: z.array(z.object({ time: z.string().default('') })).default([]),
  }),
});

/**
 * Whether the ConfigMap or Secret was written after `pod` was created. `managedFields` have the time of each writer's last change,
 * but not that of a change which only removes keys. The version shows such a change for as long as the pod itself is not
 * updated: all objects in one etcd take their versions from one counter. If they do not, the result is only a needless new pod.
 */
export function changeSince(
  pod: Pod,
  { metadata: { creationTimestamp, resourceVersion, managedFields } }: z.infer<typeof podInputSchema>,
): 'changed' | 'unchanged' | 'not-recorded' {
  const createdMs = Date.parse(pod.metadata.creationTimestamp);
  const times = [creationTimestamp, ...managedFields.map(({ time }) => time)];
  const isNewer = Number(resourceVersion) > Number(pod.metadata.resourceVersion);
  if (isNewer || times.some((time) => Date.parse(time) > createdMs)) return 'changed';
  return managedFields.length === 0 ? 'not-recorded' : 'unchanged';
}

/** Says what a new pod fetches from a place that we can't read. Null: nothing. `server`: the container of the server. */
export function unseenInputOf({ spec }: Pod, template: PodSpec, server: string): string | null {
  const named = new Set([...template.initContainers, ...template.containers].map(({ name }) => name));
  const others = [...spec.initContainers, ...spec.containers].filter(({ name }) => name !== server);
  const injected = others.find(({ name }) => !named.has(name));
  if (injected !== undefined) return `a webhook adds the container ${injected.name}, which can have changed`;
  const pulled = others.find(
    ({ image, imagePullPolicy }) => imagePullPolicy === 'Always' && !image.includes('@'),
  );
  if (pulled !== undefined) return `only a new pod pulls the image of ${pulled.name} again`;
  const provided = spec.volumes.find(({ csi, image }) => (csi ?? image) !== undefined);
  return provided === undefined ? null : `only a new pod fetches the volume ${provided.name} again`;
}
