// Reads the metrics of Mesos masters, and the live replicas of the registrar's log.

import * as z from 'zod';
import { withLimit } from '../time/limit.js';
import { requestService, type HttpAnswer, type ServiceOptions } from './http.js';
import { listChildren, readNode, syncServer } from './zookeeper/client.js';
import { type Connection, withConnection } from './zookeeper/connection.js';
import { hasCode } from './zookeeper/error.js';
import type { Connector } from './connector.js';
import { type LoadAccess, plainAccess } from './zookeeper/access.js';

/** The metrics that say whether a master works. They mean the same in Mesos 1.2.3, 1.4.3 and 1.11.0. */
export const mesosMetrics = {
  /** Only says that ZooKeeper names this master (`elected` in src/master/master.hpp). */
  elected: 'master/elected',
  /** Absent until the master has read its registry (`_registry_size_bytes` in src/master/registrar.cpp of Mesos). */
  registry: 'registrar/registry_size_bytes',
  /**
   * Timers, absent until the first read and the first write have succeeded. A new leader reads its registry, and then writes
   * its own name to it. Until that write ends, it does no work and lists no agent (`RegistrarProcess::_recover`).
   */
  fetched: 'registrar/state_fetch_ms',
  stored: 'registrar/state_store_ms',
  /** Stays 1 until the process ends, also without a quorum (`LogProcess::_recovered` in src/log/log.cpp). */
  recovered: 'registrar/log/recovered',
} as const;

/** The state of a master's replica of one replicated log. */
interface MesosLog {
  /** Whether the replica votes. It can still lack entries that it has missed. */
  readonly recovered: boolean;
  /** The replicas that ZooKeeper names, and itself, whether they vote or not (src/log/log.hpp); null before Mesos 1.4. */
  readonly ensembleSize: number | null;
}

/**
 * Why the journal of a leader does not show its last write. `unread`: the host gave no answer, so another try can help.
 * `unavailable`: a lasting limit of its journal. `older`: the journal was read, but the write lies before its last lines.
 */
export interface UnseenWrite {
  readonly kind: 'unread' | 'unavailable' | 'older';
  readonly reason: string;
}

export interface MesosMasterReading {
  readonly elected: boolean;
  /** Whether it has read the registry from a quorum of replicas. An elected master can't work before that. */
  readonly hasRegistry: boolean;
  /** Whether its writes to the registry hang or fail. The metrics show that only for the first one. Absent: not known. */
  readonly cannotWrite?: boolean;
  readonly unseenWrite?: UnseenWrite;
  readonly registrar: MesosLog;
  /** Null where there is no overlay network. */
  readonly overlay: MesosLog | null;
}

/**
 * Reads the metrics of one master. It answers at most two requests a second (libprocess). `overlayRecovered`: the name of this
 * metric depends on the version of DC/OS.
 */
export async function queryMesosMaster(
  address: string,
  { overlayRecovered }: { readonly overlayRecovered: string },
  options: ServiceOptions,
): Promise<HttpAnswer<MesosMasterReading>> {
  const metricsSchema = z.record(z.string(), z.number());
  const response = await requestService(address, 5050, 'metrics/snapshot', metricsSchema, options);
  if (response.kind !== 'answered') return response;
  const metrics = response.value;
  const registrar = logOf(metrics, mesosMetrics.recovered);
  if (registrar === null || !(mesosMetrics.elected in metrics))
    return { kind: 'unreadable', reason: 'the metrics lack registrar/log/recovered or master/elected' };
  const overlay = logOf(metrics, overlayRecovered);
  return { kind: 'answered', value: { ...leadershipIn(metrics), registrar, overlay } };
}

type Leadership = Pick<MesosMasterReading, 'elected' | 'hasRegistry' | 'cannotWrite'>;

export function leadershipIn(metrics: Readonly<Record<string, number>>): Leadership {
  return {
    elected: metrics[mesosMetrics.elected] === 1,
    hasRegistry: mesosMetrics.registry in metrics,
    ...(mesosMetrics.fetched in metrics && !(mesosMetrics.stored in metrics) && { cannotWrite: true }),
  };
}

/**
 * `stuck`: elected, but it lacks its registry, or can't write to it. Without the registry, a master does no work, and its
 * `/slaves` lists no agent. It asks the replicas only once, as soon as ZooKeeper names a quorum of them
 * (`ImplicitPromiseProcess` in src/log/consensus.cpp). Stopped and empty replicas count for that quorum, but do not vote.
 * With too few votes, the master ends after 60 s.
 */
export function mesosRole({
  elected,
  hasRegistry,
  cannotWrite = false,
}: Leadership): 'leads' | 'stuck' | 'standby' {
  if (!elected) return 'standby';
  return hasRegistry && !cannotWrite ? 'leads' : 'stuck';
}

export const stuckWords = 'is elected, but has not read its registry';

function logOf(metrics: Readonly<Record<string, number>>, key: string): MesosLog | null {
  const recovered = metrics[key];
  if (recovered === undefined) return null;
  const size = metrics[key.replace(/recovered$/, 'ensemble_size')] ?? null;
  return { recovered: recovered === 1, ensembleSize: size };
}

/** The live replicas of the registrar's log. `forbidden`: the ACLs of the nodes refuse access (strict security). */
export type MesosReplicas =
  | { readonly kind: 'read'; readonly count: number; readonly addresses: readonly string[] }
  | { readonly kind: 'forbidden' | 'unknown'; readonly reason: string };

/** Each live replica has an ephemeral node here. The node disappears at most 40 s after the replica. */
const replicasPath = '/mesos/log_replicas';

/** Reads the replicas through the first of `members` that answers. Never rejects. */
export async function mesosReplicas(
  members: readonly string[],
  clientPort: number,
  options: { readonly timeoutMs: number; readonly signal: AbortSignal; readonly connector: Connector },
): Promise<MesosReplicas> {
  return withLimit({ limitMs: options.timeoutMs, stop: options.signal }, ({ signal }) =>
    throughFirst(members, clientPort, plainAccess(options.connector), signal),
  );
}

async function throughFirst(
  members: readonly string[],
  clientPort: number,
  access: LoadAccess,
  signal: AbortSignal,
): Promise<MesosReplicas> {
  let reason = 'there is no member to connect to';
  for (const member of members) {
    if (signal.aborted) break;
    try {
      return await withConnection({ address: member, port: clientPort, access, signal }, replicasIn);
    } catch (error) {
      reason = `${member}: ${error instanceof Error ? error.message : String(error)}`;
      if (hasCode(error, 'NOAUTH')) return { kind: 'forbidden', reason };
    }
  }
  return { kind: 'unknown', reason };
}

async function replicasIn(connection: Connection): Promise<MesosReplicas> {
  const nodes = await replicaNodes(connection);
  return { kind: 'read', count: nodes.length, addresses: nodes.flatMap(({ address }) => address ?? []) };
}

/** The znode of each replica. It contains a name such as `log-replica(1)@10.0.0.1:5050`. */
export async function replicaNodes(
  connection: Connection,
): Promise<readonly { readonly path: string; readonly address: string | undefined }[]> {
  await syncServer(connection);
  const names = await listChildren(connection, replicasPath).then(({ value }) => value, noneIfGone);
  const nodes = names.map(async (name) => {
    const path = `${replicasPath}/${name}`;
    return readNode(connection, path).then(
      ({ value }) => [{ path, address: /(?:\d{1,3}\.){3}\d{1,3}/.exec(value.toString('utf8'))?.[0] }],
      noneIfGone,
    );
  });
  return (await Promise.all(nodes)).flat();
}

function noneIfGone(error: unknown): never[] {
  if (hasCode(error, 'NONODE')) return [];
  throw error;
}
