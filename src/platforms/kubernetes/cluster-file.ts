// The cluster file of a StatefulSet. It says where that is. The members and their settings are read from the cluster.

import { stringify } from 'yaml';
import * as z from 'zod';
import { parseClusterDocument } from '../../cluster-file/cluster-document.js';
import type { ServerPlace } from '../../cluster-file/cluster-identity.js';
import {
  absolutePath,
  clusterName,
  notifySchema,
  commandTimeoutSchema,
} from '../../cluster-file/cluster-keys.js';
import { isLine, lineRule, portKeys } from '../../cluster-file/server-keys.js';
import type { Address } from '../../model/ensemble.js';
import type { Checked } from '../../model/fault.js';
import { securitySchema } from '../../servers/host/access/security-keys.js';

/** RFC 1123. Such a name needs no quotes in a shell or a URL. */
export const objectName = z
  .string()
  .regex(
    /^[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?$/,
    'must be a name of Kubernetes: small letters, digits and dashes',
  );

const texts = z.record(z.string(), z.string()).optional();
const quantity = z
  .union([z.string(), z.number().transform(String)])
  .pipe(z.string().regex(/^\d+(?:\.\d+)?(?:[mkMGT]|[KMGT]i)?$/, 'must be a quantity, such as 250m or 512Mi'));
const quantities = z.record(z.string(), quantity).optional();

/** What the rules of a cluster can demand of the pod that reaches the disk of a stopped member. */
const secondPodSchema = z.strictObject({
  labels: texts,
  annotations: texts,
  /** Instead of those of the server's container. */
  resources: z.strictObject({ requests: quantities, limits: quantities }).optional(),
});

const placeSchema = z
  .strictObject({
    /** Instead of `KUBECONFIG` and `~/.kube/config`. */
    kubeconfig: absolutePath.optional(),
    context: z.string().min(1).refine(isLine, lineRule),
    namespace: objectName,
    statefulSet: objectName,
    /** The container of the server. Absent: the one in which a server is found. */
    container: objectName.optional(),
    /** For how long the DNS of the cluster keeps an answer. The default is that of kubeadm's CoreDNS. */
    dnsSeconds: z.int().min(0).max(120).default(30),
    secondPod: secondPodSchema.optional(),
  })
  .readonly();

/** Where a StatefulSet is. */
export type SetPlace = z.infer<typeof placeSchema>;

const serversSchema = z
  .strictObject({
    /** Empty: the jar does not name it. */
    version: z.string(),
    ...portKeys,
    configuration: absolutePath,
    dataDirectory: absolutePath,
    dataLogDirectory: absolutePath,
    workingDirectory: absolutePath,
    /** The few lines of `zoo.cfg` that decide how to observe a server. */
    settings: z.record(z.string(), z.string()).readonly(),
    /** For how long Java keeps the address of a name. -1: for ever. */
    cacheSeconds: z.number(),
  })
  .readonly();

/** What the servers of all pods have in common. */
export type PodServers = z.infer<typeof serversSchema>;

const ownerSchema = z.strictObject({ apiVersion: z.string(), kind: z.string(), name: z.string() }).readonly();

/** The resource whose operator manages a StatefulSet. */
export type SetOwner = z.infer<typeof ownerSchema>;

const foundSchema = z
  .strictObject({
    /** A StatefulSet that was created again under the same name has another one. */
    uid: z.string(),
    owner: ownerSchema.optional(),
    container: objectName,
    /** The pods that should exist, and those that exist or are listed besides. `names`: those on server lines. */
    pods: z
      .array(
        z
          .strictObject({
            address: objectName,
            id: z.int().min(0),
            isVoter: z.boolean(),
            names: z.array(z.string()).readonly(),
          })
          .readonly(),
      )
      .readonly(),
    /** Null: no server was read. */
    servers: serversSchema.nullable(),
    /** Why no server was read, although a container runs. */
    unread: z.string().optional(),
    /** Set if `unread` is a missing answer, which says nothing about the image or the rights. */
    isUnanswered: z.literal(true).optional(),
  })
  .readonly();

/** What discovery has read. */
export type FoundSet = z.infer<typeof foundSchema>;

const fileSchema = z
  .strictObject({
    schema: z.literal('succession.cluster/1'),
    name: clusterName,
    platform: z.literal('kubernetes'),
    kubernetes: placeSchema,
    zookeeper: z.strictObject({ credentialsFile: absolutePath.optional() }).readonly().optional(),
    security: securitySchema.optional(),
    commandTimeout: commandTimeoutSchema.optional(),
    notify: notifySchema.optional(),
    /** Only in the file of a run, which thus stays with the StatefulSet and the members that it began with. */
    found: foundSchema.optional(),
  })
  .readonly();

export type SetFile = z.infer<typeof fileSchema>;

/** A cluster file together with what discovery has read. */
export type SetCluster = SetFile & { readonly found: FoundSet };

/** Faults have `file:line`. */
export function parseSetFile(text: string, fileName: string): Checked<SetFile> {
  const noHosts = { kind: 'ip-or-host-name', lists: [], groups: [], clientPort: () => undefined } as const;
  const example = '`succession init --statefulset NAME` writes a file for a running ensemble.';
  return parseClusterDocument(text, fileName, fileSchema, noHosts, example);
}

export function renderSetFile(cluster: SetCluster): string {
  return stringify(cluster, { lineWidth: 0 });
}

/** Two namespaces, or two clusters, can both have a pod zk-0. */
export function placeOfPod(
  { kubeconfig, context, namespace }: Pick<SetPlace, 'kubeconfig' | 'context' | 'namespace'>,
  address: Address,
): ServerPlace {
  return { address, clientPort: null, route: JSON.stringify(['kubernetes', kubeconfig, context, namespace]) };
}
