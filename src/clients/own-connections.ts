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
/** One list for each call of `readWithOwnEnds` that has not returned yet. */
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
 * The clients that one server lists, without our own connections to it.
 *
 * Address and port must both match: if ours is 10.0.9.1:40000, the client 10.0.1.7:40000 stays. Behind NAT, the server
 * sees another address than ours. So if no entry matches in both, each entry with one of our ports is left out.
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
