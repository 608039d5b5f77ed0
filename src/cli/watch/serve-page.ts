// The HTTP server of a dashboard.

import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { getRequestListener } from '@hono/node-server';
import type { Hono } from 'hono';

export interface ServedPage {
  readonly port: number;
  readonly close: () => Promise<void>;
}

/** Client addresses of requests, for the journal. */
const addresses = new WeakMap<Request, string>();

export function cameFrom(request: Request): string {
  return addresses.get(request) ?? 'unknown';
}

/**
 * Listens on `host` and `port`; 0 is a free port. Null when the port is in use. Throws other errors of the
 * system.
 */
export async function servePage(app: Hono, host: string, port: number): Promise<ServedPage | null> {
  const listener = getRequestListener((request, { incoming }) => {
    addresses.set(request, incoming.socket.remoteAddress ?? 'unknown');
    return app.fetch(request);
  });
  const server = createServer((incoming, outgoing) => void listener(incoming, outgoing));
  if (!(await listening(server, host, port))) return null;
  return {
    port: portOf(server.address()),
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        // Event streams do not end by themselves.
        server.closeAllConnections();
      }),
  };
}

/** Whether a server listens there. */
export async function isPortTaken(host: string, port: number): Promise<boolean> {
  const server = createServer();
  const free = await listening(server, host, port).catch(() => true);
  await new Promise((resolve) => {
    server.close(resolve);
  });
  return !free;
}

function portOf(address: AddressInfo | string | null): number {
  return typeof address === 'object' && address !== null ? address.port : 0;
}

function listening(server: Server, host: string, port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    server.once('error', (error) => {
      if ('code' in error && error.code === 'EADDRINUSE') resolve(false);
      else reject(error);
    });
    server.listen(port, host, () => resolve(true));
  });
}
