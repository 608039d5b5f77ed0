// The election of Mesos' masters. Each has an ephemeral node below /mesos, and the one with the lowest number leads
// (src/zookeeper/detector.cpp in Mesos).

import * as z from 'zod';
import { parseBody } from './http.js';
import { listChildren, readNode, syncServer } from './zookeeper/client.js';
import type { Connection } from './zookeeper/connection.js';

const masterInfo = z.object({ pid: z.string().regex(/^master@[\d.]+:\d+$/) });

/** The node of the leading master, and the address of that master. Null if there is none. Rejects for other content. */
export async function leaderNode(
  connection: Connection,
): Promise<{ readonly path: string; readonly address: string } | null> {
  await syncServer(connection);
  const names = (await listChildren(connection, '/mesos')).value;
  const [lowest] = names.filter((name) => /^json\.info_\d{10}$/.test(name)).toSorted();
  if (lowest === undefined) return null;
  const path = `/mesos/${lowest}`;
  const address = masterAddress((await readNode(connection, path)).value.toString('utf8'));
  if (address === null) throw new Error(`${path} names no master`);
  return { path, address };
}

/** The address in the content of such a node; null if it has none. */
export function masterAddress(text: string): string | null {
  const info = parseBody(text, masterInfo);
  return info.kind === 'answered' ? info.value.pid.replace(/^master@|:\d+$/g, '') : null;
}
