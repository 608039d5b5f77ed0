// The election of Mesos' masters. Each has an ephemeral node below /mesos, and the one with the lowest number leads
// (src/zookeeper/detector.cpp in Mesos).

import * as z from 'zod';
import { parseBody } from './http.js';
import { listChildren, readNode, syncServer } from './zookeeper/client.js';
import type { Connection } from './zookeeper/connection.js';
import { hasCode } from './zookeeper/error.js';

const masterInfo = z.object({ pid: z.string().regex(/^master@[\d.]+:\d+$/) });

/** The node of one master in the election. It outlives the process until the session ends. */
export interface Candidate {
  readonly path: string;
  readonly address: string;
}

/** The leader, and then the others in the order in which they would lead. Rejects for a node with other content. */
export async function candidateNodes(connection: Connection): Promise<readonly Candidate[]> {
  await syncServer(connection);
  const names = (await listChildren(connection, '/mesos')).value;
  const queue = names.filter((name) => /^json\.info_\d{10}$/.test(name)).toSorted();
  const candidates = await Promise.all(queue.map((name) => candidateAt(connection, `/mesos/${name}`)));
  return candidates.filter((candidate) => candidate !== null);
}

/** Null if the session has just ended. */
async function candidateAt(connection: Connection, path: string): Promise<Candidate | null> {
  const node = await readNode(connection, path).catch((error: unknown) => {
    if (hasCode(error, 'NONODE')) return null;
    throw error;
  });
  if (node === null) return null;
  const address = masterAddress(node.value.toString('utf8'));
  if (address === null) throw new Error(`${path} names no master`);
  return { path, address };
}

/** The address in the content of such a node; null if it has none. */
export function masterAddress(text: string): string | null {
  const info = parseBody(text, masterInfo);
  return info.kind === 'answered' ? info.value.pid.replace(/^master@|:\d+$/g, '') : null;
}
