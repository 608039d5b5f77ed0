// Finds and reads every host that can have a server of the ensemble.
//
// The cluster file is not enough. If the quorum was lost in the middle of a run, a new member is only on the server
// lists of some survivors, or only in the journal of that run. A running voter that the recovery overlooked could
// form a second quorum.

import * as z from 'zod';
import type { HostUnknown } from '../../../engine/contract/observation.js';
import type { Platform } from '../../../engine/contract/platform.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { shellFile } from '../../../remote/shell-file.js';
import type { HostDisk } from '../../../servers/disk/host-disk.js';
import { spaceLibrary, spaceSchema } from '../../../servers/examine/free-space.js';
import { type HostReach, type KnownHost, printed, readServer } from '../../../servers/host/run-script.js';
import type { PlannedHost } from '../../contract/live-cluster.js';
import type { Cluster } from '../cluster-file/cluster-file.js';
import { hostScript } from '../observe/host-script.js';
import { type HostView, hostView } from '../observe/host-view.js';
import { type ObservedServer, observeHost } from '../observe/observe-host.js';
import { zookeeperPlatform } from '../platform.js';
import { type ReadingHosts, readOnHost, type ReadSource } from './read-sources.js';

const readPlaceFile = shellFile(new URL('./shell/read-place.sh', import.meta.url));

/** The name of a run, or empty. It reaches scripts and printed commands. */
const runOrNone = printed.text.pipe(z.string().regex(/^[\w.-]{0,100}$/));

const placeSchema = z.object({
  /** The recovery that has marked the host, and the one that has half replaced its data. */
  claimedBy: runOrNone,
  replacedBy: runOrNone,
  /** `dataDir` and `dataLogDir`, and the `version-2` in each, which can be a link to another file system. */
  dataSpace: printed.text.pipe(spaceSchema),
  logSpace: printed.text.pipe(spaceSchema),
  dataFilesSpace: printed.text.pipe(spaceSchema),
  logFilesSpace: printed.text.pipe(spaceSchema),
  /** The runs of which the host has a backup. */
  backup: printed.texts,
  /** The folder of these backups, if there is one. */
  backups: printed.texts,
});

/** A host that has answered every question. */
export interface AnsweringHost {
  readonly kind: 'answers';
  readonly address: Address;
  readonly view: HostView;
  readonly server: ObservedServer;
  readonly service: ServiceObservation;
  readonly content: ReadSource<HostDisk>;
  readonly place: Readonly<z.infer<typeof placeSchema>>;
}

/** `silent`: no command reaches the host. `unreadable`: commands reach it, but can't read its server. */
export interface MissingHost {
  readonly kind: 'silent' | 'unreadable';
  readonly address: Address;
  readonly reason: string;
}

export type HostState = AnsweringHost | MissingHost;

/** The cluster with these further hosts, as far as the cluster file accepts any. */
export type AddHosts = (cluster: Cluster, hosts: readonly PlannedHost[]) => Promise<Cluster>;

/** All hosts but the gone ones. */
export interface FoundHosts {
  /** It has all these hosts that commands can reach. */
  readonly cluster: Cluster;
  readonly states: ReadonlyMap<Address, HostState>;
  /** Everything that belongs to this ensemble: in the cluster file, on a survivor's list, or unreadable and in an unfinished run. */
  readonly ours: readonly Address[];
}

/** A list can name a host whose list names a further one. Real ensembles need two rounds at most. */
const maxRounds = 5;

/**
 * Reads the hosts of the cluster file, `added`, `changed`, and every server on a list of this ensemble. Read-only.
 *
 * A journal only suggests the hosts in `changed`: such a host can serve another ensemble by now, so its own server list
 * must confirm it. If it can't be read, it can still be a voter of this ensemble, and counts as ours.
 */
export async function findHosts(
  given: ReadingHosts,
  addHosts: AddHosts,
  named: {
    readonly gone: readonly Address[];
    readonly added: readonly PlannedHost[];
    readonly changed: readonly Address[];
    /** Hosts that are only asked for their backups, such as a former member. */
    readonly holders?: readonly Address[];
  },
): Promise<FoundHosts> {
  const { gone, added, changed, holders = [] } = named;
  const states = new Map<Address, HostState>();
  let cluster = await addHosts(given.cluster, added);
  let ours = addressesIn(cluster.ensemble);
  for (let round = 0; round < maxRounds; round += 1) {
    const wanted = [
      ...ours,
      ...changed,
      ...holders,
      ...added.map(({ address }) => address),
      ...cluster.hosts.map(({ address }) => address),
    ];
    const unread = [...new Set(wanted)].filter((address) => !gone.includes(address) && !states.has(address));
    cluster = await addHosts(
      cluster,
      unread.map((address) => ({ address, replaces: null })),
    );
    const hosts = { ...given, cluster };
    const platform = zookeeperPlatform(cluster, hosts.transport);
    for (const state of await Promise.all(unread.map((address) => readHostState(hosts, platform, address))))
      states.set(state.address, state);
    const before = ours.length;
    ours = withListed(ours, [...states.values()], changed);
    if (ours.length === before) break;
  }
  const unconfirmable = changed.filter((address) => states.get(address)?.kind !== 'answers');
  return { cluster, states, ours: [...new Set([...ours, ...unconfirmable])] };
}

/** Whether the server list of this host names a server of `ours`. */
export function listsOneOf({ server }: AnsweringHost, ours: readonly Address[]): boolean {
  return addressesIn(server.ensemble ?? []).some((address) => ours.includes(address));
}

/**
 * Adds the servers on the lists of our hosts, and the hosts that could join us. A fenced former member can't,
 * unless an unfinished run has `changed` it.
 */
function withListed(
  ours: readonly Address[],
  states: readonly HostState[],
  changed: readonly Address[],
): Address[] {
  const listed = states.flatMap((state) => {
    if (state.kind !== 'answers' || !listsOneOf(state, ours)) return [];
    const { address, server } = state;
    const isFenced = !server.running && server.start === 'blocked';
    if (isFenced && ![...ours, ...changed].includes(address) && state.place.claimedBy === '') return [];
    return [address, ...addressesIn(server.ensemble ?? [], server.observers ?? [])];
  });
  return [...new Set([...ours, ...listed])];
}

/** The marks of recoveries, the backups and the free space of a host. Read-only. */
export function readPlace(
  hosts: HostReach,
  view: HostView,
): Promise<KnownHost<AnsweringHost['place']> | HostUnknown> {
  return readServer(hosts, view, hostScript(view, spaceLibrary, readPlaceFile({})), placeSchema);
}

/** The server, the disk and the marks of one host. Read-only. */
export async function readHostState(
  hosts: ReadingHosts,
  platform: Platform,
  address: Address,
): Promise<HostState> {
  const view = hostView(hosts.cluster, address);
  if (view === undefined)
    return { kind: 'silent', address, reason: 'the cluster file has no such entry under `hosts`' };
  const [server, service, content, place] = await Promise.all([
    observeHost(hosts, address),
    platform.observeService(address, hosts.signal),
    readOnHost(hosts, address, null),
    readPlace(hosts, view),
  ]);
  if (server.kind === 'unknown') {
    const isSilent = server.obstacle === 'no-answer' && service.port !== 'open';
    return { kind: isSilent ? 'silent' : 'unreadable', address, reason: server.reason };
  }
  if (content.kind === 'unknown') return { kind: 'unreadable', address, reason: content.reason };
  if (place.kind === 'unknown') return { kind: 'unreadable', address, reason: place.reason };
  return {
    kind: 'answers',
    address,
    view,
    server,
    service,
    content: withoutHalfData(content, place.replacedBy),
    place,
  };
}

function withoutHalfData(content: AnsweringHost['content'], replacedBy: string): AnsweringHost['content'] {
  if (replacedBy === '') return content;
  const reason = `the recovery ${replacedBy} has ended while it replaced them`;
  return { ...content, damage: null, disk: { kind: 'unusable', host: content.disk.host, reason } };
}
