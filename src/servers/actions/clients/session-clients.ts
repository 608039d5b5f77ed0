// Finds the address of the client of a session. No transaction has it. Read-only.

import * as z from 'zod';
import { serverReach } from '../../../clients/zookeeper/access.js';
import { readSessions } from '../../../clients/zookeeper/session-timeouts.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import { shellFile } from '../../../remote/shell-file.js';
import { serverView } from '../../host/cluster-spec.js';
import { printed, readHost } from '../../host/run-script.js';
import { hostScript, serverLogLibrary } from '../../member/host-script.js';
import { adminOf, type SessionHosts } from './short-sessions.js';

const findSessionsFile = shellFile(new URL('./shell/find-sessions.sh', import.meta.url), ['sessions']);

/** `address`: as `member` sees it. `connection`: the client is still connected. */
export interface SessionClient {
  readonly address: string;
  readonly member: Address;
  readonly knownFrom: 'connection' | 'log';
}

export interface SessionClients {
  readonly clients: ReadonlyMap<string, SessionClient>;
  /** The members that have not listed their connections, and those whose hosts have not answered. */
  readonly unlisted: readonly Address[];
  readonly unsearched: readonly Address[];
}

const id = '(?<id>0x[0-9a-f]{1,16})';
const socket = String.raw`[^\s/]*/\[?(?<address>[\da-f.:]+(?:%\w+)?)\]?:\d+`;

/** ZooKeeper 3.4 logs the first two for each session. Later versions need the level DEBUG for them. */
const addressLines = [
  `Established session ${id} with negotiated timeout \\d+ for client ${socket}`,
  `Closed socket connection for client ${socket} which had sessionid ${id}`,
  `address = ${socket}, session = ${id}`,
  `Session ${id}: auth success for scheme \\S+ and address ${socket}`,
  // The audit log. The user is a text of the client.
  String.raw`session=${id}\t[^\t]*\tip=(?<address>[\da-f.:]+)`,
].map((form) => new RegExp(form));

/** The address of each session in the text of a server's log. */
export function sessionAddressesIn(log: string): ReadonlyMap<string, string> {
  const found = log.split('\n').flatMap((line) => {
    const parts = addressLines.map((form) => form.exec(line.slice(0, 600))?.groups).find(Boolean);
    return parts?.['id'] === undefined || parts['address'] === undefined
      ? []
      : [[parts['id'], parts['address']] as const];
  });
  return new Map(found);
}

/** `outputOf`: what a server has printed, if no script on its host can read that. Never throws. */
export async function findSessionClients(
  hosts: SessionHosts,
  sessions: ReadonlySet<string>,
  outputOf?: (member: Address, signal: AbortSignal) => Promise<string | null>,
): Promise<SessionClients> {
  const members = addressesIn(hosts.cluster.ensemble);
  const clients = new Map<string, SessionClient>();
  const failing = async (ask: (member: Address) => Promise<boolean>): Promise<readonly Address[]> => {
    const answers = clients.size === sessions.size ? [] : await Promise.all(members.map(ask));
    return members.filter((_, index) => answers[index] === false);
  };
  const add = (session: string, client: SessionClient): void => {
    if (sessions.has(session) && !clients.has(session)) clients.set(session, client);
  };
  const unlisted = await failing(async (member) => {
    const server = serverReach(hosts.reach, member);
    const connected = await readSessions(server, () => adminOf(hosts, member), hosts.signal);
    for (const one of connected ?? []) add(one.id, { address: one.address, member, knownFrom: 'connection' });
    return connected !== null;
  });
  const unsearched = await failing(async (member) => {
    const logs = await Promise.all([
      searchOnHost(hosts, member, sessions),
      outputOf === undefined ? '' : outputOf(member, hosts.signal),
    ]);
    for (const [session, address] of sessionAddressesIn(logs.join('\n')))
      add(session, { address, member, knownFrom: 'log' });
    return !logs.includes(null);
  });
  return { clients, unlisted, unsearched };
}

async function searchOnHost(
  hosts: SessionHosts,
  member: Address,
  sessions: ReadonlySet<string>,
): Promise<string | null> {
  const view = serverView(hosts.cluster, member);
  if (view === undefined) return null;
  const search = findSessionsFile({ sessions: [...sessions].join(' ') });
  const script = hostScript(view, serverLogLibrary({ unit: null }), search);
  const options = { timeoutMs: 15_000, onlyReads: true };
  const answer = await readHost(hosts, view.dial, script, z.object({ line: printed.texts }), options);
  return answer.kind === 'known' ? answer.line.join('\n') : null;
}
