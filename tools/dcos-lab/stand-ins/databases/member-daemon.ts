// Keeps CockroachDB's stand-in a member of its cluster.

import { setTimeout as sleep } from 'node:timers/promises';
import { newSession, openConnection } from '../../../../src/clients/zookeeper/connection.js';
import { detectedAddress } from '../checks/node-checks.js';
import { joinMembers, keepListed } from './zookeeper-members.js';

/** Joins and holds the session. When it is lost, the process ends with 1 and systemd restarts it. */
export async function stayMember(idFile: string): Promise<never> {
  const address = detectedAddress();
  if (address === undefined) throw new Error('detect_ip prints no IPv4 address');
  const server = { address: '127.0.0.1', port: 2181, sessionTimeoutMs: 10_000, handshakeMs: 5000 };
  const connection = await openConnection({ ...server, session: newSession() });
  const id = await joinMembers(connection, { address, idFile });
  console.log(`member ${id} at ${address}`);
  process.once('SIGTERM', () => void connection.closeSession(2000).then(() => process.exit(0)));
  while (!connection.lost) {
    await keepListed(connection, address);
    await sleep(2000);
  }
  return process.exit(1);
}
