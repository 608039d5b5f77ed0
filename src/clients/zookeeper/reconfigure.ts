// Dynamic reconfiguration: reads and changes the server list of a running ensemble.

import type { Ensemble } from '../../model/ensemble.js';
import type { ServerReach } from './access.js';
import { readNode, syncServer } from './client.js';
import { type Connection, withConnection } from './connection.js';
import type { ConfigurationAnswer } from './four-letter-answers.js';
import { encodeInt, encodeLong, encodeText, WireFormatError } from './jute.js';
import { type NameServer, votersIn } from './server-lines.js';

/** `ZooDefs.OpCode`, releases 3.5.0 to 3.9. */
const reconfig = 16;
/** `ZooDefs.CONFIG_NODE`. All clients can read it. Only a super user can write it, unless the servers skip ACLs. */
export const configurationNode = '/zookeeper/config';
/** Java's null text. */
const noText = encodeInt(-1);

export interface CommittedConfiguration {
  /** The zxid of the change; 0 if reconfiguration was never enabled. */
  readonly version: bigint;
  /** The voters, without observers. */
  readonly ensemble: Ensemble;
  readonly observers: Ensemble;
  /** The values of all server lines by id, such as `10.0.0.1:2888:3888:participant;0.0.0.0:2181`. */
  readonly lines: ReadonlyMap<number, string>;
}

/** Reads the server list after all transactions that were committed before this call. */
export async function readConfiguration(connection: Connection): Promise<CommittedConfiguration> {
  await syncServer(connection);
  const { value } = await readNode(connection, configurationNode);
  return parseConfiguration(value.toString('utf8'));
}

/**
 * Reads the id of a server, and the list that its process loaded (seen on 3.8.0, also with reconfiguration off). Opens a session, so
 * it writes two transactions. Null: the server gives no session or no list, as in 3.4. Never rejects.
 */
export async function readLoadedList(
  server: ServerReach & { readonly signal: AbortSignal },
  nameServer?: NameServer,
): Promise<ConfigurationAnswer | null> {
  try {
    return await withConnection(server, async (connection) => {
      const text = (await readNode(connection, configurationNode)).value.toString('utf8');
      const serverId = sessionServer(connection.session.id, text);
      const read = votersIn(text, serverId, nameServer);
      if (read.kind === 'unreadable' || read.voters.length === 0) return null;
      return { serverId, ensemble: read.voters, listVersion: `0x${versionIn(text).toString(16)}` };
    });
  } catch {
    return null;
  }
}

/** The server that opened this session: the first byte of the session's id is the last one of the server's (`SessionTrackerImpl`). */
function sessionServer(session: bigint, list: string): number | null {
  const byte = Number(BigInt.asUintN(64, session) >> 56n);
  const ids = [...list.matchAll(/^server\.(\d+)=/gm)].map(([, id]) => Number(id));
  const [id = null, other] = ids.filter((candidate) => candidate % 256 === byte);
  return other === undefined ? id : null;
}

/**
 * Replaces the server list of the version `from` by `lines`, and returns the new one. Fails with `BADVERSION` if the ensemble has
 * another version. After `CONNECTIONLOSS` the outcome is unknown: a leader that removes itself closes its connections before it answers.
 *
 * The request has the whole list. In a request that names only new servers, each needs a client port without TLS
 * (`PrepRequestProcessor`, 3.5 to 3.9). A server without one would open it at its next start.
 */
export async function reconfigure(
  connection: Connection,
  from: bigint,
  lines: ReadonlyMap<number, string>,
): Promise<CommittedConfiguration> {
  const list = [...lines].map(([id, value]) => `server.${id}=${value}`).join('\n');
  const body = [noText, noText, encodeText(list), encodeLong(from)];
  const { value } = await connection.request(reconfig, body, 'reconfigure', (answer) => answer.readBytes());
  return parseConfiguration(value.toString('utf8'));
}

/** Parses the data of the configuration node: server lines, and `version=` in hexadecimal. Throws `WireFormatError`. */
export function parseConfiguration(text: string): CommittedConfiguration {
  const read = votersIn(text, null);
  if (read.kind === 'unreadable')
    throw new WireFormatError(`a server list that can't be read: ${read.reason}`);
  if (read.voters.length === 0) throw new WireFormatError(`no configuration: '${text.slice(0, 80)}'`);
  const lines = [...text.matchAll(/^server\.(\d+)=(.+)$/gm)].map(
    ([, id, value = '']) => [Number(id), value.trim()] as const,
  );
  return {
    version: versionIn(text),
    ensemble: read.voters,
    observers: read.observers,
    lines: new Map(lines),
  };
}

function versionIn(text: string): bigint {
  return BigInt(`0x${/^version=([0-9a-f]{1,16})$/m.exec(text)?.[1] ?? '0'}`);
}
