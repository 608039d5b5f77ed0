// All that the shared code knows of an ensemble: where its servers are, and how to observe them.
//
// A complete cluster file of hosts is such a spec, and Kubernetes derives one from its pods. How a server starts and stops, and how
// commands reach it, is no part of a spec.

import { canonicalHost } from '../../clients/zookeeper/server-lines.js';
import type { ServerAddress } from '../../clients/zookeeper/server-value.js';
import type { Ports } from '../../cluster-file/server-keys.js';
import { isLoopback } from '../../model/address.js';
import type { Ensemble, Address } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import { quote } from '../../remote/quote.js';
import type { Security } from './access/security-keys.js';
import type { HostClient } from './run-script.js';
import type { Explanation } from '../../model/explanation.js';

/** The value of a key in `zoo.cfg`. */
export type SettingValue = string | number | boolean;

/** A container, and the program that manages it. */
export interface ContainerName {
  readonly program: 'docker' | 'podman';
  readonly name: string;
  readonly mounts?: readonly string[] | undefined;
}

/** Stands for each path of a member whose files discovery has not found. Such a host is not read. */
export const notFoundPath = '/not-found';

/** Templates, as the keys `paths` and `commands` of a cluster file have them. Absent: no server has shown them. */
interface ServerTemplates {
  readonly paths?:
    | (Record<'configuration' | 'dataDirectory', string> &
        Optional<{ dataLogDirectory: string; workingDirectory: string; container: ContainerName }>)
    | undefined;
  readonly commands?: ServerView['commands'] | undefined;
}

type Optional<Values> = { readonly [Key in keyof Values]?: Values[Key] | undefined };

/** As an item of `hosts` in a cluster file. It overrides the values of its spec. */
interface HostSpec
  extends
    ServerTemplates,
    Optional<Ports & { standIn: string; takesOver: Address; directory: string; aliases: readonly string[] }> {
  readonly address: Address;
}

export interface ClusterSpec<Host extends HostSpec = HostSpec> extends ServerTemplates {
  readonly name: string;
  readonly ensemble: Ensemble;
  readonly zookeeper: Ports & {
    readonly version: string;
    readonly settings: Readonly<Record<string, SettingValue>>;
    readonly credentialsFile?: string | undefined;
  };
  readonly security?: Security | undefined;
  readonly hosts: readonly Host[];
  /** Connections from these addresses are not those of applications. */
  readonly ownClients?: readonly string[];
  /** The folder for all kept disks. Absent: each is beside its data. */
  readonly keptRoot?: string;
  /** Why the spec has no paths, if the platform takes them from the servers and not from the cluster file. */
  readonly unread?: string | undefined;
}

/** A cluster, and the transport that runs scripts on its hosts. */
export interface ClusterClient extends HostClient {
  readonly cluster: ClusterSpec;
}

/**
 * A server, with all templates filled in. Paths are plain text, commands are shell text. The paths of a server
 * in a container are those in the container: member/shell/host.sh finds them on the host.
 */
export interface ServerView {
  /** The address in plans. */
  readonly address: Address;
  /** The address to connect to, also in `zoo.cfg`. */
  readonly dial: string;
  readonly configurationPath: string;
  readonly dataDirectory: string;
  /** The same as `dataDirectory` if the spec names no other. */
  readonly dataLogDirectory: string;
  /** Null: unknown. */
  readonly workingDirectory: string | null;
  readonly container: ContainerName | null;
  readonly keptRoot?: string;
  readonly commands: {
    readonly running: string;
    readonly enabled: string;
    /** Why discovery has not found its service, and what helps. */
    readonly unknown?: Explanation | undefined;
    readonly limits?: readonly { readonly prevents: readonly string[] }[] | undefined;
  };
  readonly ports: Ports;
}

/** Undefined: the spec has no such host, or its files are not known. */
export function serverView(spec: ClusterSpec, address: Address): ServerView | undefined {
  const host = spec.hosts.find((candidate) => candidate.address === address);
  const { paths = spec.paths, commands = spec.commands } = host ?? {};
  if (host === undefined || paths === undefined || commands === undefined) return undefined;
  const place = templateValues(host);
  const fill = (template: string): string => fillTemplate(place, template, String);
  return {
    address,
    dial: dialOf(host),
    configurationPath: fill(paths.configuration),
    dataDirectory: fill(paths.dataDirectory),
    dataLogDirectory: fill(paths.dataLogDirectory ?? paths.dataDirectory),
    workingDirectory: paths.workingDirectory === undefined ? null : fill(paths.workingDirectory),
    container: paths.container ?? null,
    ...(spec.keptRoot !== undefined && { keptRoot: spec.keptRoot }),
    commands: {
      running: fillTemplate(place, commands.running),
      enabled: fillTemplate(place, commands.enabled),
      unknown: commands.unknown,
      limits: commands.limits,
    },
    ports: portsOf(spec, host),
  };
}

/** Why {@link serverView} gives undefined. */
export function whyNoView({ unread }: Pick<ClusterSpec, 'unread'>): string {
  return unread ?? 'the cluster file does not say where its files are';
}

/** Throws `InvariantError` where {@link serverView} gives undefined. */
export function knownServer(spec: ClusterSpec, address: Address): ServerView {
  const view = serverView(spec, address);
  invariant(view !== undefined, `${address} is a host of cluster ${spec.name}`);
  return view;
}

export function templateValues(host: HostSpec): Record<'directory' | 'dial', string> {
  return { directory: host.directory ?? '', dial: host.takesOver ?? dialOf(host) };
}

/** The template for this host. `word`: how a value is written; by default as a word of a shell. */
export function fillTemplate(
  { directory, dial }: ReturnType<typeof templateValues>,
  template: string,
  word: (text: string) => string = quote,
): string {
  return template.replace(/\{(directory|address)\}/g, (_, name) =>
    word(name === 'directory' ? directory : dial),
  );
}

function portsOf({ zookeeper }: ClusterSpec, host: HostSpec): Ports {
  return {
    clientPort: host.clientPort ?? zookeeper.clientPort,
    quorumPort: host.quorumPort ?? zookeeper.quorumPort,
    electionPort: host.electionPort ?? zookeeper.electionPort,
  };
}

/** The address to connect to. Throws `InvariantError` when the spec has no such host. */
export function dialAddress(cluster: ClusterSpec, address: Address): string {
  return dialOf(clusterHost(cluster, address));
}

/** The ports of a host. Throws `InvariantError` when the spec has no such host. */
export function portsAt(cluster: ClusterSpec, address: Address): Ports {
  return portsOf(cluster, clusterHost(cluster, address));
}

function clusterHost(cluster: ClusterSpec, address: Address): HostSpec {
  const host = cluster.hosts.find((candidate) => candidate.address === address);
  invariant(host !== undefined, `${address} is a host of cluster ${cluster.name}`);
  return host;
}

/**
 * The host of a server line, or undefined if the spec has none. Several servers can share the
 * loopback address of one machine. Then the quorum port tells them apart.
 */
export function hostListed<Host extends HostSpec>(
  cluster: ClusterSpec<Host>,
  { host, quorumPort }: Pick<ServerAddress, 'host' | 'quorumPort'>,
): Host | undefined {
  const dialled = canonicalHost(host);
  const [own, ...others] = isLoopback(dialled)
    ? cluster.hosts.filter(
        (candidate) => isLoopback(dialOf(candidate)) && portsOf(cluster, candidate).quorumPort === quorumPort,
      )
    : [];
  return own !== undefined && others.length === 0 ? own : hostWith(cluster, dialled);
}

/** The host at this address of `zoo.cfg`; undefined when the spec has none. */
export function hostWith<Host extends HostSpec>(
  { hosts }: ClusterSpec<Host>,
  dialled: string,
): Host | undefined {
  return (
    hosts.find((host) => dialOf(host) === dialled) ??
    hosts.find(({ aliases }) => aliases?.includes(dialled) === true)
  );
}

function dialOf(host: HostSpec): string {
  return host.standIn ?? host.address;
}

/**
 * The servers' limit for a follower that copies the leader's data: `initLimit` × `tickTime` in ms
 * (`Learner.syncWithLeader`). Null: a setting is missing or is not a number.
 */
export function syncTimeMs(setting: (key: string) => SettingValue | undefined): number | null {
  const ms = Number(setting('initLimit') ?? Number.NaN) * Number(setting('tickTime') ?? Number.NaN);
  return Number.isFinite(ms) && ms > 0 ? ms : null;
}

/** `tickTime` in ms; by default 2000, as in ZooKeeper's `zoo_sample.cfg`. */
export function tickOf(cluster: ClusterSpec): number {
  const tick = Number(cluster.zookeeper.settings['tickTime'] ?? 2000);
  return Number.isFinite(tick) && tick > 0 ? tick : 2000;
}
