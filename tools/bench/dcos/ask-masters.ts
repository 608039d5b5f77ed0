// Questions to the masters of a lab. This process must be in the network of the lab.

import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod';
import { queryOwnState } from '../../../src/clients/exhibitor.js';
import { requestJson } from '../../../src/clients/http.js';
import { parseServerAnswer } from '../../../src/clients/zookeeper/four-letter-answers.js';
import { sendFourLetterWord } from '../../../src/clients/zookeeper/four-letter.js';
import type { Address } from '../../../src/model/ensemble.js';
import { withLimit } from '../../../src/time/limit.js';
import { signal } from '../measure.js';

const timeoutMs = 2000;

/** `closed`: the client port refuses connections. `not-serving` includes a server that does not answer in time. */
export type ZooKeeperState =
  | { readonly kind: 'closed' | 'not-serving' }
  | { readonly kind: 'leader' | 'follower'; readonly zxid: bigint };

export async function zooKeeperState(address: Address): Promise<ZooKeeperState> {
  const answer = await sendFourLetterWord(address, 2181, 'srvr', { timeoutMs, signal });
  if (answer.kind === 'refused') return { kind: 'closed' };
  const server = answer.kind === 'answered' ? parseServerAnswer(answer.text) : null;
  if (server?.kind !== 'parsed') return { kind: 'not-serving' };
  const { mode, zxid } = server.value;
  return mode === 'leader' || mode === 'follower'
    ? { kind: mode, zxid: BigInt(zxid) }
    : { kind: 'not-serving' };
}

/** The masters whose ZooKeeper says that it leads. */
export async function zooKeeperLeaders(masters: readonly Address[]): Promise<readonly Address[]> {
  const states = await Promise.all(masters.map(zooKeeperState));
  return masters.filter((_, index) => states[index]?.kind === 'leader');
}

/** What a master's Exhibitor says of its own ZooKeeper, such as `serving`. Null if Exhibitor does not answer. */
export async function exhibitorSays(address: Address): Promise<string | null> {
  const answer = await queryOwnState(address, { timeoutMs, signal });
  return answer.kind === 'answered' ? answer.value.description : null;
}

/** Only an elected master that has read its registry answers `/slaves` itself. The others redirect, or answer 503. */
export async function leadsMesos(address: Address): Promise<boolean> {
  try {
    return await withLimit({ limitMs: timeoutMs }, async (limit) => {
      const response = await fetch(`http://${address}:5050/slaves`, {
        redirect: 'manual',
        signal: limit.signal,
      });
      await response.body?.cancel();
      return response.status === 200;
    });
  } catch {
    return false;
  }
}

/** Whether the replicated logs of Mesos and of the overlay have recovered on this master. */
export async function hasRecoveredLogs(address: Address): Promise<boolean> {
  const url = `http://${address}:5050/metrics/snapshot`;
  const answer = await requestJson(url, z.record(z.string(), z.number()), { timeoutMs, signal });
  if (answer.kind !== 'answered') return false;
  return answer.value['registrar/log/recovered'] === 1 && answer.value['overlay/log/recovered'] === 1;
}

/** Says what is still missing, or null if nothing is. */
export type FindMissing = () => Promise<string | null>;

/** Looks every second. Returns null as soon as nothing is missing, or else what is missing after `limitMs`. */
export async function waitUntilComplete(findMissing: FindMissing, limitMs: number): Promise<string | null> {
  const endMs = performance.now() + limitMs;
  for (;;) {
    const missing = await findMissing();
    if (missing === null || performance.now() > endMs) return missing;
    await sleep(1000);
  }
}
