// The operators that own StatefulSets of ZooKeeper: how each is paused and started again, and how a pause shows.

import * as z from 'zod';
import { oneLine } from '../../../model/visible.js';
import {
  type ApiAnswer,
  type ApiFailure,
  apiPath,
  type ApiReach,
  askApi,
  kubectlLine,
} from '../api/kubectl.js';
import type { StatefulSet } from '../api/objects.js';
import type { SetOwner, SetPlace } from '../cluster-file.js';

/** What a person must do. Without `command`, that is not known. */
export interface Instruction {
  readonly words: string;
  readonly command?: string;
}

export interface Pause {
  /** `unanswered`: the API server may answer the next request. */
  readonly state: 'paused' | 'running' | 'unseen' | 'unanswered';
  /** What shows the state, as a clause. */
  readonly evidence: string;
  readonly pause: Instruction;
  readonly start: Instruction;
}

/** Read-only. */
export type ReadPause = (signal: AbortSignal) => Promise<Pause>;

/**
 * By the API group of the owner. The resources of Pravega and Stackable are both called ZookeeperCluster.
 *
 * - Pravega (0.2.15, which Solr's operator installs) has no pause. Each reconciliation overwrites the replicas, the template
 *   and the update strategy, so Kubernetes replaces the pods. It can delete the claims beyond the size.
 * - Strimzi deletes the pods itself. It can be paused from 0.22 on. From 0.30 on its default is a StrimziPodSet, and from 0.35
 *   on it has no StatefulSet.
 * - Stackable applies the StatefulSet, and can be paused from 23.4 on. The restarter of its commons-operator has no pause.
 */
const operators = new Map<string, (place: SetPlace, owner: SetOwner) => ReadPause>([
  ['zookeeper.pravega.io', pravegaDeployment],
  [
    'kafka.strimzi.io',
    pausedInResource({
      plural: 'kafkas',
      isAsked: ({ metadata }) =>
        metadata.annotations['strimzi.io/pause-reconciliation']?.toLowerCase() === 'true',
      ask: (resource, on) => ['annotate', resource, `strimzi.io/pause-reconciliation=${on}`, '--overwrite'],
    }),
  ],
  [
    'zookeeper.stackable.tech',
    pausedInResource({
      plural: 'zookeeperclusters',
      isAsked: ({ spec }) => spec?.clusterOperation?.reconciliationPaused === true,
      ask: (resource, on) => [
        'patch',
        resource,
        '--type=merge',
        `--patch=${JSON.stringify({ spec: { clusterOperation: { reconciliationPaused: on } } })}`,
      ],
    }),
  ],
]);

/** The resource whose operator manages the StatefulSet. Strimzi does not mark its resource as the controller. */
export function operatorOwner({ metadata }: StatefulSet): SetOwner | undefined {
  const found = metadata.ownerReferences.find((owner) => owner.controller || operators.has(groupOf(owner)));
  return found && { apiVersion: found.apiVersion, kind: found.kind, name: found.name };
}

/** `the Kafka events`. */
export function ownerWords({ kind, name }: SetOwner): string {
  return oneLine(`the ${kind} ${name}`);
}

export function instructionText({ words, command }: Instruction): string {
  return command === undefined ? words : `${words}: ${command}`;
}

export function pauseReader(place: SetPlace, owner: SetOwner): ReadPause {
  const unknown: Pause = {
    state: 'unseen',
    evidence: 'Succession does not know this operator',
    pause: { words: 'pause the operator as its manual says, or scale its Deployment to 0' },
    start: { words: 'end the pause of the operator, or scale its Deployment up again' },
  };
  return operators.get(groupOf(owner))?.(place, owner) ?? (() => Promise.resolve(unknown));
}

function groupOf({ apiVersion }: SetOwner): string {
  return apiVersion.split('/')[0] ?? '';
}

function unread(what: string, { cause, reason }: ApiFailure): Pick<Pause, 'state' | 'evidence'> {
  return {
    state: cause === 'no-answer' ? 'unanswered' : 'unseen',
    evidence: `${what} can't be read: ${reason}`,
  };
}

const operatorResourceSchema = z.object({
  metadata: z.object({ annotations: z.record(z.string(), z.string()).default({}) }),
  spec: z
    .object({ clusterOperation: z.object({ reconciliationPaused: z.boolean().optional() }).optional() })
    .optional(),
  status: z
    .object({ conditions: z.array(z.object({ type: z.string(), status: z.string() })).optional() })
    .optional(),
});

interface PauseField {
  readonly plural: string;
  readonly isAsked: (resource: z.infer<typeof operatorResourceSchema>) => boolean;
  /** The arguments of `kubectl` that begin or end the pause. */
  readonly ask: (resource: string, on: boolean) => readonly string[];
}

/** Only the operator's own condition shows that a reconciliation which had begun before, and can delete pods, has ended. */
function pausedInResource({
  plural,
  isAsked,
  ask,
}: PauseField): (place: SetPlace, owner: SetOwner) => ReadPause {
  return (place, owner) => async (signal) => {
    const resource = `${plural}.${groupOf(owner)}/${owner.name}`;
    const wait = kubectlLine(
      place,
      'wait',
      resource,
      '--for=condition=ReconciliationPaused',
      '--timeout=10m',
    );
    const ways = {
      pause: {
        words: 'pause the operator',
        command: `${kubectlLine(place, ...ask(resource, true))} && ${wait}`,
      },
      start: { words: 'start the operator again', command: kubectlLine(place, ...ask(resource, false)) },
    };
    const path = apiPath(
      place,
      `${plural}/${encodeURIComponent(owner.name)}`,
      `apis/${encodeURI(owner.apiVersion)}`,
    );
    const answer = await askApi({ place, signal }, 'get', path, operatorResourceSchema);
    if (answer.kind === 'failed') return { ...ways, ...unread('that resource', answer) };
    if (!isAsked(answer.value))
      return { ...ways, state: 'running', evidence: 'that resource asks for no pause' };
    const isConfirmed = answer.value.status?.conditions?.some(
      ({ type, status }) => type === 'ReconciliationPaused' && status === 'True',
    );
    return isConfirmed === true
      ? { ...ways, state: 'paused', evidence: 'that resource has the condition ReconciliationPaused' }
      : { ...ways, state: 'running', evidence: 'it has not confirmed the pause that was asked for' };
  };
}

const variable = z.object({
  name: z.string(),
  value: z.string().default(''),
  valueFrom: z.unknown().optional(),
});

const deploymentSchema = z.object({
  metadata: z.object({ name: z.string(), namespace: z.string() }),
  spec: z.object({
    replicas: z.int(),
    template: z.object({
      spec: z.object({
        containers: z.array(
          z.object({ command: z.array(z.string()).default([]), env: z.array(variable).default([]) }),
        ),
      }),
    }),
  }),
  status: z.object({ replicas: z.int().default(0) }),
});

const deploymentListSchema = z.object({ items: z.array(deploymentSchema) });

/** Its chart and its manifest have this command. The manifest takes `WATCH_NAMESPACE` from the namespace of its pod. */
function isPravegaFor(namespace: string, { metadata, spec }: z.infer<typeof deploymentSchema>): boolean {
  return spec.template.spec.containers.some(({ command, env }) => {
    const watched = env.find(({ name }) => name === 'WATCH_NAMESPACE');
    if (command[0] !== 'zookeeper-operator' || watched === undefined) return false;
    const names = watched.valueFrom === undefined ? watched.value : metadata.namespace;
    return names === '' || names.split(',').some((name) => name.trim() === namespace);
  });
}

/** The Deployment can be in any namespace. A Role shows only that of the StatefulSet. */
async function listDeployments(api: ApiReach): Promise<ApiAnswer<z.infer<typeof deploymentListSchema>>> {
  const all = await askApi(api, 'get', '/apis/apps/v1/deployments', deploymentListSchema);
  return all.kind === 'failed' && all.cause === 'forbidden'
    ? askApi(api, 'get', apiPath(api.place, 'deployments', 'apis/apps/v1'), deploymentListSchema)
    : all;
}

function pravegaDeployment(place: SetPlace): ReadPause {
  const unlocated = {
    pause: {
      words: 'scale the Deployment of Pravega’s zookeeper-operator to 0. Find it with',
      command: kubectlLine(place, 'get', 'deployments', '--all-namespaces'),
    },
    start: { words: 'scale the Deployment of Pravega’s zookeeper-operator to 1 again' },
  };
  // A run asks before each step, and the list of all Deployments can be large.
  let foundAt: string | undefined;
  return async (signal) => {
    const api = { place, signal };
    const answer = await (foundAt === undefined
      ? listDeployments(api)
      : askApi(api, 'get', foundAt, deploymentListSchema));
    if (answer.kind === 'failed') return { ...unlocated, ...unread('its Deployment', answer) };
    const [own, ...others] = answer.value.items.filter((one) => isPravegaFor(place.namespace, one));
    if (own === undefined || others.length > 0) {
      const evidence = `your account sees ${own === undefined ? 'no' : 'more than one'} Deployment of it for this namespace`;
      return { ...unlocated, state: 'unseen', evidence };
    }
    const { name, namespace } = own.metadata;
    const there = { ...place, namespace };
    foundAt = apiPath(there, `deployments?fieldSelector=metadata.name%3D${name}`, 'apis/apps/v1');
    const scale = (replicas: number): string =>
      kubectlLine(there, 'scale', `deployment/${name}`, `--replicas=${replicas}`);
    const pods = Math.max(own.spec.replicas, own.status.replicas);
    return {
      state: pods === 0 ? 'paused' : 'running',
      evidence: `its Deployment ${namespace}/${name} has replicas: ${pods}`,
      pause: { words: 'stop the operator, for all its ensembles', command: scale(0) },
      start: { words: 'start the operator again, with more replicas if it had more', command: scale(1) },
    };
  };
}
