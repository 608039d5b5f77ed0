// Lists the connected sessions, and finds those whose timeout is shorter than the gap that a plan expects.

import { readWithOwnEnds, withoutOwn } from '../../../clients/own-connections.js';
import { serverReach, type ClientReach } from '../../../clients/zookeeper/access.js';
import { type AdminPlace, adminPlaceIn } from '../../../clients/zookeeper/admin-server.js';
import { type ConnectedSession, readSessions } from '../../../clients/zookeeper/session-timeouts.js';
import type { ShortSessions } from '../../../engine/contract/client-sessions.js';
import type { Address } from '../../../model/ensemble.js';
import { observeHost } from '../../member/observe-host.js';
import type { ClusterClient } from '../../host/cluster-spec.js';
import { ofApplications } from './read-clients.js';

/** A cluster whose hosts and client ports can be asked. */
export interface SessionHosts extends ClusterClient {
  readonly reach: ClientReach;
}

const maxGroups = 200;

/** Null if a member does not tell the timeouts of its sessions. Read-only; never throws. */
export async function readShortSessions(
  hosts: SessionHosts,
  members: readonly Address[],
  expectedGapMs: number,
): Promise<ShortSessions | null> {
  const sessions = await listSessions(hosts, members);
  return sessions && shorterThan(expectedGapMs, sessions);
}

/** The sessions on these members, without those that this process has opened directly. Null if a member does not tell. */
export async function listSessions(
  hosts: SessionHosts,
  members: readonly Address[],
): Promise<readonly ConnectedSession[] | null> {
  const answers = await Promise.all(
    members.map(async (member) => {
      const server = serverReach(hosts.reach, member);
      const { answer, own } = await readWithOwnEnds(server.address, () =>
        readSessions(server, () => adminOf(hosts, member), hosts.signal),
      );
      return answer && withoutOwn(own, ofApplications(hosts.cluster, answer));
    }),
  );
  return answers.includes(null) ? null : answers.flatMap((answer) => answer ?? []);
}

/** Groups the sessions with a shorter timeout by their address and their timeout. */
export function shorterThan(expectedGapMs: number, all: readonly ConnectedSession[]): ShortSessions {
  const groups = new Map<string, ShortSessions['sessions'][number]>();
  for (const { address, timeoutMs } of all.filter((session) => session.timeoutMs < expectedGapMs)) {
    const key = `${address} ${timeoutMs}`;
    groups.set(key, { address, timeoutMs, count: (groups.get(key)?.count ?? 0) + 1 });
  }
  const sessions = [...groups.values()].sort((a, b) => a.timeoutMs - b.timeoutMs || b.count - a.count);
  return { expectedGapMs, sessions: sessions.slice(0, maxGroups) };
}

export async function adminOf(hosts: SessionHosts, member: Address): Promise<AdminPlace | null> {
  const host = await observeHost(hosts, member);
  return host.kind === 'observed' ? adminPlaceIn(host.settings) : null;
}
