// ZooKeeper's admin server (3.5 and later): the answers to `mntr` and `conf` over HTTP.

import * as z from 'zod';
import { type RequestJson, requestJson } from '../http.js';
import type { SecureClient } from '../socket.js';
import { type ConfigurationAnswer, type MonitorAnswer, type Parsed } from './four-letter-answers.js';
import { type LoadFigures, loadKeys } from './load-figures.js';
import { type NameServer, votersIn } from './server-lines.js';
import { bracketed } from './server-value.js';
import type { Connector } from '../connector.js';

/** Where a member has its admin server. */
export interface AdminPlace {
  readonly port: number;
  /** Whether it accepts HTTPS only. */
  readonly isSecure: boolean;
  /**
   * The client port of the member; null: unknown. Of several servers on a machine, the first one to start gets the port of the admin
   * server, and would answer for all.
   */
  readonly clientPort: number | null;
}

/** By the settings in `zoo.cfg`. Null: they disable the admin server. With `admin.portUnification`, it accepts HTTP too. */
export function adminPlaceIn(settings: ReadonlyMap<string, string>): AdminPlace | null {
  const port = Number(settings.get('admin.serverPort') ?? 8080);
  const is = (key: string, value: string): boolean => settings.get(key)?.toLowerCase() === value;
  return is('admin.enableServer', 'false') || !(port > 0 && port < 65_536)
    ? null
    : {
        port,
        isSecure: is('admin.forceHttps', 'true'),
        clientPort: Number(settings.get('clientPort')) || null,
      };
}

export function adminUrl(address: string, { port, isSecure }: AdminPlace, command: string): string {
  return `${isSecure ? 'https' : 'http'}://${bracketed(address)}:${port}/commands/${command}`;
}

/** Null: no answer, or an unreadable one. */
interface AdminAnswers {
  readonly monitor: Parsed<MonitorAnswer> | null;
  readonly configuration: Parsed<ConfigurationAnswer> | null;
  /** Another command has got its answer, so no firewall is the cause. */
  readonly isMonitorLost?: true;
  readonly figures?: LoadFigures;
  /** The voters, as lines of a server list. */
  readonly listLines?: string;
}

/** `Commands.runCommand`: the same sentence as for a four-letter word. */
const notServing = z
  .object({ error: z.string().regex(/^This ZooKeeper instance is not currently serving/) })
  .transform(() => ({ kind: 'not-serving' }) as const);

const count = z.number().min(0).transform(Math.round).nullable().default(null);

const figure = z.number().min(0).optional().catch(undefined);

/** `Commands.MonitorCommand`. */
const monitorSchema = z
  .looseObject({
    server_state: z.string(),
    synced_followers: count,
    followers: count,
    leader_uptime: count,
    digest_mismatches_count: count,
    approximate_data_size: count,
    peer_state: z.string().nullable().default(null),
  })
  .transform((answer): MonitorAnswer & { readonly figures: LoadFigures } => ({
    figures: Object.fromEntries(loadKeys.map((key) => [key, figure.parse(answer[key])])),
    syncedFollowers: answer.synced_followers,
    followers: answer.followers,
    leaderUptimeMs: answer.leader_uptime,
    digestMismatches: answer.digest_mismatches_count,
    dataBytes: answer.approximate_data_size,
    peerState: answer.peer_state,
  }));

/** `Commands.ConfCommand`. A server for clients with TLS only has the client port -1. */
const configurationSchema = z.object({
  server_id: z.int().min(0),
  client_port: z.int().default(-1),
  tick_time: z.int().default(-1),
  max_client_cnxns: z.int().default(-1),
  min_session_timeout: z.int().default(-1),
  max_session_timeout: z.int().default(-1),
});

function reportedSettings(own: z.infer<typeof configurationSchema>): Pick<ConfigurationAnswer, 'settings'> {
  const known = Object.entries({
    tickTime: own.tick_time,
    maxClientCnxns: own.max_client_cnxns,
    minSessionTimeout: own.min_session_timeout,
    maxSessionTimeout: own.max_session_timeout,
  }).filter(([, value]) => value >= 0);
  return known.length === 0 ? {} : { settings: Object.fromEntries(known) };
}

/** `Commands.VotingViewCommand`, 3.6 and later, as the lines of a server list. */
const listSchema = z
  .object({
    current_config: z.record(
      z.string(),
      z.object({
        server_addresses: z.array(z.string()).min(1),
        election_addresses: z.array(z.string()).min(1),
        learner_type: z.string(),
        client_address: z.string().catch(''),
      }),
    ),
  })
  .transform(({ current_config: servers }) =>
    Object.entries(servers)
      .map(
        ([
          id,
          {
            server_addresses: [address],
            election_addresses: [election = ''],
            learner_type: role,
            client_address: client,
          },
        ]) => {
          const electionPort = election.slice(election.lastIndexOf(':') + 1);
          return `server.${id}=${address}:${electionPort}:${role}${client === '' ? '' : `;${client}`}`;
        },
      )
      .join('\n'),
  );

/** Sends the commands at the same time, over HTTPS after the first one. Never rejects. */
export async function queryAdminServer(
  address: string,
  place: AdminPlace,
  options: {
    readonly timeoutMs: number;
    readonly signal: AbortSignal;
    readonly nameServer?: NameServer | undefined;
    /** Default: a direct connection. */
    readonly connector?: Connector;
    /** For HTTPS; null: any certificate. */
    readonly tls: SecureClient | null;
    /** Sends the requests another way than directly. */
    readonly ask?: RequestJson;
  },
): Promise<AdminAnswers> {
  const { isSecure, clientPort } = place;
  const silent = new Set<string>();
  const runCommand = async <T>(command: string, schema: z.ZodType<T>): Promise<Parsed<T> | null> => {
    const parsed = schema.transform((value) => ({ kind: 'parsed', value }) as const);
    const url = adminUrl(address, place, command);
    const limits = { ...options, authority: options.tls, maxBytes: 4 * 1024 * 1024 };
    const answer = await (options.ask ?? requestJson)(url, z.union([notServing, parsed]), limits);
    if (answer.kind === 'silent') silent.add(command);
    return answer.kind === 'answered' ? answer.value : null;
  };
  const first = runCommand('configuration', configurationSchema);
  // The others continue its TLS session. Three full handshakes took a server of 3.8.0 0.4 s.
  if (isSecure) await first;
  const [monitor, own, list] = await Promise.all([
    runCommand('monitor', monitorSchema),
    first,
    runCommand('voting_view', listSchema),
  ]);
  if (own?.kind !== 'parsed') return { monitor, configuration: own };
  const { server_id: serverId, client_port: answering } = own.value;
  if (clientPort !== null && answering > 0 && answering !== clientPort)
    return { monitor: null, configuration: null };
  const read = list?.kind === 'parsed' ? votersIn(list.value, serverId, options.nameServer) : null;
  const ensemble = read?.kind === 'read' && read.voters.length > 0 ? read.voters : null;
  return {
    monitor,
    ...(monitor?.kind === 'parsed' && { figures: monitor.value.figures }),
    ...(ensemble !== null && list?.kind === 'parsed' && { listLines: list.value }),
    ...(silent.has('monitor') && { isMonitorLost: true }),
    configuration: {
      kind: 'parsed',
      value: { serverId, ensemble, listVersion: null, ...reportedSettings(own.value) },
    },
  };
}
