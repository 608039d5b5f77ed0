// Polls ZooKeeper and Mesos on every master while a job runs. Neither way of doing the job knows of this poller.

import { setTimeout as sleep } from 'node:timers/promises';
import type { Address } from '../../../src/model/ensemble.js';
import { leadsMesos, zooKeeperState, type ZooKeeperState } from './ask-masters.js';
import type { Sample } from './down-times.js';

const zooKeeperEveryMs = 250;
const mesosEveryMs = 200;

/** The first sample of one master, and each sample that differs from the one before. Times are since the epoch. */
export interface MasterHistory {
  readonly address: Address;
  readonly zooKeeper: readonly Sample<ZooKeeperState['kind']>[];
  readonly leadsMesos: readonly Sample<boolean>[];
}

/** Each master has its own loops, so that a host that does not answer delays no other sample. */
export function watchMasters(masters: readonly Address[]): {
  readonly stop: () => Promise<readonly MasterHistory[]>;
} {
  const stopped = new AbortController();
  const histories = Promise.all(
    masters.map(async (address) => {
      const [zooKeeper, mesos] = await Promise.all([
        poll(async () => (await zooKeeperState(address)).kind, zooKeeperEveryMs, stopped.signal),
        poll(() => leadsMesos(address), mesosEveryMs, stopped.signal),
      ]);
      return { address, zooKeeper, leadsMesos: mesos };
    }),
  );
  return {
    stop: () => {
      stopped.abort();
      return histories;
    },
  };
}

async function poll<Value>(
  ask: () => Promise<Value>,
  everyMs: number,
  stop: AbortSignal,
): Promise<readonly Sample<Value>[]> {
  const changes: Sample<Value>[] = [];
  while (!stop.aborted) {
    const atMs = Date.now();
    const value = await ask();
    if (value !== changes.at(-1)?.value) changes.push({ atMs, value });
    await sleep(Math.max(0, atMs + everyMs - Date.now()));
  }
  return changes;
}
