// The condition of one member, derived from everything that is known about it at one moment.

import type { ServerReport } from './server-report.js';

/**
 * Why Succession does not know whether a server serves.
 *
 * - `unusable-answer`: the client port accepts connections, but the answer tells nothing. For example, the
 *   port requires TLS, or the server closes the connection.
 * - `port-refuses`: the host reports a process, but the client port refuses connections from this machine.
 *   The server is still starting, or a firewall rejects this machine.
 * - `silent`: the connection or the answer timed out. The host can be down, or the server can hang.
 * - `no-path`: the SSH tunnel to the host is broken or forbidden. That says nothing about the server.
 * - `not-asked`: Succession has not contacted the client port.
 */
export type ServerObstacle = 'unusable-answer' | 'port-refuses' | 'silent' | 'no-path' | 'not-asked';

/** What a member does at one moment. Observers and new members have the same conditions. */
export type MemberCondition =
  /** The server has a leader, or is the leader, and has finished its sync. */
  | { readonly kind: 'serves'; readonly mode: NonNullable<ServerReport['mode']> }
  /** The server answers that it does not serve: it looks for a leader, or copies the leader's data. */
  | { readonly kind: 'runs-without-serving' }
  /**
   * `no-process`: the host reports that no server runs. `port-refuses`: only the client port is known. That
   * is weaker evidence, because a server that is still starting refuses connections too.
   */
  | { readonly kind: 'stopped'; readonly evidence: 'no-process' | 'port-refuses' }
  /** The server gives no usable answer. It can still serve other clients, so it is neither up nor down. */
  | { readonly kind: 'unreachable'; readonly obstacle: ServerObstacle; readonly process: 'runs' | 'unknown' }
  /** The operator has declared with `--gone` that the machine will never return. */
  | { readonly kind: 'gone' };

/** The sources of a condition. The caller leaves out each source that it has not consulted. */
export interface MemberEvidence {
  /** What the client port answered. */
  readonly report?: Pick<ServerReport, 'port' | 'mode' | 'isStatusUnknown'> | undefined;
  /** What the host reports about the server's process. `unknown`: the host did not answer. */
  readonly process?: 'runs' | 'none' | 'unknown';
  /** Whether the operator has declared the machine gone. */
  readonly isGone?: boolean;
}

/**
 * Derives the condition of a member. Where the sources disagree, the operator's declaration counts first,
 * then the host, then the client port.
 *
 * Example: the client port of zk2 refuses connections. With no other source, zk2 is `stopped`. If its host
 * reports a process, zk2 is `unreachable`, because it can be serving clients behind a firewall.
 */
export function conditionOf({ report, process = 'unknown', isGone }: MemberEvidence): MemberCondition {
  if (isGone === true) return { kind: 'gone' };
  if (process === 'none') return { kind: 'stopped', evidence: 'no-process' };
  const unreachable = (obstacle: ServerObstacle): MemberCondition => ({
    kind: 'unreachable',
    obstacle,
    process,
  });
  if (report === undefined) return unreachable('not-asked');
  if (report.mode !== null) return { kind: 'serves', mode: report.mode };
  switch (report.port) {
    case 'open':
      return report.isStatusUnknown === true
        ? unreachable('unusable-answer')
        : { kind: 'runs-without-serving' };
    case 'refused':
      return process === 'runs' ? unreachable('port-refuses') : { kind: 'stopped', evidence: 'port-refuses' };
    case 'silent':
      return unreachable(report.isStatusUnknown === true ? 'no-path' : 'silent');
  }
}

/** Whether the client port accepts connections. That proves that a server runs, even if it does not serve. */
export function acceptsConnections(condition: MemberCondition): boolean {
  switch (condition.kind) {
    case 'serves':
    case 'runs-without-serving':
      return true;
    case 'unreachable':
      return condition.obstacle === 'unusable-answer';
    case 'stopped':
    case 'gone':
      return false;
  }
}

/** Whether this machine has no path to the server. Such a server must never be reported as down. */
export function hasNoPath(condition: MemberCondition): boolean {
  return condition.kind === 'unreachable' && condition.obstacle === 'no-path';
}
