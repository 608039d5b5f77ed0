// The node explorer of Exhibitor.

import { deleteNode, listChildren, readNode } from '../../../../src/clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../../src/clients/zookeeper/connection.js';

/** Empty without the node or without a server. */
export async function children(server: string, key: string): Promise<readonly object[]> {
  const names = await withServer(server, async (connection) => {
    const reply = await listChildren(connection, key);
    return reply.value;
  });
  const parent = key === '/' ? '' : key;
  return (names ?? []).toSorted().map((title) => ({
    title,
    key: `${parent}/${title}`,
    isLazy: true,
    isFolder: true,
    expand: false,
  }));
}

/** The data of a node, as hexadecimal and as text. */
export async function nodeData(server: string, key: string): Promise<object> {
  const data = await withServer(server, async (connection) => {
    const reply = await readNode(connection, key);
    return reply.value;
  });
  if (data === null) return { bytes: '', str: '', stat: '* not found* ' };
  return { bytes: data.toString('hex').replaceAll(/..(?!$)/g, '$& '), str: data.toString('utf8'), stat: '' };
}

/** Unlike the original, it refuses a node with children. */
export async function removeNode(server: string, key: string): Promise<object> {
  const succeeded = (await withServer(server, (connection) => deleteNode(connection, key))) !== null;
  return { message: succeeded ? 'OK' : 'KeeperException', succeeded };
}

function withServer<T>(server: string, work: (connection: Connection) => Promise<T>): Promise<T | null> {
  return withConnection({ address: server, port: 2181 }, work).catch(() => null);
}
