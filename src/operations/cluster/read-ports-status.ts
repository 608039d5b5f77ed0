// Reads the status of an ensemble from its client ports alone. It opens no session, because a session is a transaction.

import type { ServerReach } from '../../clients/zookeeper/access.js';
import { parseServerAnswer } from '../../clients/zookeeper/four-letter-answers.js';
import { sendFourLetterWord } from '../../clients/zookeeper/four-letter.js';
import {
  type MemberChecks,
  memberFinding,
  type MemberFinding,
  withRemedy,
  worstFirst,
} from '../../engine/contract/member-checks.js';
import type { Services } from '../../engine/observe/cluster-snapshot.js';
import { conflictRecheckMs } from '../../engine/observe/ensemble-conflicts.js';
import type { Address } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import { typedCommand } from '../../model/shell-word.js';
import { type AskedServer, statusFromPorts } from '../../output/status/ports-only.js';
import type { ClusterStatus } from '../../output/status/status-schema.js';
import { withChecks } from '../../output/status/status.js';
import { pause } from '../../remote/pause.js';
import { compareData, type DataQueries } from '../../servers/checks/data/same-data.js';
import { zxidText } from '../../servers/storage/disk/disk-files.js';
import { within } from './cluster.js';
import { askServer, findServers, nameOf, clientPortsIn } from './find-servers.js';
import { withVerdict } from './read-status.js';
import { withLoadAlarms } from './watch-load.js';

/** Throws bad input for a text that names no servers. */
export async function readPortsStatus(connectionString: string, stop: AbortSignal): Promise<ClusterStatus> {
  const named = clientPortsIn(connectionString);
  const cluster = [...new Set(named.map(nameOf))].join();
  let found = await within(30_000, stop, (signal) => findServers(named, signal));
  if (statusFromPorts(cluster, found).conflicts.length > 0)
    found = await within(30_000, stop, async (signal) => {
      await pause(conflictRecheckMs, signal);
      return findServers(named, signal);
    });
  const status = statusFromPorts(cluster, found);
  const [checks, watched] = await Promise.all([
    within(30_000, stop, (signal) => checkPorts(found, status, signal)),
    withLoadAlarms(status, (addresses, signal) => observeAgain(found, addresses, signal), stop),
  ]);
  const host = (found.find(({ service }) => service.mode !== null) ?? found[0])?.place.address ?? 'HOST';
  const isAlone = named.length === 1 && found.every(({ service }) => service.mode === null);
  const wider = {
    purpose: 'name all servers, each with its client port',
    command: 'succession status HOST:2181,HOST:2181,HOST:2181',
  };
  const next = [
    ...(isAlone ? [wider] : []),
    {
      purpose: 'check the hosts too, over SSH. This only reads them, and writes a cluster file here',
      command: typedCommand(['succession', 'init', host]),
    },
  ];
  return withVerdict({ ...withChecks(watched, checks), next });
}

function placeOf(found: readonly AskedServer[], address: Address): ServerReach {
  const place = found.find(({ service }) => service.address === address)?.place;
  invariant(place !== undefined, `${address} was found`);
  return place;
}

async function observeAgain(
  found: readonly AskedServer[],
  addresses: readonly Address[],
  signal: AbortSignal,
): Promise<Services> {
  const services = await Promise.all(addresses.map((address) => askServer(placeOf(found, address), signal)));
  return new Map(services.map((service) => [service.address, service]));
}

async function checkPorts(
  found: readonly AskedServer[],
  { conflicts }: ClusterStatus,
  signal: AbortSignal,
): Promise<MemberChecks> {
  const serving = found.map(({ service }) => service).filter(({ mode }) => mode !== null);
  // Only zoo.cfg shows `digest.enabled=false`. So a count of 0 wrong digests proves nothing, until one member has more.
  const hasDigests = serving.some(({ digestMismatches }) => (digestMismatches ?? 0) > 0);
  const compared = conflicts.length > 0 ? [] : serving;
  const { dataCompared, findings, doubted } = await compareData(
    withoutSessions(found, signal),
    new Map(compared.map((service) => [service.address, service])),
    hasDigests ? [] : serving.map(({ address }) => address),
  );
  const differing = findings.flatMap(({ host }) => host ?? []);
  const unread = serving.flatMap(({ address, unanswered }): readonly MemberFinding[] => {
    if (doubted?.includes(address) === true && !differing.includes(address)) {
      const seen = 'it has counted wrong digests, and only further writes show whether its data differ';
      return [memberFinding('not-read', address, seen, 'repeat the command while clients write')];
    }
    return unanswered === undefined
      ? []
      : [memberFinding('not-read', address, unanswered, 'repeat the command')];
  });
  const fitted = findings.map((one) =>
    one.effect === 'other-data' ? withRemedy(one, `${one.remedy}. That needs the cluster file of init`) : one,
  );
  return { isDeep: false, dataCompared, findings: worstFirst([...fitted, ...unread]) };
}

/** Between two looks at the digests, so that clients can write. */
const writePauseMs = 200;

function withoutSessions(found: readonly AskedServer[], signal: AbortSignal): DataQueries {
  const epoch = found.find(({ service }) => service.mode === 'leader')?.service.epoch ?? 0;
  const epochStart = BigInt(epoch) << 32n;
  return {
    observe: (addresses) => observeAgain(found, addresses, signal),
    touch: () => pause(writePauseMs, signal),
    hasConfigNode: () => Promise.resolve(false),
    askSrvr: async (member) => {
      const { address, port } = placeOf(found, member);
      const answer = await sendFourLetterWord(address, port, 'srvr', { timeoutMs: 2000, signal });
      const parsed = answer.kind === 'answered' ? parseServerAnswer(answer.text) : null;
      if (parsed?.kind !== 'parsed') return null;
      // Until the first write after an election, a follower shows an older zxid, although it has all that the leader has.
      const isBefore = BigInt(parsed.value.zxid) < epochStart;
      return isBefore ? { ...parsed.value, zxid: zxidText(epochStart) } : parsed.value;
    },
  };
}
