// Reads which clients are connected to a member.

import { isIPv4 } from 'node:net';
import * as z from 'zod';
import { isOwnPort } from '../../../clients/connector.js';
import { type ClientsReading, clientsByAddress } from '../../../engine/contract/connected-clients.js';
import type { Address } from '../../../model/ensemble.js';
import { printed, readServer } from '../../hosts/ask-host.js';
import type { ClusterHosts } from '../cluster-file.js';
import { hostFunctions, type HostView, hostView } from '../host/host-view.js';

const answerSchema = z.object({ client: printed.texts, tunnel: printed.texts });

/** The addresses of all connections, one for each, or why they are not known. */
type ConnectionsReading =
  | { readonly kind: 'known'; readonly clients: readonly string[] }
  | { readonly kind: 'unknown'; readonly address: Address; readonly reason: string };

/** Lists the clients of a member, as {@link readConnections} finds them. Never throws. */
export async function readClients(hosts: ClusterHosts, member: Address): Promise<ClientsReading> {
  const seen = await readConnections(hosts, member);
  return seen.kind === 'unknown'
    ? seen
    : { kind: 'known', connected: clientsByAddress(member, seen.clients) };
}

/**
 * Reads the clients of a member, without the connections of this process. The kernel of the host knows them for every version
 * of ZooKeeper, whatever commands it allows, and also behind TLS. A member that does not run has none. Never throws.
 */
export async function readConnections(hosts: ClusterHosts, member: Address): Promise<ConnectionsReading> {
  const host = hostView(hosts.cluster, member);
  if (host === undefined)
    return { kind: 'unknown', address: member, reason: 'the cluster file has no such host' };
  const answer = await readServer(hosts, host, clientsScript(host), answerSchema);
  if (answer.kind === 'unknown') return answer;
  const tunnelPorts = new Set(answer.tunnel.map((end) => parseSocketAddress(end).port));
  const remote = answer.client
    .map(parseSocketAddress)
    .filter(({ port }) => !isOwnPort(port) && !tunnelPorts.has(port));
  return { kind: 'known', clients: remote.map(({ address }) => address) };
}

/**
 * Prints the remote end of each established connection (state 01) at a client port. The cluster file names one port, and `zoo.cfg`
 * can have another one, for clients with or without TLS. `/proc/PID/net` is the network that the process sees, also in a container.
 * Several servers can share a network, so the sockets must belong to the process.
 */
function clientsScript(host: HostView): string {
  return `${hostFunctions(host)}alive || exit 0
# 'ls' also fails when a connection ends meanwhile.
sockets=$(ls -l "/proc/$pid/fd" 2>/dev/null)
[ -n "$sockets" ] || fail sockets "can't read /proc/$pid/fd"
ports=$(sed -n 's/^[[:space:]]*\\(secureC\\)*c*lientPort[[:space:]]*[=:[:space:]][[:space:]]*\\([0-9][0-9]*\\)[[:space:]]*$/\\2/p' "$configuration" 2>/dev/null)
{
  printf '%s\\n' "$sockets" | sed -n 's/.*socket:\\[\\([0-9]*\\)\\]$/\\1/p'
  cat "/proc/$pid/net/tcp" "/proc/$pid/net/tcp6" 2>/dev/null
} | awk -v ports="$(printf '%04X ' ${host.ports.clientPort} $ports)" 'NF == 1 { own[$1] = 1; next }
  $4 == "01" && ($10 in own) && index(ports, substr($2, length($2) - 3)) { print "client=" $3 }'
${tunnelsScript}`;
}

/**
 * Prints the local end of each tunnel of this process. They belong to the sshd that has started this script. Only root can
 * read which sockets sshd has. For another account, they are its sockets that none of its other processes has.
 */
const tunnelsScript = `sshd=$$
while [ "\${sshd:-0}" -gt 1 ] && ! grep -qs '^sshd' "/proc/$sshd/comm"; do
  sshd=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$sshd/status" 2>/dev/null)
done
[ "\${sshd:-0}" -gt 1 ] || exit 0
if [ -r "/proc/$sshd/fd" ]; then account='' folders=/proc/$sshd/fd; else account=$(id -u) folders='/proc/[0-9]*/fd'; fi
{
  ls -l $folders 2>/dev/null | sed -n 's/.*socket:\\[\\([0-9]*\\)\\]$/\\1/p'
  cat /proc/net/tcp /proc/net/tcp6 2>/dev/null
} | awk -v account="$account" 'NF == 1 { listed[$1] = 1; next }
  $4 == "01" && (account == "" ? ($10 in listed) : ($8 == account && !($10 in listed))) { print "tunnel=" $2 }'
`;

/** Parses `0100007F:08A5`. The kernel prints 32-bit words of the address in the byte order of the host, here little-endian. */
export function parseSocketAddress(text: string): { readonly address: string; readonly port: number } {
  const [words = '', port = ''] = text.split(':');
  const bytes = (words.match(/.{8}/g) ?? []).flatMap((word) => [...Buffer.from(word, 'hex').reverse()]);
  const last = bytes.slice(-4).join('.');
  const isMapped = bytes.length === 4 || bytes.slice(0, 12).join() === '0,0,0,0,0,0,0,0,0,0,255,255';
  const groups = Array.from({ length: 8 }, (_, index) =>
    (((bytes[2 * index] ?? 0) << 8) | (bytes[2 * index + 1] ?? 0)).toString(16),
  );
  const address =
    isMapped && isIPv4(last) ? last : new URL(`http://[${groups.join(':')}]`).hostname.slice(1, -1);
  return { address, port: Number.parseInt(port, 16) };
}
