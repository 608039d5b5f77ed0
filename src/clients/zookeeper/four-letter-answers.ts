import type { Ensemble } from '../../model/ensemble.js';
import type { ServerReport } from '../../model/server-report.js';
import { loadKeys } from './load-figures.js';
import { type NameServer, votersIn } from './server-lines.js';

/** The role of a server that serves. */
type Mode = NonNullable<ServerReport['mode']>;

/** A parsed answer, or why there is none. */
export type Parsed<T> =
  | { readonly kind: 'parsed'; readonly value: T }
  /** The server has no quorum, is still syncing, or closed the connection without an answer. */
  | { readonly kind: 'not-serving' }
  /** `4lw.commands.whitelist` (3.4.10 and later) does not allow the command. The default of 3.5 allows only `srvr`. */
  | { readonly kind: 'not-allowed' }
  | { readonly kind: 'unreadable'; readonly reason: string };

/** `srvr`. */
export interface ServerAnswer {
  readonly version: string;
  /** `0x…`. A new follower shows the zxid that it joined with until the first write. */
  readonly zxid: string;
  /** Null for other modes, such as `read-only`: such a server has no leader. */
  readonly mode: Mode | null;
  /** Requests that the server has not answered yet; null: not reported. */
  readonly outstanding: number | null;
  /** Null: not reported. */
  readonly nodeCount: number | null;
  /** To the client port, with the one that asks. Null: not reported. */
  readonly connections: number | null;
}

/** `mntr`: the figures that a gate needs. Null: not reported by this version or role. */
export interface MonitorAnswer {
  readonly syncedFollowers: number | null;
  /** All followers that are connected to the leader, synced or not (`MonitorCommand` in Apache ZooKeeper). */
  readonly followers: number | null;
  /** 3.6 and later, ms. */
  readonly leaderUptimeMs: number | null;
  /** 3.6 and later. */
  readonly digestMismatches: number | null;
  /** Of all nodes, without what a snapshot adds for each of them. */
  readonly dataBytes: number | null;
  /** 3.6 and later: `leading - broadcast`, `following - broadcast`, … */
  readonly peerState: string | null;
}

/** `conf`. */
export interface ConfigurationAnswer {
  readonly serverId: number | null;
  /** The voters that the process loaded; null on 3.4, which does not report them. */
  readonly ensemble: Ensemble | null;
  /** The version of the server list, a zxid `0x…`; `0x0` if reconfiguration was never enabled. */
  readonly listVersion: string | null;
  /** Those of {@link reportedKeys} that the answer has. Absent: none. */
  readonly settings?: Readonly<Record<string, number>>;
}

/** The keys of `zoo.cfg` whose values a server reports (`ZooKeeperServer.dumpConf`, `QuorumZooKeeperServer.dumpConf`). */
const reportedKeys = [
  'tickTime',
  'initLimit',
  'syncLimit',
  'maxClientCnxns',
  'minSessionTimeout',
  'maxSessionTimeout',
];

export function parseServerAnswer(text: string): Parsed<ServerAnswer> {
  return parseUnlessRefused(text, () => {
    const version = serverVersionIn(text);
    const zxid = /^Zxid: (0x[0-9a-f]{1,16})$/m.exec(text)?.[1];
    const mode = /^Mode: (\S+)$/m.exec(text)?.[1];
    const outstanding = /^Outstanding: (\d{1,9})$/m.exec(text)?.[1];
    const nodeCount = /^Node count: (\d{1,12})$/m.exec(text)?.[1];
    const connections = /^Connections: (\d{1,9})$/m.exec(text)?.[1];
    if (version === null) return unreadable('no version', text);
    if (zxid === undefined) return unreadable('no zxid', text);
    if (mode === undefined) return unreadable('no mode', text);
    return {
      kind: 'parsed',
      value: {
        version,
        zxid,
        mode: modes.find((known) => known === mode) ?? null,
        outstanding: outstanding === undefined ? null : Number(outstanding),
        nodeCount: nodeCount === undefined ? null : Number(nodeCount),
        connections: connections === undefined ? null : Number(connections),
      },
    };
  });
}

/**
 * The release in an answer to `srvr`, such as `3.4.8--1` and `3.8.0-${mvngit.commit.id}, built on …`: the build follows the first dash.
 */
export function serverVersionIn(text: string): string | null {
  return /^Zookeeper version: (\d+\.\d+\.\d+[^-,\s]*)/m.exec(text)?.[1] ?? null;
}

const modes: readonly Mode[] = ['leader', 'follower', 'observer', 'standalone'];

const monitorKeys = [
  'zk_version',
  'zk_synced_followers',
  'zk_followers',
  'zk_leader_uptime',
  'zk_digest_mismatches_count',
  'zk_approximate_data_size',
  'zk_peer_state',
] as const;

const neededKeys = [...monitorKeys, ...loadKeys.map((key) => `zk_${key}`)];
const otherFigure = new RegExp(`^(?!(?:${neededKeys.join('|')})\\t)zk_`);

/**
 * Whether {@link parseMonitorAnswer} or `parseLoadFigures` needs this line. The answer can have any length: ZooKeeper 3.6 and later report several
 * figures for every node directly below the root.
 */
export function isMonitorLine(line: string): boolean {
  return !otherFigure.test(line);
}

/** Parses the answer to `mntr`: one figure a line, with a tab between key and value. */
export function parseMonitorAnswer(text: string): Parsed<MonitorAnswer> {
  return parseUnlessRefused(text, () => {
    if (!/^zk_version\t/m.test(text)) return unreadable('no zk_version', text);
    return {
      kind: 'parsed',
      value: {
        syncedFollowers: figure(text, 'zk_synced_followers'),
        followers: figure(text, 'zk_followers'),
        leaderUptimeMs: figure(text, 'zk_leader_uptime'),
        digestMismatches: figure(text, 'zk_digest_mismatches_count'),
        dataBytes: figure(text, 'zk_approximate_data_size'),
        peerState: /^zk_peer_state\t(.+)$/m.exec(text)?.[1] ?? null,
      },
    };
  });
}

/** With the metrics provider for Prometheus, a server writes counts as `2.0` and `1.2E7`. */
function figure(text: string, key: (typeof monitorKeys)[number]): number | null {
  const value = new RegExp(`^${key}\\t(\\d+(?:\\.\\d+(?:E\\d\\d?)?)?)$`, 'm').exec(text)?.[1];
  return value === undefined ? null : Math.round(Number(value));
}

/** Parses the answer to `conf`: `key=value`, and in 3.5 and later the server lines after `membership:`. */
export function parseConfigurationAnswer(text: string, nameServer?: NameServer): Parsed<ConfigurationAnswer> {
  return parseUnlessRefused(text, () => {
    const serverId = /^serverId=(\d+)$/m.exec(text)?.[1];
    if (!/^clientPort=/m.test(text)) return unreadable('no clientPort', text);
    const listVersion = /^version=([0-9a-f]{1,16})$/m.exec(text)?.[1];
    const own = serverId === undefined ? null : Number(serverId);
    const read = votersIn(text, own, nameServer);
    if (read.kind === 'unreadable') return unreadable(read.reason, text);
    const settings = reportedKeys.flatMap((key) => {
      const value = new RegExp(`^${key}=(\\d{1,10})$`, 'm').exec(text)?.[1];
      return value === undefined ? [] : [[key, Number(value)] as const];
    });
    return {
      kind: 'parsed',
      value: {
        ...(settings.length > 0 && { settings: Object.fromEntries(settings) }),
        serverId: own,
        ensemble: read.voters.length === 0 ? null : read.voters,
        listVersion: listVersion === undefined ? null : `0x${listVersion}`,
      },
    };
  });
}

function parseUnlessRefused<T>(text: string, read: () => Parsed<T>): Parsed<T> {
  if (text === '' || text.startsWith('This ZooKeeper instance is not currently serving requests')) {
    return { kind: 'not-serving' };
  }
  if (/^\w+ is not executed because it is not in the whitelist\./.test(text)) return { kind: 'not-allowed' };
  return read();
}

function unreadable(what: string, text: string): { readonly kind: 'unreadable'; readonly reason: string } {
  return { kind: 'unreadable', reason: `${what} in '${text.slice(0, 80).trim()}'` };
}
