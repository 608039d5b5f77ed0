// Compares the committed server list, the dynamic file of each pod, and the pods of a StatefulSet. Pure.
//
// With `reconfigEnabled=true`, scripts in the pods can change the list, as those of Pravega's operator do. A script that is cut
// off leaves these three different.

import { parseServerValue } from '../../../clients/zookeeper/server-value.js';
import type { Address } from '../../../model/ensemble.js';
import { podInName } from '../api/read-set.js';
import type { SetCluster } from '../cluster-file.js';

/** A line `server.ID=VALUE` that names a pod. */
export interface ListEntry {
  readonly id: number;
  readonly pod: Address;
  readonly role: 'participant' | 'observer';
  /** Such as `zk-1.zk-headless:2888:3888:participant;0.0.0.0:2181`. */
  readonly value: string;
  /** Set if the line has this host, whose domain is not that of the other pods. `value` then has the right one. */
  readonly listedAs?: string;
}

export interface DynamicList {
  /** The zxid of the `reconfig` that has made it. 0: no server has written it. */
  readonly version: bigint;
  readonly entries: readonly ListEntry[];
}

/** A pod that the StatefulSet wants. */
export interface ComparedPod {
  readonly pod: Address;
  /**
   * - `lacks-own-id`: it has ended with "My id … not in the peer list".
   * - `empty`: the container runs, but has no server, no data and no `zoo.cfg` yet.
   * - `down`: no server runs, for any other reason.
   */
  readonly server: 'serves' | 'runs' | 'lacks-own-id' | 'empty' | 'down';
  /** Null: its container does not run, or it has no such file. */
  readonly file: DynamicList | null;
  /** `/zookeeper/config` of a leader. Null: it does not lead. */
  readonly committed: DynamicList | null;
}

export type ListFault =
  | { readonly code: 'entry-without-pod'; readonly pod: Address; readonly entry: ListEntry }
  | {
      readonly code: 'own-ensemble' | 'not-in-list' | 'stays-observer' | 'stale-list' | 'empty-pod';
      readonly pod: Address;
      readonly compared: ComparedPod;
    };

export interface ListComparison {
  /** The committed list. If nobody leads with it, the newest one in the files. */
  readonly list: DynamicList;
  /** The pod that has `list`. */
  readonly holder: Address;
  /** Whether `holder` leads, so that `reconfig` works. */
  readonly isServed: boolean;
  /** At most one for each pod. */
  readonly faults: readonly ListFault[];
}

/** `QuorumPeer.start`, 3.5 to 3.9. */
export const lacksOwnId: RegExp = /My id -?\d+ not in the peer list/;

export function hasDynamicList({ found }: SetCluster): boolean {
  return found.servers?.settings['reconfigEnabled']?.toLowerCase() === 'true';
}

/**
 * `lines`: the value of each line, by its id. Null: the list has servers elsewhere, so the pods do not tell what it should be.
 * During a migration, such a server can be zk-3 of another namespace.
 */
export function listOfPods(
  { kubernetes, found }: SetCluster,
  version: bigint,
  lines: Iterable<readonly [number, string]>,
): DynamicList | null {
  const read: (ListEntry & { readonly domain: string })[] = [];
  for (const [id, value] of lines) {
    const server = parseServerValue(value, '3.6');
    const host = server?.addresses[0].host ?? '';
    const pod = podInName(kubernetes.statefulSet, host);
    if (server === null || pod === null) return null;
    if (found.pods.every((one) => one.address !== pod || one.id !== id)) return null;
    read.push({ id, pod, role: server.role, value, domain: host.slice(pod.length) });
  }
  const usual = read.find(
    ({ domain }) => 2 * read.filter((one) => one.domain === domain).length > read.length,
  )?.domain;
  // With the name and the id of a wanted pod, a line means that pod, whatever its domain is.
  const isOwn = ({ pod }: ListEntry): boolean => found.pods.some((one) => one.address === pod && one.isVoter);
  if (usual === undefined || read.some((one) => one.domain !== usual && !isOwn(one))) return null;
  const entries = read.map(({ domain, ...entry }): ListEntry => {
    const listedAs = entry.pod + domain;
    return domain === usual
      ? entry
      : { ...entry, value: entry.value.replaceAll(listedAs, entry.pod + usual), listedAs };
  });
  return { version, entries: entries.toSorted((a, b) => a.id - b.id) };
}

/** `existing`: all pods, also those that a smaller StatefulSet still has to end. Null: no list is known to be the right one. */
export function compareLists(
  pods: readonly ComparedPod[],
  existing: readonly Address[],
): ListComparison | null {
  const reference = referenceIn(pods);
  if (reference === null) return null;
  const { list } = reference;
  const gone = list.entries
    .filter(({ pod }) => !existing.includes(pod) && pods.every((one) => one.pod !== pod))
    .map((entry): ListFault => ({ code: 'entry-without-pod', pod: entry.pod, entry }));
  const ofPods = pods.flatMap((compared): readonly ListFault[] => {
    const code = faultOf(compared, reference);
    return code === null ? [] : [{ code, pod: compared.pod, compared }];
  });
  return { ...reference, faults: [...gone, ...ofPods] };
}

function referenceIn(pods: readonly ComparedPod[]): Omit<ListComparison, 'faults'> | null {
  const leaders = pods.flatMap(({ pod: holder, committed: list }) => (list === null ? [] : { holder, list }));
  const files = pods
    .flatMap(({ pod: holder, file: list, server, committed }) =>
      list === null || (server === 'serves' && committed !== null) ? [] : { holder, list, server },
    )
    .toSorted((a, b) => Number(b.list.version - a.list.version));
  // A pod that has begun an ensemble of its own leads alone. The others then lead without it, or wait for it.
  const [leader, rival] = leaders.filter(
    ({ holder, list }) =>
      list.entries.length > 1 ||
      ![
        ...leaders,
        ...files.filter((file) => file.server === 'runs' && file.list.version >= list.version),
      ].some((other) => other.list.entries.length > 1 && entryOf(other.list, holder) !== undefined),
  );
  if (leader !== undefined) return rival === undefined ? { ...leader, isServed: true } : null;
  // Somebody leads, but was not read.
  if (pods.some(({ server, committed }) => server === 'serves' && committed === null)) return null;
  const [newest] = files;
  return newest === undefined ? null : { holder: newest.holder, list: newest.list, isServed: false };
}

function faultOf(
  { pod, server, file, committed }: ComparedPod,
  { list, holder, isServed }: Omit<ListComparison, 'faults'>,
): Exclude<ListFault['code'], 'entry-without-pod'> | null {
  if (committed !== null && pod !== holder) return 'own-ensemble';
  // With a quorum, its start script adds it.
  if (server === 'empty' && !isServed) return 'empty-pod';
  const entry = entryOf(list, pod);
  if (entry === undefined || entry.listedAs !== undefined) return 'not-in-list';
  if (server === 'lacks-own-id' || (file !== null && entriesWords(file) !== entriesWords(list)))
    return 'stale-list';
  return entry.role === 'observer' ? 'stays-observer' : null;
}

export function entryOf({ entries }: DynamicList, pod: Address): ListEntry | undefined {
  return entries.find((entry) => entry.pod === pod);
}

/** Such as `1:zk-0,2:zk-1 (observer)`. */
export function entriesWords({ entries }: DynamicList): string {
  return entries
    .map(
      ({ id, pod, role, listedAs = pod }) => `${id}:${listedAs}${role === 'observer' ? ' (observer)' : ''}`,
    )
    .join();
}

/** The entry of this pod in this role. A missing one gets the domain and the ports of another entry. */
export function entryFor(
  list: DynamicList,
  { id, pod, role }: Pick<ListEntry, 'id' | 'pod' | 'role'>,
): ListEntry {
  const { pod: modelPod = '', value = '' } = entryOf(list, pod) ?? list.entries[0] ?? {};
  const renamed = value.replaceAll(modelPod, pod);
  return { id, pod, role, value: renamed.replace(/(?::(?:participant|observer))?(?=;|$)/i, `:${role}`) };
}

export function entryLine({ id, value }: ListEntry): string {
  return `server.${id}=${value}`;
}
