// The sessions in which a restore reads and writes.

import { type ClientReach, serverReach } from '../../clients/zookeeper/access.js';
import { syncServer } from '../../clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../clients/zookeeper/connection.js';
import { hasCode } from '../../clients/zookeeper/error.js';
import { logIn } from '../../clients/zookeeper/login.js';
import type { Address } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import { slicesOf } from '../../model/slices.js';
import { pause } from '../../remote/pause.js';
import { progressEveryMs } from '../storage/disk/read-disk.js';

export interface ServingEnsemble {
  readonly reach: ClientReach;
  readonly members: readonly Address[];
  readonly signal: AbortSignal;
}

/** With the pauses between them, they outlast an election. */
const maxAttempts = 40;
const pauseMs = 250;
const patienceMs = 60_000;

/**
 * Does `work` through one member, and after a lost connection once more through the next. `digest`: a further login.
 * `work` calls `onProgress` to renew its attempts. Rejects with a `ZooKeeperError`.
 */
export async function throughAnyMember<T>(
  { reach, members, signal }: ServingEnsemble,
  digest: string | null,
  work: (connection: Connection, onProgress: () => void) => Promise<T>,
): Promise<T> {
  let [attempts, progressAtMs] = [0, performance.now()];
  const onProgress = (): void => void ([attempts, progressAtMs] = [0, performance.now()]);
  for (let turn = 0; ; turn += 1) {
    const member = members[turn % members.length];
    invariant(member !== undefined, 'an ensemble has a member');
    try {
      return await withConnection({ ...serverReach(reach, member), signal }, async (connection) => {
        await logIn(connection, null, digest);
        await syncServer(connection);
        return work(connection, onProgress);
      });
    } catch (error) {
      attempts += 1;
      const isLate = attempts > members.length && performance.now() - progressAtMs > patienceMs;
      if (!isPassing(error) || signal.aborted || attempts >= maxAttempts || isLate) throw error;
      await pause(pauseMs, signal);
    }
  }
}

export function isPassing(error: unknown): boolean {
  return hasCode(error, 'CONNECTIONLOSS', 'SESSIONEXPIRED', 'SESSIONMOVED', 'THROTTLEDOP');
}

/** Says every few seconds how far a long phase is. `words`: as in `compared 10 of 500 znodes`. */
export function progressOf(
  say: (text: string) => void,
  words: (count: string) => string,
): (done: number, total: number) => void {
  let saidAtMs = performance.now();
  return (done, total) => {
    if (performance.now() - saidAtMs < progressEveryMs) return;
    saidAtMs = performance.now();
    say(words(`${done} of ${total}`));
  };
}

/** A server stops reading from all clients while 1000 requests wait. */
export const requestsAtOnce = 200;

export async function askForEach<Item, Answer>(
  items: readonly Item[],
  ask: (item: Item) => Promise<Answer>,
): Promise<readonly Answer[]> {
  const answers: Answer[] = [];
  for (const some of slicesOf(items, requestsAtOnce)) answers.push(...(await Promise.all(some.map(ask))));
  return answers;
}
