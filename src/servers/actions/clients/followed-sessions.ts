// Follows the sessions of applications through a run by their ids. The servers list them with `cons`, or on the admin server.

import { withoutOwn } from '../../../clients/own-connections.js';
import type { ConnectedSession } from '../../../clients/zookeeper/session-timeouts.js';
import type { ClientSessions, Sessions } from '../../../engine/contract/client-sessions.js';
import type { TaskContext } from '../../../engine/contract/task.js';
import type { Address } from '../../../model/ensemble.js';
import { readConnections } from './read-clients.js';
import { listSessions, type SessionHosts } from './short-sessions.js';

/** More would make journal and report too large. */
const maxFollowed = 20_000;

/** The sessions without our own, of which only the host knows those that come through a tunnel. Null: not known. Read-only. */
export async function applicationSessions(
  hosts: SessionHosts,
  servers: readonly Address[],
): Promise<readonly ConnectedSession[] | null> {
  const answers = await Promise.all(
    servers.map(async (server) => {
      const [sessions, sockets] = await Promise.all([
        listSessions(hosts, [server]),
        readConnections(hosts, server),
      ]);
      if (sessions === null || sockets.kind === 'unknown') return null;
      const ports = new Set(sockets.ports);
      return withoutOwn(sockets.tunnels, sessions).filter(({ port }) => ports.has(port));
    }),
  );
  return answers.includes(null) ? null : answers.flatMap((sessions) => sessions ?? []);
}

/** What the journal keeps of the sessions before the run. */
export function followed(sessions: readonly ConnectedSession[] | undefined): Pick<ClientSessions, 'listed'> {
  if (sessions === undefined || sessions.length > maxFollowed) return {};
  return { listed: sessions.map(({ id, address }) => ({ id, address })) };
}

/** A connection has its session only after the answer of the leader. */
const handshakeMs = 1000;

/** The sessions from before the run that no server has now. Null: not known. Read-only. */
export async function endedSessions(
  hosts: SessionHosts,
  servers: readonly Address[],
  { journal, sleep }: TaskContext,
): Promise<Sessions | null> {
  const earlier = journal.tasks().flatMap(({ done }) => done?.outputs.clientSessions ?? []);
  const missingOf = async (wanted: Sessions): Promise<Sessions | null> => {
    const now = await listSessions(hosts, servers);
    const ids = new Set(now?.map(({ id }) => id));
    return now && wanted.filter(({ id }) => !ids.has(id));
  };
  const listed = earlier[0]?.listed;
  const missing = listed === undefined ? null : await missingOf(listed);
  if (missing === null || missing.length <= (earlier.at(-1)?.ended?.length ?? 0)) return missing;
  await sleep(handshakeMs, hosts.signal);
  return missingOf(missing);
}
