// Tells the connections of this process from those of applications, in the list of a server's clients.

import type { Socket } from 'node:net';
import { canonicalIpv6 } from '../model/address.js';

/** The client's end of a connection. */
export interface ClientEnd {
  readonly address: string;
  readonly port: number;
}

type OwnEnd = ClientEnd & { readonly host: string };

const openEnds = new Set<OwnEnd>();
const endsOfReadings = new Set<OwnEnd[]>();

/** `host`: as the cluster file names it. */
export function noteOwnConnection(host: string, socket: Socket): void {
  const end = { host, address: socket.localAddress ?? '', port: socket.localPort ?? 0 };
  openEnds.add(end);
  for (const ends of endsOfReadings) ends.push(end);
  socket.once('close', () => openEnds.delete(end));
}

/** The answer of `read`, and the direct connections to `host` that were open at any time meanwhile. */
export async function readWithOwnEnds<Answer>(
  host: string,
  read: () => Promise<Answer>,
): Promise<{ readonly answer: Answer; readonly own: readonly ClientEnd[] }> {
  const ends = [...openEnds];
  endsOfReadings.add(ends);
  const answer = await read().finally(() => endsOfReadings.delete(ends));
  return { answer, own: ends.filter((end) => end.host === host) };
}

/**
 * The list of one server without our connections to it. Clients on other machines can have our ports, so the address decides.
 * If the server sees none of ours with its address, that is translated on the way, and only the port is left.
 */
export function withoutOwn<End extends ClientEnd>(
  own: readonly ClientEnd[],
  listed: readonly End[],
): readonly End[] {
  const ports = new Set(own.map(({ port }) => port));
  const whole = new Set(own.map(wholeEnd));
  const withOurPort = listed.filter(({ port }) => ports.has(port));
  const withOurAddress = withOurPort.filter((end) => whole.has(wholeEnd(end)));
  const ours = new Set(withOurAddress.length > 0 ? withOurAddress : withOurPort);
  return listed.filter((end) => !ours.has(end));
}

function wholeEnd({ address, port }: ClientEnd): string {
  return `${canonicalIpv6(address) ?? address} ${port}`;
}
