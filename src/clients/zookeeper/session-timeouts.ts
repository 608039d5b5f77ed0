// The timeouts of the sessions that are connected to a server.

import * as z from 'zod';
import { requestJson } from '../http.js';
import { loadAccess, type ServerReach } from './access.js';
import { type AdminPlace, adminUrl } from './admin-server.js';
import { sendFourLetterWord } from './four-letter.js';

/** A session, with the address and the port of its client, and the timeout that the server has granted. */
export interface ConnectedSession {
  readonly address: string;
  readonly port: number;
  readonly timeoutMs: number;
}

const timeoutMs = 3000;

/** `ServerCnxn.dumpConnectionInfo`: ` /10.0.1.7:40312[1](queued=0,…,sid=0x1,…,to=6000,…)`. */
const sessionLine = /^ \S*\/\[?([\w.:%]+?)\]?:(\d+)\[\d+\]\(.*,to=(\d+)[,)]/;

/** The sessions in an answer to `cons`. A connection without a session, such as that of the question, has no `to`. */
export function parseSessions(text: string): readonly ConnectedSession[] {
  return text.split('\n').flatMap((line) => {
    const [, address, port, granted] = sessionLine.exec(line) ?? [];
    return address === undefined ? [] : [{ address, port: Number(port), timeoutMs: Number(granted) }];
  });
}

const connections = z
  .array(z.object({ remote_socket_address: z.string(), session_timeout: z.int().default(0) }))
  .default([]);

/** `Commands.ConsCommand`. */
const adminSchema = z
  .object({ connections, secure_connections: connections })
  .transform((answer): readonly ConnectedSession[] =>
    [...answer.connections, ...answer.secure_connections].flatMap((connection) => {
      const [, address, port] = /^(?:\S*\/)?\[?(.+?)\]?:(\d+)$/.exec(connection.remote_socket_address) ?? [];
      const granted = connection.session_timeout;
      return address === undefined || granted <= 0
        ? []
        : [{ address, port: Number(port), timeoutMs: granted }];
    }),
  );

/**
 * Asks with `cons`, and then the admin server. Null if neither answers: from 3.5 on, `cons` needs an entry in
 * `4lw.commands.whitelist`. Never rejects.
 */
export async function readSessions(
  { address, port, access }: ServerReach,
  findAdmin: () => Promise<AdminPlace | null>,
  signal: AbortSignal,
): Promise<readonly ConnectedSession[] | null> {
  const answer = await sendFourLetterWord(address, port, 'cons', { timeoutMs, signal, access });
  // The answer always lists the connection that asks.
  if (answer.kind === 'answered' && answer.text.includes('(queued=')) return parseSessions(answer.text);
  const admin = await findAdmin();
  const loaded = await loadAccess(access).catch(() => null);
  if (admin === null || loaded === null) return null;
  const limits = { timeoutMs, signal, connector: loaded.connector, authority: loaded.tls };
  const listed = await requestJson(adminUrl(address, admin, 'connections'), adminSchema, limits);
  return listed.kind === 'answered' ? listed.value : null;
}
