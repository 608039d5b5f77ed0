// Reads which clients are connected to a member.

import * as z from 'zod';
import { type ClientEnd, readWithOwnEnds, withoutOwn } from '../../../clients/own-connections.js';
import { type ClientsReading, clientsByAddress } from '../../../engine/contract/connected-clients.js';
import { canonicalIpv6 } from '../../../model/address.js';
import type { Address } from '../../../model/ensemble.js';
import { shellFile } from '../../../remote/shell-file.js';
import { printed, readServer } from '../../host/run-script.js';
import { parseSocketAddress } from '../../host/socket-address.js';
import { dialAddress, type ClusterClient, serverView, type ClusterSpec } from '../../host/cluster-spec.js';
import { hostScript } from '../../member/host-script.js';

const listClients = shellFile(new URL('./shell/list-clients.sh', import.meta.url), ['client_port']);

const answerSchema = z.object({ client: printed.texts, tunnel: printed.texts });

/** The addresses and the ports of all connections, one for each, and the ends of our tunnels. Or why they are not known. */
type ConnectionsReading =
  | {
      readonly kind: 'known';
      readonly clients: readonly string[];
      readonly ports: readonly number[];
      readonly tunnels: readonly ClientEnd[];
    }
  | { readonly kind: 'unknown'; readonly address: Address; readonly reason: string };

/** Lists the clients of a member, as {@link readConnections} finds them. Never throws. */
export async function readClients(hosts: ClusterClient, member: Address): Promise<ClientsReading> {
  const reading = await readConnections(hosts, member);
  return reading.kind === 'unknown'
    ? reading
    : { kind: 'known', connected: clientsByAddress(member, reading.clients) };
}

/**
 * Reads the clients of a member, without the connections of this process. The kernel of the host knows them for every version
 * of ZooKeeper, whatever commands it allows, and also behind TLS. A member that does not run has none. Never throws.
 */
export async function readConnections(hosts: ClusterClient, member: Address): Promise<ConnectionsReading> {
  const host = serverView(hosts.cluster, member);
  if (host === undefined)
    return { kind: 'unknown', address: member, reason: 'the cluster file has no such host' };
  const script = hostScript(host, listClients({ client_port: host.ports.clientPort }));
  // A gate can open and close connections while the host is being read.
  const { answer, own } = await readWithOwnEnds(dialAddress(hosts.cluster, member), () =>
    readServer(hosts, host, script, answerSchema),
  );
  if (answer.kind === 'unknown') return answer;
  const tunnels = answer.tunnel.map(parseSocketAddress);
  const remote = withoutOwn(
    tunnels,
    withoutOwn(own, ofApplications(hosts.cluster, answer.client.map(parseSocketAddress))),
  );
  return {
    kind: 'known',
    clients: remote.map(({ address }) => address),
    ports: remote.map(({ port }) => port),
    tunnels,
  };
}

export function ofApplications<End extends ClientEnd>(
  { ownClients = [] }: ClusterSpec,
  ends: readonly End[],
): readonly End[] {
  return ends.filter(({ address }) => !ownClients.includes(canonicalIpv6(address) ?? address));
}
