import * as z from 'zod';
import type { Address } from '../../../model/ensemble.js';
import type { SeedObservation } from '../../../engine/contract/observation.js';
import { quote } from '../../../remote/quote.js';
import { compact } from '../../compact.js';
import { printed, readServer } from '../../hosts/ask-host.js';
import type { ClusterHosts } from '../cluster-file.js';
import { type HostView, hostFunctions, hostView } from './host-view.js';
import { secondFunctions } from './second-server.js';
import { leaderConnection, receivedBytes, serverLog } from './server-log.js';

/** Empty: not known. */
const count = printed.text
  .pipe(z.string().regex(/^\d*$/))
  .transform((text) => (text === '' ? null : Number(text)));
const seedSchema = z.object({
  running: printed.flag,
  connection: printed.text.transform((text) => (text === 'unknown' ? null : text)),
  received: count,
  epoch: count,
  log: printed.text,
});
const sourceSchema = z.object({ size: count });
const refusalSchema = z.object({ refusals: printed.text });

/** Reads how much of the data of `source`, a member, a seed has received. Read-only; never throws. */
export async function observeSeed(
  hosts: ClusterHosts,
  address: Address,
  source: Address,
): Promise<SeedObservation | null> {
  const [seed, member] = [address, source].map((one) => hostView(hosts.cluster, one));
  if (seed === undefined || member === undefined) return null;
  const [copy, original] = await Promise.all([
    readServer(hosts, seed, seedScript(seed, member), seedSchema),
    readServer(hosts, member, sourceScript(member), sourceSchema),
  ]);
  if (copy.kind === 'unknown') return null;
  const isSearching = copy.running && copy.connection === '';
  const answer = isSearching
    ? await readServer(hosts, member, refusalScript(member, seed), refusalSchema)
    : null;
  const refusals = answer?.kind === 'known' ? answer.refusals : '';
  const logs = compact([`${address}: ${copy.log}`, refusals !== '' && `${source}: ${refusals}`]);
  return {
    running: copy.running,
    connection: copy.connection,
    receivedBytes: copy.received,
    totalBytes: original.kind === 'unknown' ? null : original.size,
    ...(copy.epoch === null ? {} : { epoch: copy.epoch }),
    logs,
    refusal: isSearching ? refusalIn(logs.join('; '), address, source) : null,
  };
}

/** Why a member does not accept a server, by the words of Java and ZooKeeper in the logs of both. */
export function refusalIn(log: string, address: Address, member: Address): SeedObservation['refusal'] {
  if (/SSLHandshake|SSL_NULL|certificat/.test(log))
    return {
      cause: `its TLS handshake with ${member} fails`,
      remedy: `correct the certificate or the trust store of ZooKeeper on ${address} (\`ssl.quorum\` in zoo.cfg): it and the members must accept each other's certificates`,
    };
  if (/sasl|Kerberos|GSS/i.test(log))
    return {
      cause: `its SASL login at ${member} fails`,
      remedy: `correct the section QuorumLearner in the JAAS file of ZooKeeper on ${address}: the members must accept its login`,
    };
  return null;
}

/** A learner writes a snapshot to its disk only after the transfer (`Learner.syncWithLeader`), so the disk shows no progress. */
function seedScript(host: HostView, { ports: { quorumPort } }: HostView): string {
  const { electionPort } = host.ports;
  return `${hostFunctions(host)}${receivedBytes}${leaderConnection({ quorumPort, electionPort })}${serverLog(host)}${secondFunctions}
if [ -n "$(second_stamp)" ]; then
  if second_alive; then say running yes; else say running no; fi
  pid=$second_pid
  say connection "$(connection own)"
  say epoch "$(second_epoch)"
  say log "$(log_end "$second/server.log" <"$second/server.log")"
else
  if alive; then say running yes; else say running no; fi
  say connection "$(connection)"
  say epoch ''
  say log "$(server_log)"
fi
say received "$(received)"
`;
}

function refusalScript(host: HostView, seed: HostView): string {
  return `${hostFunctions(host)}${serverLog(host)}say refusals "$(refusals ${quote(seed.dial)})"
`;
}

/** A transferred snapshot has about the size of the newest one on a disk. */
function sourceScript(host: HostView): string {
  return `${hostFunctions(host)}newest=
for file in "$data"/version-2/snapshot.*; do
  if [ -z "$newest" ] || [ "$file" -nt "$newest" ]; then newest=$file; fi
done
say size "$(stat -c %s "$newest" 2>/dev/null)"
`;
}
