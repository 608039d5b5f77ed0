// The sessions that are connected to a server.

import * as z from 'zod';
import { parseBody, requestText } from '../http.js';
import { loadAccess, type ServerReach } from './access.js';
import { type AdminPlace, adminUrl } from './admin-server.js';
import { sendFourLetterWord } from './four-letter.js';

/** A session, with the address and the port of its client, and the timeout that the server has granted. */
export interface ConnectedSession {
  /** In hexadecimal, as the server's log has it. */
  readonly id: string;
  readonly address: string;
  readonly port: number;
  readonly timeoutMs: number;
}

const timeoutMs = 3000;

/** `ServerCnxn.dumpConnectionInfo`: ` /10.0.1.7:40312[1](queued=0,…,sid=0x1,…,to=6000,…)`. */
const sessionLine = /^ \S*\/\[?([\w.:%]+?)\]?:(\d+)\[\d+\]\(.*,sid=(0x[0-9a-f]{1,16}),.*\bto=(\d+)[,)]/;

/** The sessions in an answer to `cons`. A connection without a session, such as that of the question, has no `to`. */
export function parseSessions(text: string): readonly ConnectedSession[] {
  return text.split('\n').flatMap((line) => {
    const [, address, port, id = '', granted] = sessionLine.exec(line) ?? [];
    return address === undefined ? [] : [{ id, address, port: Number(port), timeoutMs: Number(granted) }];
  });
}

const sessionId = z
  .string()
  .regex(/^(?:-?\d{1,19}|0x[0-9a-f]{1,16})$/)
  .transform((text) => `0x${BigInt.asUintN(64, BigInt(text)).toString(16)}`);

const connections = z
  .array(
    z.object({
      remote_socket_address: z.string(),
      session_timeout: z.int().default(0),
      session_id: sessionId,
    }),
  )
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
        : [{ id: connection.session_id, address, port: Number(port), timeoutMs: granted }];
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
  const text = await requestText(adminUrl(address, admin, 'connections'), limits);
  if (text.kind !== 'answered') return null;
  // An id has 64 bits. As a number of JavaScript, it would lose the bits in which the sessions of one server differ.
  const listed = parseBody(text.value.replaceAll(/("session_id" ?: ?)(-?\d+)/g, '$1"$2"'), adminSchema);
  return listed.kind === 'answered' ? listed.value : null;
}
