// The values of a cluster file for one host, and the translation of addresses.

import { isDeepStrictEqual } from 'node:util';
import { isLoopback } from '../../../model/address.js';
import { invariant } from '../../../model/invariant.js';
import { type Address, type Ensemble, ensembleOf } from '../../../model/ensemble.js';
import { quote } from '../../../remote/quote.js';
import type { ClientReach } from '../../../clients/zookeeper/access.js';
import { canonicalHost } from '../../../clients/zookeeper/server-lines.js';
import type { ServerAddress } from '../../../clients/zookeeper/server-value.js';
import type { Cluster, SettingValue } from '../cluster-file.js';
import type { ClusterHost, ContainerName, Ports } from '../host-keys.js';
import { clientAccess } from '../security/client-access.js';
import { serverFunctions } from '../../hosts/shell-report.js';
import { containerFiles, hostFiles } from './container-files.js';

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
  const { paths = cluster.paths, commands = cluster.commands } = host;
  const place = { directory: host.directory, dial: dialOf(host) };
  const fill = (template: string): string => filled(place, template, String);
  const command = (template: string): string => filled(place, template);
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
    commands: {
      start: command(commands.start),
      stop: command(commands.stop),
      running: command(commands.running),
      enable: command(commands.enable),
      disable: command(commands.disable),
      enabled: command(commands.enabled),
      ready: commands.ready === undefined ? undefined : command(commands.ready),
      isByHand: commands.isByHand,
      unknown: commands.unknown,
    },
    ports: portsOf(cluster, host),
    otherAddresses: host.otherAddresses ?? [],
    settings: Object.fromEntries(settings),
  };
}

/** The template for this host. `word`: how a value is written; by default as a word of a shell. */
export function filled(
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

/** How clients reach the members of a plain ensemble. */
export function clientReach(cluster: Cluster): ClientReach {
  return {
    clientPort: (address) => portsAt(cluster, address).clientPort,
    dial: (address) => dialAddress(cluster, address),
    access: clientAccess(cluster),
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

// The shell functions that all scripts for a host of a plain ensemble share.

/**
 * Follows the id in `myid` of a server that must stay down. ZooKeeper ends with "serverid 2 (removed …) is
 * not a number" (`QuorumPeerConfig.setupMyId`), whatever starts it: monit, cron, or a tool that manages the
 * configuration.
 */
const removedMark = ' (removed from the ensemble by succession)';

/** The file in the data directory that names the process which runs on older files than those on the disk. */
const outdatedName = 'succession.outdated';

/**
 * The start of every script: {@link serverFunctions}, the variables `configuration`, `data` and `log`, and
 * `alive`, which sets `pid`. `alive` is true when the server's process runs, and ends the script when that
 * can't be told. {@link hostFiles} has more.
 *
 * Status 0 of `commands.running` does not show that a server runs. For a stopped server, `docker inspect -f
 * '{{.State.Pid}}'` and `supervisorctl pid` print 0, and a pid file can name a process that has ended.
 */
export function hostFunctions(host: HostView): string {
  return `${serverFunctions}configuration=${quote(host.configurationPath)}
data=${quote(host.dataDirectory)}
log=${quote(host.dataLogDirectory)}
running=${quote(host.commands.running)}
mark=${quote(removedMark)}
read_id() { id=; [ ! -e "$data/myid" ] || read -r id <"$data/myid" || [ -n "$id" ]; id=\${id%"$(printf '\\r')"}; }
# A supervisor starts a server again that must stay down. That process ends as soon as it reads myid.
doomed() {
  read_id
  case $id in *"$mark") [ "$(cat "$data/${outdatedName}" 2>/dev/null)" != "$(process_name "$pid")" ] ;; *) false ;; esac
}
# Sets pid to the first existing process among the lines of numbers in $1. Other lines can be warnings of the command.
find_process() {
  case $1 in *[!0-9]*) set -- $(printf '%s\\n' "$1" | tr -d '\\r' | grep -x '[0-9[:blank:]]*') ;; esac
  for pid do
    case $pid in '' | 0*) continue ;; esac
    [ ! -d "/proc/$pid" ] || return 0
    # With hidepid, /proc lacks the processes of other accounts.
    case $(export LC_ALL=C; kill -0 "$pid" 2>&1) in *permitted*) return 0 ;; esac
  done
  return 1
}
# Words instead of a number, such as "active", don't show that the server is stopped. Warnings on the standard error don't count.
refuse_words() {
  case $1 in *[!0-9[:space:]-]*) ;; *) return 0 ;; esac
  words=$(sh -c "$running" 2>/dev/null </dev/null)
  case $words in *[!0-9[:space:]-]*) fail running "commands.running must print the process id, but printed: $words" ;; esac
}
alive() {
  pid=$(sh -c "$running" 2>&1 </dev/null)
  case $? in
    0) running_said=$pid
      find_process "$running_said" || { refuse_words "$running_said"; pid=; return 1; }
      if doomed; then pid=; return 1; fi ;;
    1) pid=; return 1 ;;
    *) fail running "$pid" ;;
  esac
}
${host.container === null ? hostFiles : containerFiles(host.container)}`;
}
