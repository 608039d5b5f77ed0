// Operations on nodes. All functions reject with a `ZooKeeperError`. After `CONNECTIONLOSS` their outcome is unknown.

import { encodeBytes, encodeInt, encodeText, type JuteReader, noFlag as noWatch } from './jute.js';
import type { Connection, Reply } from './connection.js';
import { hasCode } from './error.js';

/** Operation numbers: `ZooDefs.OpCode`. */
const operations = {
  create: 1,
  delete: 2,
  exists: 3,
  getData: 4,
  setData: 5,
  getAcl: 6,
  setAcl: 7,
  getChildren: 8,
  sync: 9,
  getChildren2: 12,
} as const;
const anyVersion = -1;

/** `permissions`: the bits of `ZooDefs.Perms`. */
export type NodeAcl = readonly {
  readonly permissions: number;
  readonly scheme: string;
  readonly id: string;
}[];

export function encodeAcl(acl: NodeAcl): Buffer {
  const entries = acl.flatMap(({ permissions, scheme, id }) => [
    encodeInt(permissions),
    encodeText(scheme),
    encodeText(id),
  ]);
  return Buffer.concat([encodeInt(acl.length), ...entries]);
}

/** One entry, every permission, scheme `world`, id `anyone`: ZooKeeper's own `OPEN_ACL_UNSAFE`. */
const openToAll = encodeAcl([{ permissions: 31, scheme: 'world', id: 'anyone' }]);

/** `CreateMode`. ZooKeeper deletes an ephemeral node with its session, and appends a number to the name of a sequential one. */
export type Lifetime = 'persistent' | 'ephemeral' | 'ephemeral-sequential';
const createFlags: Readonly<Record<Lifetime, number>> = {
  persistent: 0,
  ephemeral: 1,
  'ephemeral-sequential': 3,
};

/** `czxid`: the transaction that created the node. */
export interface NodeStat {
  readonly czxid: bigint;
}

export function createNode(
  connection: Connection,
  path: string,
  data: Uint8Array,
  lifetime: Lifetime,
): Promise<Reply<string>> {
  const flags = encodeInt(createFlags[lifetime]);
  const body = [encodeText(path), encodeBytes(data), openToAll, flags];
  return connection.request(operations.create, body, `create ${path}`, (answer) => answer.readText());
}

/** Reads the node's metadata from this server; null: it has no such node. */
export async function statNode(connection: Connection, path: string): Promise<NodeStat | null> {
  const body = [encodeText(path), noWatch];
  try {
    const reply = await connection.request(operations.exists, body, `exists ${path}`, (answer) => ({
      czxid: answer.readLong(),
    }));
    return reply.value;
  } catch (error) {
    if (hasCode(error, 'NONODE')) return null;
    throw error;
  }
}

export function readNode(connection: Connection, path: string): Promise<Reply<Buffer>> {
  const body = [encodeText(path), noWatch];
  return connection.request(operations.getData, body, `get ${path}`, (answer) => answer.readBytes());
}

/** Reads the node's access list. From 3.4.14 on, that needs the right `r` or `a`. */
export function readAcl(connection: Connection, path: string): Promise<Reply<NodeAcl>> {
  return connection.request(operations.getAcl, [encodeText(path)], `ACL of ${path}`, aclOfAnswer);
}

/** Like {@link readAcl}, with the version of the access list. */
export async function readAclVersion(
  connection: Connection,
  path: string,
): Promise<{ readonly acl: NodeAcl; readonly version: number }> {
  const reply = await connection.request(
    operations.getAcl,
    [encodeText(path)],
    `ACL of ${path}`,
    (answer) => ({
      acl: aclOfAnswer(answer),
      version: statOfAnswer(answer).aversion,
    }),
  );
  return reply.value;
}

/** Writes the node's access list if it still has this version. Otherwise rejects with `BADVERSION`. */
export function replaceAcl(
  connection: Connection,
  path: string,
  acl: NodeAcl,
  version: number,
): Promise<Reply<null>> {
  const body = [encodeText(path), encodeAcl(acl), encodeInt(version)];
  return connection.request(operations.setAcl, body, `set ACL of ${path}`, () => null);
}

function aclOfAnswer(answer: JuteReader): NodeAcl {
  // The reader fails at the end of the answer, whatever the count says.
  const entries = [];
  for (let left = answer.readInt(); left > 0; left -= 1)
    entries.push({ permissions: answer.readInt(), scheme: answer.readText(), id: answer.readText() });
  return entries;
}

/** `org.apache.zookeeper.data.Stat`. The zxids are those of the creation, the last value, and the last change of the children. */
export type WholeStat = Readonly<
  Record<'czxid' | 'mzxid' | 'pzxid' | 'ctime' | 'mtime' | 'owner', bigint> &
    Record<'version' | 'cversion' | 'aversion' | 'bytes' | 'children', number>
>;

function statOfAnswer(answer: JuteReader): WholeStat {
  const [czxid, mzxid] = [answer.readLong(), answer.readLong()];
  const [ctime, mtime] = [answer.readLong(), answer.readLong()];
  const [version, cversion, aversion] = [answer.readInt(), answer.readInt(), answer.readInt()];
  const [owner, bytes, children] = [answer.readLong(), answer.readInt(), answer.readInt()];
  const pzxid = answer.readLong();
  return { czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, owner, bytes, children };
}

/** Needs no right on most releases. */
export function readStat(connection: Connection, path: string): Promise<Reply<WholeStat>> {
  return connection.request(operations.exists, [encodeText(path), noWatch], `exists ${path}`, statOfAnswer);
}

export function readValueWithStat(
  connection: Connection,
  path: string,
): Promise<Reply<{ readonly data: Buffer; readonly stat: WholeStat }>> {
  return connection.request(operations.getData, [encodeText(path), noWatch], `get ${path}`, (answer) => ({
    data: Buffer.from(answer.readBytes()),
    stat: statOfAnswer(answer),
  }));
}

/** `mzxid`: the transaction that has last set `value`. `counter`: the number that the next sequential child gets. */
export interface WholeNode {
  readonly value: Buffer | null;
  readonly version: number;
  readonly counter: number;
  readonly mzxid: bigint;
  readonly isEphemeral: boolean;
  readonly children: number;
}

export async function readWholeNode(connection: Connection, path: string): Promise<WholeNode> {
  const reply = await connection.request(
    operations.getData,
    [encodeText(path), noWatch],
    `get ${path}`,
    (answer) => {
      const data = answer.readBytesOrNull();
      const { mzxid, version, cversion, owner, children } = statOfAnswer(answer);
      // A server shows twice the counter, less the children, in 32 bits (`DataNode.copyStat`).
      const counter = (cversion + children) >>> 1;
      return {
        value: data && Buffer.from(data),
        version,
        counter,
        mzxid,
        isEphemeral: owner !== 0n,
        children,
      };
    },
  );
  return reply.value;
}

/** Reads the node's data with their version, which each change increments. */
export function readVersion(
  connection: Connection,
  path: string,
): Promise<Reply<{ readonly data: Buffer; readonly version: number }>> {
  const body = [encodeText(path), noWatch];
  return connection.request(operations.getData, body, `get ${path}`, (answer) => {
    const data = Buffer.from(answer.readBytes());
    // `org.apache.zookeeper.data.Stat`: czxid, mzxid, ctime, mtime, version.
    for (let skipped = 0; skipped < 4; skipped += 1) answer.readLong();
    return { data, version: answer.readInt() };
  });
}

/** Writes the node's data if they still have this version. Otherwise rejects with `BADVERSION`. */
export function replaceData(
  connection: Connection,
  path: string,
  data: Uint8Array,
  version: number,
): Promise<Reply<null>> {
  const body = [encodeText(path), encodeBytes(data), encodeInt(version)];
  return connection.request(operations.setData, body, `set ${path}`, () => null);
}

/** Reads the names of a node's children, in no order. */
export function listChildren(connection: Connection, path: string): Promise<Reply<readonly string[]>> {
  const body = [encodeText(path), noWatch];
  return connection.request(operations.getChildren, body, `children of ${path}`, (answer) =>
    answer.readTexts(),
  );
}

/** Reads the names of a node's children, and how often a child was created or deleted; null: this server has no such node. */
export async function listHistory(
  connection: Connection,
  path: string,
): Promise<{ readonly names: readonly string[]; readonly changes: number } | null> {
  const body = [encodeText(path), noWatch];
  try {
    const reply = await connection.request(operations.getChildren2, body, `children of ${path}`, (answer) => {
      const names = answer.readTexts();
      // `org.apache.zookeeper.data.Stat`: czxid, mzxid, ctime, mtime, version, cversion.
      for (let skipped = 0; skipped < 4; skipped += 1) answer.readLong();
      answer.readInt();
      return { names, changes: answer.readInt() };
    });
    return reply.value;
  } catch (error) {
    if (hasCode(error, 'NONODE')) return null;
    throw error;
  }
}

/** Deletes a node without children. With `version`, only if its data have that version. */
export function deleteNode(
  connection: Connection,
  path: string,
  version: number = anyVersion,
): Promise<Reply<null>> {
  const body = [encodeText(path), encodeInt(version)];
  return connection.request(operations.delete, body, `delete ${path}`, () => null);
}

/** Resolves when this server has applied all transactions that its leader had committed before. */
export function syncServer(connection: Connection): Promise<Reply<null>> {
  return connection.request(operations.sync, [encodeText('/')], 'sync', () => null);
}

/**
 * Creates a persistent node and its missing ancestors. Does not change existing nodes. ZooKeeper checks the access list of the parent
 * before it says that a node exists.
 */
export async function makeNode(connection: Connection, path: string): Promise<void> {
  try {
    await createNode(connection, path, Buffer.alloc(0), 'persistent');
  } catch (error) {
    const parent = path.slice(0, path.lastIndexOf('/'));
    if (hasCode(error, 'NONODE') && parent !== '') {
      await makeNode(connection, parent);
      await makeNode(connection, path);
    } else if (hasCode(error, 'NOAUTH') && (await statNode(connection, path)) !== null) return;
    else if (!hasCode(error, 'NODEEXISTS')) throw error;
  }
}
