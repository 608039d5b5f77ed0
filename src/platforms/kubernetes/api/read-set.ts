// Reads the StatefulSet and its pods.

import type { Address } from '../../../model/ensemble.js';
import { type ApiAnswer, apiPath, type ApiReach, askApi, type ApiFailure, requestRemedy } from './kubectl.js';
import {
  type Claim,
  claimListSchema,
  type Pod,
  podListSchema,
  type PodSpec,
  type StatefulSet,
  statefulSetSchema,
} from './objects.js';

/** The StatefulSet and the pods that it owns, at one moment. */
export interface SetView {
  readonly set: StatefulSet;
  readonly pods: ReadonlyMap<Address, Pod>;
  /** By the clock of this machine. */
  readonly nowMs: number;
}

/** `uid`: the StatefulSet must still have it. Read-only. */
export async function readSet(api: ApiReach, uid?: string): Promise<ApiAnswer<SetView>> {
  const { place } = api;
  const path = apiPath(place, `statefulsets/${place.statefulSet}`, 'apis/apps/v1');
  const answer = await askApi(api, 'get', path, statefulSetSchema);
  if (answer.kind === 'failed') return answer;
  const set = answer.value;
  if (uid !== undefined && set.metadata.uid !== uid) {
    const reason = `the StatefulSet ${place.statefulSet} has the UID ${set.metadata.uid}, not ${uid}: it was created again, or the context leads to another cluster`;
    return { kind: 'failed', cause: 'conflict', reason };
  }
  const labels = Object.entries(set.spec.selector.matchLabels).map(([key, value]) => `${key}=${value}`);
  const query = `pods?labelSelector=${encodeURIComponent(labels.join())}`;
  const list = await askApi(api, 'get', apiPath(place, query), podListSchema);
  if (list.kind === 'failed') return list;
  const own = list.value.items.filter(({ metadata }) =>
    metadata.ownerReferences.some((owner) => owner.uid === set.metadata.uid),
  );
  const pods = new Map(own.map((pod) => [pod.metadata.name, pod]));
  return { kind: 'answered', value: { set, pods, nowMs: Date.now() } };
}

/** All claims of the namespace. Read-only. */
export async function readClaims(api: ApiReach): Promise<ApiAnswer<readonly Claim[]>> {
  const answer = await askApi(api, 'get', apiPath(api.place, 'persistentvolumeclaims'), claimListSchema);
  return answer.kind === 'failed' ? answer : { kind: 'answered', value: answer.value.items };
}

export function claimsRemedy(failure: ApiFailure): string {
  return requestRemedy(failure, 'ask for the right to list persistentvolumeclaims');
}

/** Returns a view that was asked for at most `maxAgeMs` ago. */
export type RecentView = (signal: AbortSignal, maxAgeMs: number) => Promise<ApiAnswer<SetView>>;

/** Each view costs two processes, and the observations of all members come at the same time. So they share one. */
export function recentViews(place: ApiReach['place'], uid: string): RecentView {
  let last: { readonly askedAtMs: number; readonly view: ReturnType<RecentView> } | null = null;
  return (signal, maxAgeMs) => {
    if (last === null || performance.now() - last.askedAtMs >= maxAgeMs)
      last = { askedAtMs: performance.now(), view: readSet({ place, signal }, uid) };
    return last.view;
  };
}

/** The pods that the StatefulSet wants, the lowest first. */
export function wantedPods({ metadata, spec }: StatefulSet): readonly Address[] {
  return Array.from(
    { length: spec.replicas },
    (_, index) => `${metadata.name}-${spec.ordinals.start + index}`,
  );
}

export function ordinalOf(pod: Address): number {
  return Number(pod.slice(pod.lastIndexOf('-') + 1));
}

/** The pod of the StatefulSet `set` that a name such as `zk-0.zk-headless.default.svc` begins with. */
export function podInName(set: string, name: string): Address | null {
  const [label = ''] = name.split('.');
  return label.startsWith(`${set}-`) && /^\d{1,9}$/.test(label.slice(set.length + 1)) ? label : null;
}

/**
 * The names of pods in the commands and variables of `spec`. Charts write the server list there. Injected sidecars add variables
 * too, but none with the name of a pod in the DNS.
 */
export function podNamesIn(set: string, { containers, initContainers }: PodSpec): readonly string[] {
  return [...containers, ...initContainers]
    .flatMap(({ command, args, env }) => [...command, ...args, ...env.map(({ value }) => value)])
    .flatMap((text) => text.split(/[^a-z0-9.-]+/))
    .filter((word) => podInName(set, word) !== null);
}

/** The pods of those names, the lowest first. */
export function podsNamedIn(set: string, spec: PodSpec): readonly Address[] {
  const pods = new Set(podNamesIn(set, spec).flatMap((name) => podInName(set, name) ?? []));
  return [...pods].toSorted((a, b) => ordinalOf(a) - ordinalOf(b));
}
