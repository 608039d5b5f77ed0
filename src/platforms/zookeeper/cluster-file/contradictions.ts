// Checks across the keys of a cluster file, and the hosts that it need not name.

import { isDeepStrictEqual } from 'node:util';
import {
  type Address,
  describeEnsemble,
  type IdPolicy,
  sameEnsemble,
  sortedEnsemble,
} from '../../../model/ensemble.js';
import { notFoundPath } from '../../../servers/host/cluster-spec.js';
import type { PlannedHost } from '../../contract/live-cluster.js';
import type { ClusterHost } from './host-keys.js';

/** The hosts of a complete file, and how they are reached. */
interface KnownHosts {
  readonly hosts: readonly ClusterHost[];
  readonly transport: 'local' | 'ssh';
}

/** The keys that can contradict each other. */
interface RelatedKeys {
  readonly ensemble: readonly { readonly id?: number | undefined; readonly address: Address }[];
  readonly hosts: readonly Pick<ClusterHost, 'address' | 'standIn'>[];
  readonly idPolicy?: IdPolicy | undefined;
  readonly ssh?: object | undefined;
  readonly transport?: 'local' | 'ssh' | undefined;
  readonly zookeeper: Partial<
    Readonly<Record<'clientPort' | 'quorumPort' | 'electionPort', number | undefined>>
  > & { readonly version?: string | undefined };
}

interface Contradiction {
  readonly path: readonly (string | number)[];
  readonly message: string;
}

/** The contradictions of a file that need not be complete. */
export function contradictionsIn({
  zookeeper: { clientPort, quorumPort, electionPort, version },
  ...cluster
}: RelatedKeys): readonly Contradiction[] {
  const { ensemble, hosts } = cluster;
  const found: Contradiction[] = [];
  if (cluster.transport === 'local' && cluster.ssh !== undefined)
    found.push({ path: ['ssh'], message: "has no effect with 'transport: local'" });
  // An election over UDP uses the quorum port.
  const isShared = electionPort === quorumPort && version?.startsWith('3.4') === true;
  const ports = [clientPort, quorumPort, isShared ? undefined : electionPort].filter(
    (port) => port !== undefined,
  );
  if (new Set(ports).size < ports.length)
    found.push({
      path: ['zookeeper'],
      message: 'clientPort, quorumPort and electionPort must be three different ports',
    });
  const addresses = ensemble.map((member) => member.address);
  const lists: readonly (readonly [key: string, values: readonly (string | undefined)[]])[] = [
    ['ensemble', ensemble.map(({ id }) => id?.toString())],
    ['ensemble', addresses],
    ['hosts', hosts.map((host) => host.address)],
    ['hosts', hosts.map((host) => host.standIn ?? host.address)],
  ];
  for (const [key, values] of lists) {
    const second = values.findIndex((value, index) => value !== undefined && values.indexOf(value) < index);
    if (second !== -1) return [...found, { path: [key, second], message: `has ${values[second]} twice` }];
  }
  const members = ensemble.flatMap(({ id, address }) => (id === undefined ? [] : [{ id, address }]));
  const sorted = sortedEnsemble(addresses);
  const hasOrder =
    members.length < ensemble.length ||
    sameEnsemble(
      [...members].sort((a, b) => a.id - b.id),
      sorted,
    );
  if (cluster.idPolicy === 'sorted' && !hasOrder)
    found.push({
      path: ['ensemble'],
      message: `does not follow 'idPolicy: sorted', which requires ${describeEnsemble(sorted)}`,
    });
  return found;
}

/** The members of a complete file that have no entry under `hosts`, and need one. */
export function membersWithoutHost({
  ensemble,
  ...cluster
}: KnownHosts & { readonly ensemble: readonly { readonly address: Address }[] }): readonly Contradiction[] {
  const [first] = cluster.hosts;
  const areAlike = cluster.hosts.every((host) =>
    isDeepStrictEqual({ ...host, address: first?.address }, first),
  );
  if (acceptsHosts(cluster) && areAlike) return [];
  return [...ensemble.entries()]
    .filter(([, { address }]) => !cluster.hosts.some((host) => host.address === address))
    .map(([index, { address }]) => ({
      path: ['ensemble', index],
      message: `names ${address}, which is not among the hosts`,
    }));
}

/**
 * Whether a plan can name further hosts. Not if one machine runs all servers: only the file knows their
 * addresses and folders.
 */
export function acceptsHosts({ hosts: [first], transport }: KnownHosts): boolean {
  return first !== undefined && first.standIn === undefined && transport === 'ssh';
}

/**
 * The cluster with these hosts. A further host has the values of the member that it replaces, or else those
 * of the first host.
 */
export function withHosts<Part extends KnownHosts>(cluster: Part, planned: readonly PlannedHost[]): Part {
  const models = cluster.hosts.filter(({ paths }) => paths?.configuration !== notFoundPath);
  const [first] = models;
  if (first === undefined || !acceptsHosts(cluster)) return cluster;
  const known = (address: Address | null): ClusterHost | undefined =>
    cluster.hosts.find((host) => host.address === address);
  const further = planned.flatMap(({ address, replaces, isMove }): readonly ClusterHost[] => {
    if (known(address) !== undefined && isMove !== true) return [];
    // After a move, the entry of the member describes the new machine. So that machine must fit it from the start.
    const moved = isMove === true && replaces !== null ? { takesOver: replaces } : {};
    return [
      {
        ...(models.find((host) => host.address === replaces) ?? first),
        address,
        otherAddresses: undefined,
        aliases: undefined,
        ...moved,
      },
    ];
  });
  const kept = cluster.hosts.filter((host) => !further.some(({ address }) => address === host.address));
  return further.length === 0 ? cluster : { ...cluster, hosts: [...kept, ...further] };
}
