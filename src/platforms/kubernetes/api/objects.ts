// The parts of Kubernetes' objects that Succession reads. Variables and commands of a container can hold passwords, so they
// never reach a message.

import * as z from 'zod';
import { objectName } from '../cluster-file.js';

const texts = z.record(z.string(), z.string()).default({});
const quantities = z.record(z.string(), z.string()).optional();
const listOf = <Item extends z.ZodType>(item: Item): z.ZodDefault<z.ZodArray<Item>> =>
  z.array(item).default([]);

const metadata = z.object({
  name: z.string(),
  uid: z.string(),
  creationTimestamp: z.string().default(''),
  resourceVersion: z.string().default(''),
  /** The end of the grace period. */
  deletionTimestamp: z.string().optional(),
  labels: texts,
  annotations: texts,
  finalizers: listOf(z.string()),
  ownerReferences: listOf(
    z.object({
      apiVersion: z.string().default(''),
      kind: z.string(),
      name: z.string(),
      uid: z.string(),
      controller: z.boolean().default(false),
    }),
  ),
});

const probe = z.object({
  initialDelaySeconds: z.int().default(0),
  periodSeconds: z.int().default(10),
  successThreshold: z.int().default(1),
});

/** A ConfigMap or a Secret. */
const source = z.object({
  name: z.string(),
  optional: z.boolean().optional(),
  /** The key of a variable, or the keys of a volume. */
  key: z.string().optional(),
  items: z.array(z.object({ key: z.string() })).optional(),
});

const container = z.object({
  name: objectName,
  image: z.string().default(''),
  imagePullPolicy: z.string().optional(),
  command: listOf(z.string()),
  args: listOf(z.string()),
  env: listOf(
    z.object({
      name: z.string(),
      value: z.string().default(''),
      valueFrom: z
        .object({
          configMapKeyRef: source.extend({ key: z.string() }).optional(),
          secretKeyRef: source.optional(),
        })
        .optional(),
    }),
  ),
  envFrom: z
    .array(
      z.object({
        prefix: z.string().optional(),
        configMapRef: source.optional(),
        secretRef: source.optional(),
      }),
    )
    .optional(),
  ports: listOf(z.object({ containerPort: z.int(), name: z.string().default('') })),
  startupProbe: probe.optional(),
  readinessProbe: probe.optional(),
  volumeMounts: listOf(
    z.object({
      name: z.string(),
      mountPath: z.string(),
      subPath: z.string().optional(),
      subPathExpr: z.string().optional(),
    }),
  ),
  resources: z.object({ requests: quantities, limits: quantities }).optional(),
  restartPolicy: z.string().optional(),
  securityContext: z.unknown().optional(),
});

const podSpec = z.object({
  containers: z.array(container).min(1),
  initContainers: listOf(container),
  volumes: listOf(
    z.object({
      name: z.string(),
      persistentVolumeClaim: z.object({ claimName: z.string() }).optional(),
      configMap: source.optional(),
      secret: source.omit({ name: true }).extend({ secretName: z.string() }).optional(),
      projected: z
        .object({ sources: listOf(z.object({ configMap: source.optional(), secret: source.optional() })) })
        .optional(),
      csi: z.object({}).optional(),
      image: z.object({}).optional(),
    }),
  ),
  nodeName: z.string().optional(),
  serviceAccountName: z.string().optional(),
  imagePullSecrets: z.unknown().optional(),
  affinity: z.object({ nodeAffinity: z.unknown().optional() }).optional(),
  priorityClassName: z.string().optional(),
  runtimeClassName: z.string().optional(),
  nodeSelector: z.unknown().optional(),
  securityContext: z.unknown().optional(),
  tolerations: z.unknown().optional(),
  readinessGates: listOf(z.unknown()),
});

const said = { reason: z.string().default(''), message: z.string().default('') };

const containerState = z
  .object({
    running: z.object({ startedAt: z.string().default('') }).optional(),
    waiting: z.object(said).optional(),
    terminated: z
      .object({ reason: said.reason, exitCode: z.int(), startedAt: z.string().nullish() })
      .optional(),
  })
  .default({});

const containerStatuses = listOf(
  z.object({ name: z.string(), restartCount: z.int(), state: containerState, lastState: containerState }),
);

export const podSchema = z.object({
  metadata,
  spec: podSpec,
  status: z.object({
    phase: z.string().default('Pending'),
    ...said,
    conditions: listOf(z.object({ type: z.string(), status: z.string(), ...said })),
    containerStatuses,
    initContainerStatuses: containerStatuses,
  }),
});

export const configMapSchema = z.object({ data: texts });

export const podListSchema = z.object({ items: z.array(podSchema) });

export const statefulSetSchema = z.object({
  metadata: metadata.extend({ generation: z.int().default(0) }),
  spec: z.object({
    replicas: z.int().min(0).max(255),
    ordinals: z.object({ start: z.int().min(0).default(0) }).default({ start: 0 }),
    podManagementPolicy: z.enum(['OrderedReady', 'Parallel']),
    updateStrategy: z.object({
      type: z.string(),
      rollingUpdate: z.object({ partition: z.int().default(0) }).default({ partition: 0 }),
    }),
    selector: z.object({ matchLabels: texts }),
    template: z.object({ spec: podSpec }),
    volumeClaimTemplates: listOf(
      z.object({
        metadata: z.object({ name: z.string() }),
        spec: z.object({ resources: z.object({ requests: texts }).optional() }).optional(),
      }),
    ),
    persistentVolumeClaimRetentionPolicy: z.object({ whenScaled: z.string().optional() }).optional(),
  }),
  status: z.object({ observedGeneration: z.int().default(0), updateRevision: z.string().default('') }),
});

/** `spec` has what another claim on the same volume needs. */
const claim = z.object({
  metadata,
  spec: z.object({
    accessModes: listOf(z.string()),
    resources: z.object({ requests: texts }).optional(),
    storageClassName: z.string().default(''),
    volumeMode: z.string().optional(),
    volumeName: z.string().optional(),
  }),
});

export const claimListSchema = z.object({ items: z.array(claim) });

export type Claim = Readonly<z.infer<typeof claim>>;
export type Pod = Readonly<z.infer<typeof podSchema>>;
export type PodSpec = Pod['spec'];
export type PodContainer = PodSpec['containers'][number];
export type StatefulSet = Readonly<z.infer<typeof statefulSetSchema>>;
