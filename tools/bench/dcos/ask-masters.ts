// Questions to the masters of a lab. This process must be in the network of the lab.

import { request } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod';
import { queryOwnState } from '../../../src/clients/exhibitor.js';
import { requestJson } from '../../../src/clients/http.js';
import { parseServerAnswer } from '../../../src/clients/zookeeper/four-letter-answers.js';
import { sendFourLetterWord } from '../../../src/clients/zookeeper/four-letter.js';
import type { Address } from '../../../src/model/ensemble.js';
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

/** The body of an answer with status 200, or else null. Follows no redirect, and keeps the connection for the next request. */
export function askMesos(
  host: Address,
  method: 'GET' | 'POST' | 'PUT',
  path: string,
  body?: object,
): Promise<string | null> {
  return new Promise((resolve) => {
    const headers = { 'Content-Type': 'application/json' };
    const sent = request({ host, port: 5050, method, path, headers, timeout: timeoutMs }, (response) => {
      resolve(
        text(response).then(
          (answer) => (response.statusCode === 200 ? answer : null),
          () => null,
        ),
      );
    });
    sent.on('timeout', () => sent.destroy()).on('error', () => resolve(null));
    sent.end(JSON.stringify(body));
  });
}

/** Only an elected master that has read its registry answers `GET_HEALTH`. It answers `/slaves` before that. */
export async function leadsMesos(address: Address): Promise<boolean> {
  return (await askMesos(address, 'POST', '/api/v1', { type: 'GET_HEALTH' })) !== null;
}

export async function workingMesosLeader(masters: readonly Address[]): Promise<Address | null> {
  const leads = await Promise.all(masters.map(leadsMesos));
  return masters[leads.indexOf(true)] ?? null;
}

/** Waits for a working leader. Rejects after two minutes. */
export async function readFromMesosLeader<Value>(
  masters: readonly Address[],
  path: string,
  schema: z.ZodType<Value>,
): Promise<Value> {
  const endMs = performance.now() + 120_000;
  while (performance.now() < endMs) {
    const leader = await workingMesosLeader(masters);
    const answer = leader === null ? null : await askMesos(leader, 'GET', path);
    if (answer !== null) return schema.parse(JSON.parse(answer));
    await sleep(500);
  }
  throw new Error(`no Mesos leader answers ${path}`);
}

/** The active agents as `ADDRESS ID`, sorted. */
export async function activeAgents(masters: readonly Address[]): Promise<readonly string[]> {
  const agent = z.object({ id: z.string(), hostname: z.string(), active: z.boolean() });
  const { slaves } = await readFromMesosLeader(masters, '/slaves', z.object({ slaves: z.array(agent) }));
  return slaves
    .filter(({ active }) => active)
    .map(({ hostname, id }) => `${hostname} ${id}`)
    .toSorted();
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
