// The values of a cluster file for one host, and the translation of addresses.

import { isDeepStrictEqual } from 'node:util';
import { isLoopback } from '../../../model/address.js';
import { invariant } from '../../../model/invariant.js';
import { type Address, type Ensemble, ensembleOf } from '../../../model/ensemble.js';
import { quote } from '../../../remote/quote.js';
import type { Connector } from '../../../clients/connector.js';
import type { ClientReach } from '../../../clients/zookeeper/access.js';
import { canonicalHost } from '../../../clients/zookeeper/server-lines.js';
import type { ServerAddress } from '../../../clients/zookeeper/server-value.js';
import type { Cluster, SettingValue } from '../cluster-file/cluster-file.js';
import type { ClusterHost, ContainerName, Ports } from '../cluster-file/host-keys.js';
import { mapCommands, requiredCommands } from '../managers/service-manager.js';
import { systemdUnit } from '../managers/systemd.js';
import { clientAccess } from '../security/client-access.js';

/**
 * A host, with all templates filled in. Paths are plain text, commands are shell text. The paths of a server
 * in a container are those in the container: shell/host.sh finds them on the host.
 */
export interface HostView {
  /** The address in plans. */
  readonly address: Address;
  /** The address to connect to, also in `zoo.cfg`. */
  readonly dial: string;
  /** The value of `{directory}`. */
  readonly directory: string;
  readonly configurationPath: string;
  readonly dataDirectory: string;
  /** The same as `dataDirectory` if the cluster file names no other. */
  readonly dataLogDirectory: string;
  /** Null: unknown. */
  readonly workingDirectory: string | null;
  readonly container: ContainerName | null;
  readonly commands: Cluster['commands'];
  /** The systemd unit that `commands.start` names. Null: systemd does not start the server. */
  readonly unit: string | null;
  /** The units that any of the commands name, each once. Commands of an operator can name several. */
  readonly namedUnits: readonly string[];
  readonly ports: Ports;
  /** Its further addresses on a server line. */
  readonly otherAddresses: readonly Address[];
  /** Further keys of its `zoo.cfg`. */
  readonly settings: Readonly<Record<string, SettingValue>>;
}

/** The host with this address; undefined when the cluster file has none. */
export function hostView(cluster: Cluster, address: Address): HostView | undefined {
  const host = cluster.hosts.find((candidate) => candidate.address === address);
  if (host === undefined) return undefined;
  const { zookeeper } = cluster;
  const { paths = cluster.paths, commands: templates = cluster.commands } = host;
  const place = { directory: host.directory, dial: host.takesOver ?? dialOf(host) };
  const fill = (template: string): string => fillTemplate(place, template, String);
  const commands = mapCommands(templates, (template) => fillTemplate(place, template));
  const settings = Object.entries(zookeeper.settings).map(
    ([key, value]) => [key, typeof value === 'string' ? fill(value) : value] as const,
  );
  return {
    address,
    dial: dialOf(host),
    directory: host.directory,
    configurationPath: fill(paths.configuration),
    dataDirectory: fill(paths.dataDirectory),
    dataLogDirectory: fill(paths.dataLogDirectory ?? paths.dataDirectory),
    workingDirectory: paths.workingDirectory === undefined ? null : fill(paths.workingDirectory),
    container: paths.container ?? null,
    commands,
    unit: systemdUnit(commands.start) ?? null,
    namedUnits: [...new Set(requiredCommands(commands).flatMap((command) => systemdUnit(command) ?? []))],
    ports: portsOf(cluster, host),
    otherAddresses: host.otherAddresses ?? [],
    settings: Object.fromEntries(settings),
  };
}

/** The template for this host. `word`: how a value is written; by default as a word of a shell. */
export function fillTemplate(
  { directory, dial }: Pick<HostView, 'directory' | 'dial'>,
  template: string,
  word: (text: string) => string = quote,
): string {
  return template.replace(/\{(directory|address)\}/g, (_, name) =>
    word(name === 'directory' ? directory : dial),
  );
}

/**
 * Whether two hosts have the same paths for their files, apart from `{directory}`. If only some members run
 * in containers, a new member gets the settings and the account of a member that is set up like it.
 */
export function haveSamePlaces(cluster: Cluster, first: Address, second: Address): boolean {
  return isDeepStrictEqual(placesOn(cluster, first), placesOn(cluster, second));
}

/** The templates of the paths, in which `{directory}` is not filled in. */
function placesOn(cluster: Cluster, address: Address): readonly unknown[] {
  const { container, configuration, dataDirectory, dataLogDirectory } =
    cluster.hosts.find((host) => host.address === address)?.paths ?? cluster.paths;
  return [container?.program, configuration, dataDirectory, dataLogDirectory];
}

function portsOf({ zookeeper }: Cluster, host: ClusterHost): Ports {
  return {
    clientPort: host.clientPort ?? zookeeper.clientPort,
    quorumPort: host.quorumPort ?? zookeeper.quorumPort,
    electionPort: host.electionPort ?? zookeeper.electionPort,
  };
}

/** The address to connect to. Throws `InvariantError` when the cluster file has no such host. */
export function dialAddress(cluster: Cluster, address: Address): string {
  return dialOf(clusterHost(cluster, address));
}

/** The ports of a host. Throws `InvariantError` when the cluster file has no such host. */
export function portsAt(cluster: Cluster, address: Address): Ports {
  return portsOf(cluster, clusterHost(cluster, address));
}

function clusterHost(cluster: Cluster, address: Address): ClusterHost {
  const host = cluster.hosts.find((candidate) => candidate.address === address);
  invariant(host !== undefined, `${address} is a host of cluster ${cluster.name}`);
  return host;
}

/** How clients reach the members of a plain ensemble. Without `connector`, they connect directly or over SSH. */
export function clientReach(cluster: Cluster, connector?: Connector): ClientReach {
  return {
    clientPort: (address) => portsAt(cluster, address).clientPort,
    dial: (address) => dialAddress(cluster, address),
    access: clientAccess(cluster, connector),
    node: cluster.security?.node,
  };
}

/**
 * The host of a server line, or undefined if the cluster file has none. Several servers can share the
 * loopback address of one machine. Then the quorum port tells them apart.
 */
export function hostListed(
  cluster: Cluster,
  { host, quorumPort }: Pick<ServerAddress, 'host' | 'quorumPort'>,
): ClusterHost | undefined {
  const dialled = canonicalHost(host);
  const [own, ...others] = isLoopback(dialled)
    ? cluster.hosts.filter(
        (candidate) => isLoopback(dialOf(candidate)) && portsOf(cluster, candidate).quorumPort === quorumPort,
      )
    : [];
  return own !== undefined && others.length === 0 ? own : hostWith(cluster, dialled);
}

/** The host at this address of `zoo.cfg`; undefined when the cluster file has none. */
export function hostWith({ hosts }: Cluster, dialled: string): ClusterHost | undefined {
  return (
    hosts.find((host) => dialOf(host) === dialled) ??
    hosts.find(({ aliases }) => aliases?.includes(dialled) === true)
  );
}

/** The ensemble with the addresses of plans. */
export function plannedEnsemble(cluster: Cluster, ensemble: Ensemble): Ensemble {
  const planned = ensemble.map(({ id, address }) => ({
    id,
    address: hostWith(cluster, address)?.address ?? address,
  }));
  // A list that has both addresses of one host stays as it is, and matches no plan.
  const distinct = new Set(planned.map((member) => member.address)).size === planned.length;
  return distinct ? ensembleOf(planned) : ensemble;
}

function dialOf(host: ClusterHost): string {
  return host.standIn ?? host.address;
}
