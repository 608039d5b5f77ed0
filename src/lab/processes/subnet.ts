// Reserves a subnet 127.S.0.0 for a lab, as long as its daemon runs.

import { createServer, type Server } from 'node:net';
import { daemonAddress, daemonPort } from './lab-files.js';

const first = 64;
const last = 199;

/** A subnet, and the socket on which the daemon accepts orders. */
export interface HeldSubnet {
  readonly subnet: number;
  readonly control: Server;
}

/**
 * Reserves a free subnet by listening on one of its addresses. The kernel lets only one process do so, and
 * releases the address when that process ends. All three ports of a server are tried, because a program that
 * listens on 0.0.0.0 would block every lab. Undefined when no subnet is free.
 */
export async function holdSubnet(): Promise<HeldSubnet | undefined> {
  const count = last - first + 1;
  // A random start: two labs that start together rarely try the same subnet.
  const start = Math.floor(Math.random() * count);
  for (let step = 0; step < count; step += 1) {
    const subnet = first + ((start + step) % count);
    const servers = await listenAll(daemonAddress(subnet), [daemonPort, 2888, 3888]);
    const control = servers?.[0];
    if (control !== undefined) return { subnet, control };
  }
  return undefined;
}

async function listenAll(host: string, ports: readonly number[]): Promise<readonly Server[] | undefined> {
  const servers = await Promise.all(ports.map((port) => listen(host, port)));
  const listening = servers.filter((server) => server !== undefined);
  if (listening.length === ports.length) return listening;
  for (const server of listening) server.close();
  return undefined;
}

function listen(host: string, port: number): Promise<Server | undefined> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(undefined));
    server.listen({ host, port, exclusive: true }, () => resolve(server));
  });
}
