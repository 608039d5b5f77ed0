// What hosts and servers do not tell, in few sentences.

import { type ClusterSnapshot, conditionIn } from '../../engine/observe/cluster-snapshot.js';
import { acceptsConnections, hasNoPath } from '../../model/member-condition.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { formatList } from '../../model/wording.js';

/** A host that does not answer, and why. */
export interface Silence {
  readonly address: string;
  readonly reason: string;
  /** A code that is equal for all hosts that fail in the same way. */
  readonly cause?: string | undefined;
  /** Whether its ZooKeeper server answers. */
  readonly serves: boolean;
}

/**
 * Explains a server that runs, but whose client port this machine does not reach. It can still serve other
 * clients. Null for a server in any other condition.
 */
export function closedPort(
  { address, evidence }: ServiceObservation,
  snapshot: ClusterSnapshot,
): Silence | null {
  const condition = conditionIn(snapshot, address);
  if (condition.kind !== 'unreachable' || condition.process !== 'runs' || acceptsConnections(condition))
    return null;
  const remedy = 'let this machine reach the port, directly or by forwarding over SSH';
  const reason = hasNoPath(condition)
    ? `ZooKeeper runs, but ${evidence}. To see its role, ${remedy}`
    : `ZooKeeper runs, but ${evidence}. If it has not just started, ${remedy}`;
  return { address, reason, cause: 'client-port', serves: false };
}

/** One sentence for all hosts that fail in the same way. */
export function silenceWords(silent: readonly Silence[]): readonly string[] {
  const groups = new Map<string, readonly Silence[]>();
  for (const host of silent) {
    const cause = host.cause ?? host.reason;
    groups.set(cause, [...(groups.get(cause) ?? []), host]);
  }
  return [...groups.values()].map((hosts) => {
    const isMany = hosts.length > 1;
    const subject = hosts.some((host) => host.serves) ? `The host${isMany ? 's' : ''} ` : '';
    const reasons = new Set(hosts.map(({ reason }) => reason));
    return [
      `${subject}${formatList(hosts.map(({ address }) => address))} ${isMany ? 'do' : 'does'} not answer`,
      `${reasons.size > 1 ? '. The first' : ''}: ${[...reasons][0] ?? ''}`,
    ].join('');
  });
}

/**
 * A sentence about servers that tell neither `mntr` nor their admin server's figures. Checks continue without
 * them.
 */
export function unmonitoredWords(
  services: readonly {
    readonly address: string;
    readonly mode: string | null;
    readonly isMonitored?: boolean;
  }[],
): readonly string[] {
  const closed = services.filter(({ mode, isMonitored }) => mode !== null && isMonitored === false);
  if (closed.length === 0) return [];
  const addresses = formatList(closed.map(({ address }) => address));
  // Digests exist from 3.6 on.
  return [
    `Fewer checks: synced followers and digests of ${addresses} are not known. Add mntr to 4lw.commands.whitelist in zoo.cfg, or enable the admin server.`,
  ];
}
