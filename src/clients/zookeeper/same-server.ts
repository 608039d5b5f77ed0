// Tells whether two addresses lead to one server, and whether one address leads to several.
//
// A server that allows only `srvr` does not say who it is. But it counts each packet that it receives, also `srvr` itself
// (`checkFourLetterWord` in `NIOServerCnxn` and `NettyServerCnxn`). So the answers of one server have rising counts.

import type { ServerReach } from './access.js';
import { sendFourLetterWord } from './four-letter.js';
import { parseLoad } from './load-figures.js';

/** Asks one after the other. Null: an answer has no count. */
async function countsRise(turns: readonly ServerReach[], signal: AbortSignal): Promise<boolean | null> {
  let last = -1;
  for (const { address, port } of turns) {
    const answer = await sendFourLetterWord(address, port, 'srvr', { timeoutMs: 2000, signal });
    const count = answer.kind === 'answered' ? parseLoad(answer.text).receivedPackets : null;
    if (count === null) return null;
    if (count <= last) return false;
    last = count;
  }
  return true;
}

/** Each is asked twice in a row, because the counts of two idle servers can take turns. Nothing else may ask them meanwhile. */
export async function isSameServer(a: ServerReach, b: ServerReach, signal: AbortSignal): Promise<boolean> {
  return (await countsRise([a, a, b, b, a, b, a], signal)) === true;
}

/** As a load balancer does. An election sets the count back too, but not twice. */
export async function leadsToSeveral(place: ServerReach, signal: AbortSignal): Promise<boolean> {
  const turns = Array.from({ length: 8 }, () => place);
  return (await countsRise(turns, signal)) === false && (await countsRise(turns, signal)) === false;
}
