// Servers on free ports of this machine.

import { createServer as createHttpServer } from 'node:http';
import { createServer, type Server, type Socket } from 'node:net';

/** Starts the server on a free port, and returns the port. */
export function listening(server: Server, host = '127.0.0.1'): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(0, host, () => {
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : 0);
    });
  });
}

/** A TCP server that treats each connection in this way. `close` also ends the connections. */
export async function socketServer(
  serve: (socket: Socket) => void,
): Promise<{ readonly port: number; readonly close: () => void }> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    socket.on('error', () => undefined);
    serve(socket);
  });
  const close = (): void => {
    server.close();
    sockets.forEach((socket) => socket.destroy());
  };
  return { port: await listening(server), close };
}

/** A web server for notifications, which answers with these statuses and then with 204. */
export interface NotificationServer {
  readonly url: string;
  /** The accepted requests. */
  readonly bodies: readonly string[];
  /** Number of all requests. */
  readonly asked: () => number;
  readonly close: () => Promise<unknown>;
}

export async function notificationServer(statuses: readonly number[]): Promise<NotificationServer> {
  // Also on a machine with `http_proxy`, notifications must come here directly.
  process.env['no_proxy'] = `127.0.0.1,${process.env['no_proxy'] ?? process.env['NO_PROXY'] ?? ''}`;
  const bodies: string[] = [];
  let asked = 0;
  const server = createHttpServer((request, response) => {
    let body = '';
    request.on('data', (chunk: Buffer) => {
      body += chunk.toString('utf8');
    });
    request.on('end', () => {
      const status = statuses[asked] ?? 204;
      asked += 1;
      if (status < 300) bodies.push(body);
      response.writeHead(status).end();
    });
  });
  return {
    url: `http://127.0.0.1:${await listening(server)}/hooks/token-that-is-secret`,
    bodies,
    asked: () => asked,
    close: () => new Promise((resolve) => server.close(resolve)),
  };
}
