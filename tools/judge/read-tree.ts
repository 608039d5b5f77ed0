// Reads the tree that one member serves.

import { type Connection, connectTo, opcodes, text, textAt, zxidAt } from './connection.js';
import type { ServedTree, ServedZnode, Target } from './ledger.js';

const noNode = -101;
const noWatch = Buffer.alloc(1);
/** Offsets in the record `Stat`. */
const stat = { czxid: 0, mzxid: 8, version: 32, ephemeralOwner: 44, numChildren: 56 };
const requestsAtOnce = 500;

/** Waits up to a minute until the member serves. Leaves out `/zookeeper` and ephemeral znodes. */
export async function readTree(member: string, { root, digest }: Target): Promise<ServedTree> {
  let connection: Connection | undefined;
  try {
    connection = await connectTo([member], digest, 60_000);
    await ask(connection, opcodes.sync, '/');
    return { kind: 'read', member, znodes: await readBelow(connection, root) };
  } catch (error) {
    return { kind: 'unread', member, reason: error instanceof Error ? error.message : String(error) };
  } finally {
    await connection?.end();
  }
}

async function readBelow(connection: Connection, root: string): Promise<Record<string, ServedZnode>> {
  const znodes: Record<string, ServedZnode> = {};
  const open = [root];
  async function visit(path: string): Promise<void> {
    const body = path === '/zookeeper' ? undefined : await ask(connection, opcodes.getData, path, noWatch);
    if (body === undefined) return;
    const { value, end } = textAt(body, 0);
    if (body.readBigInt64BE(end + stat.ephemeralOwner) !== 0n) return;
    const [czxid, mzxid] = [zxidAt(body, end + stat.czxid), zxidAt(body, end + stat.mzxid)];
    znodes[path] = { value, czxid, mzxid, version: body.readInt32BE(end + stat.version) };
    if (body.readInt32BE(end + stat.numChildren) === 0) return;
    const list = await ask(connection, opcodes.getChildren, path, noWatch);
    if (list === undefined) return;
    for (let offset = 4; offset < list.length;) {
      const child = textAt(list, offset);
      open.push(`${path === '/' ? '' : path}/${Buffer.from(child.value, 'latin1').toString()}`);
      offset = child.end;
    }
  }
  while (open.length > 0) await Promise.all(open.splice(-requestsAtOnce).map(visit));
  return znodes;
}

/** The body of the answer. Undefined if the znode does not exist. */
async function ask(
  connection: Connection,
  opcode: number,
  path: string,
  ...fields: readonly Buffer[]
): Promise<Buffer | undefined> {
  const reply = await connection.ask(opcode, text(path), ...fields);
  if (reply.kind === 'disconnected') throw new Error(`the connection ended at ${path}`);
  if (reply.code === noNode) return undefined;
  if (reply.code !== 0) throw new Error(`code ${reply.code} at ${path}`);
  return reply.body;
}
