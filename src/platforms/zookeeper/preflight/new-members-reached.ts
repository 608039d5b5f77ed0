// Proves that members reach the ports of a new one while every member still serves.

import { isLoopback } from '../../../model/address.js';
import type { Address } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import type { Condition } from '../../../engine/contract/expectation.js';
import type { GateMoment } from '../../../engine/contract/platform.js';
import { pause } from '../../../remote/pause.js';
import { quote } from '../../../remote/quote.js';
import { askHost } from '../../hosts/ask-host.js';
import { type Obstacle, obstacleOn, obstacleText } from '../../hosts/blocked-ports.js';
import type { ClusterHosts } from '../cluster-file.js';
import { execIn } from '../host/container-files.js';
import { hostFunctions, type HostView, hostView, portsAt } from '../host/host-view.js';
import { portPattern } from '../host/server-log.js';
import { openPeerPorts, wayBetween } from './check-network.js';
import { quorumPortObstacle } from './closed-port.js';

/** A listener that no run ends, because the run was killed, ends after this time. */
const listenerSeconds = 30;
/** A server without data opens its election port after 1 to 2 s. */
const startSeconds = 10;
const timeoutMs = 60_000;

/**
 * Whether the members reach the election port and the quorum port of new members that can't lead yet, and these reach both ports of the
 * members. A firewall that refuses connections looks like a port without a server. Only a leader has a quorum port, so another
 * program listens there on a new member for a moment.
 *
 * `checked`: new members that need no further check, with what is still unknown about each; adds to it.
 */
export async function newMembersReached(
  hosts: ClusterHosts,
  { expectation }: GateMoment,
  checked: Map<Address, string>,
): Promise<readonly Condition[]> {
  const { seeds = [], secondServers = [], serving, lists } = expectation;
  // The host of a second server has a member, which needs its quorum port at any moment.
  const alone = seeds.filter((address) => !secondServers.includes(address));
  // A reconfiguration lists a new member only when it follows.
  const added = [...alone, ...serving.filter((address) => !lists.has(address))];
  if (added.length === 0) return [];
  const open = added.filter((address) => !checked.has(address));
  const members = serving.filter((member) => !added.includes(member));
  const faults: string[] = [];
  // One at a time: a member can't tell whose connections it has refused.
  for (const address of open) {
    const others = added.filter((one) => one !== address);
    faults.push(...(await checkPorts(hosts, address, { members, others }, checked)));
  }
  const blocked = faults.join('; ');
  const about = { code: 'new-member-reached', label: 'new member reached', about: open };
  if (blocked !== '') return [{ ...about, state: 'alarm', seen: blocked, failureCode: 'seed-failed' }];
  const isChecked = added.every((address) => checked.has(address));
  const unknown = added.flatMap((address) => checked.get(address) || []);
  const seen = isChecked ? unknown.join('; ') || 'yes' : 'not yet';
  return [{ ...about, state: isChecked ? 'pass' : 'wait', seen, failureCode: null }];
}

/** Returns what is blocked. `others`: the other new members. */
async function checkPorts(
  hosts: ClusterHosts,
  address: Address,
  { members, others }: Readonly<Record<'members' | 'others', readonly Address[]>>,
  checked: Map<Address, string>,
): Promise<readonly string[]> {
  const { cluster } = hosts;
  const host = hostView(cluster, address);
  // On one machine, no firewall is between the servers, and another server can have the port.
  if (host === undefined || cluster.transport === 'local' || isLoopback(host.dial)) {
    checked.set(address, '');
    return [];
  }
  const { quorumPort, electionPort } = portsAt(cluster, address);
  const ports = [quorumPort, electionPort];
  const ask = (script: string, signal = hosts.signal): ReturnType<typeof askHost> =>
    askHost({ ...hosts, signal }, host.dial, `${hostFunctions(host)}${script}`, { timeoutMs });
  const listener = ask(listen(host));
  const answer = await ask(awaitPorts(host));
  const isOpen = (port: number): boolean =>
    answer.kind === 'answered' && answer.values.get(`${port}`) === 'open';
  const listening = ports.filter(isOpen);
  const tryPorts = async (from: Address, to: Address, used: readonly number[]): Promise<Tried> =>
    tried(from, to, await obstacleOn(hosts, wayBetween(cluster, from, to, used), used, pause));
  const direct = await Promise.all([
    ...[...members, ...others].map((from) => tryPorts(from, address, listening)),
    // A running member listens on its election port, unless it is the only one.
    ...members.map((to) =>
      tryPorts(address, to, members.length > 1 ? [portsAt(cluster, to).electionPort] : []),
    ),
  ]);
  // Also after an interruption: the server needs the port.
  await ask(endListener(host), new AbortController().signal);
  await listener;
  const toLeaders = await Promise.all(
    members
      .flatMap((member) => hostView(cluster, member) ?? [])
      .map(async (member) =>
        tried(address, member.address, await quorumPortObstacle(hosts, host.dial, member)),
      ),
  );
  const obstacles = [...direct, ...toLeaders];
  const textsOf = (isUnknown: boolean): readonly string[] => {
    const found = obstacles.filter((one) => one.text !== '' && one.isUnknown === isUnknown);
    return [...new Set(found.map(({ text }) => text))].map((text) => {
      const hostsWith = found.filter((one) => one.text === text).map(({ from }) => from);
      return `${formatList(hostsWith)} ${text}`;
    });
  };
  const blocked = textsOf(false);
  if (blocked.length > 0) return [`${blocked.join('; ')}: ${openPeerPorts(ports)}`];
  if (!isOpen(electionPort) || hosts.signal.aborted) return [];
  const unchecked = ports
    .filter((port) => !isOpen(port))
    .map((port) => `port ${port} of ${address} was not checked`);
  checked.set(address, [...textsOf(true), ...unchecked].join('; '));
  return [];
}

/** What the host `from` can't do; empty: nothing. */
interface Tried {
  readonly from: Address;
  readonly isUnknown: boolean;
  readonly text: string;
}

function tried(from: Address, to: Address, obstacle: Obstacle): Tried {
  return { from, isUnknown: obstacle.kind === 'unknown', text: obstacleText(obstacle, to) };
}

/** An argument of the listener. `port`: as shell text. */
const markOf = (port: string): string => `-Dsuccession.listener.${port}=yes`;

/** A command that runs where the server runs. */
function beside({ container }: HostView, ...command: readonly string[]): string {
  return `${container === null ? '' : `${execIn(container)} `}${quote(...command)}`;
}

/**
 * Listens on the quorum port until `endListener`. Every Java from 6 on has this class, which is the program `rmiregistry`. The filter
 * makes it refuse all objects. Options in the environment are for the server: an agent would need a port that the server uses.
 */
function listen(host: HostView): string {
  const program = `unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS JDK_JAVA_OPTIONS
"$1" -Xmx16m '-Djdk.serialFilter=!*' "${markOf('$2')}" sun.rmi.registry.RegistryImpl "$2" &
n=0
while kill -0 $! && [ $n -lt ${listenerSeconds * 5} ]; do n=$((n + 1)); sleep 0.2; done
kill $!`;
  return `alive || exit 0
java=$(readlink "/proc/$pid/exe")
case $java in */java) ;; *) java=java ;; esac
${beside(host, 'sh', '-c', program, 'sh')} "$java" ${host.ports.quorumPort} </dev/null >/dev/null 2>&1
exit 0
`;
}

function endListener(host: HostView): string {
  // Does not match its own command line.
  const pattern = markOf(`${host.ports.quorumPort}`).replaceAll('.', '\\.');
  const program = `for id in $(grep -lsE -e '${pattern}' /proc/[0-9]*/cmdline | tr -dc '0-9\\n'); do kill "$id"; done`;
  return `${beside(host, 'sh', '-c', program)} 2>/dev/null
exit 0
`;
}

/** Waits until both ports are open where the server runs, and prints those that are. The listener has no address of its own. */
function awaitPorts({ ports: { quorumPort, electionPort } }: HostView): string {
  return `alive || exit 0
listens() { cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null | awk '$4 == "0A" { print $2 }' | grep -q "$1"; }
quorum() { listens '^00*${portPattern(quorumPort)}'; }
election() { listens '${portPattern(electionPort)}'; }
n=0
until { quorum && election; } || [ ! -d "/proc/$pid" ] || [ $n -ge ${startSeconds * 5} ]; do n=$((n + 1)); sleep 0.2; done
! quorum || say ${quorumPort} open
! election || say ${electionPort} open
`;
}
