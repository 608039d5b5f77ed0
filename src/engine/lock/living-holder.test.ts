// Whether a process counts as dead.

import { expect, test } from 'vitest';
import { holderOf } from '../../../test/support/zookeeper/lock-holder.js';
import type { LockView } from '../contract/cluster-lock.js';
import { readHolder, pidSpace } from './living-holder.js';

/** Reads a lock whose holder's session ends after so many looks. */
async function reading(changes: Parameters<typeof holderOf>[1], looksWithSession: number) {
  const by = holderOf('run', changes);
  let looks = 0;
  let waitedMs = 0;
  const notes: string[] = [];
  const holder = async (): Promise<LockView> => {
    looks += 1;
    return { kind: 'held', by, connected: looks <= looksWithSession };
  };
  const result = await readHolder({
    lock: { holder },
    sleep: async (ms) => void (waitedMs += ms),
    signal: new AbortController().signal,
    note: (text) => notes.push(text),
  });
  return { lives: result.kind === 'held' && result.lives, waitedMs, notes: notes.length };
}

const here = { pid: process.pid, pidSpace: pidSpace() };

test('the state of a process of this machine is known at once', async () => {
  expect(await reading(here, Infinity)).toEqual({ lives: true, waitedMs: 0, notes: 0 });
  // Above the highest process id of Linux, 2^22 (proc(5), pid_max).
  expect(await reading({ ...here, pid: 4_194_305 }, Infinity)).toEqual({
    lives: false,
    waitedMs: 0,
    notes: 0,
  });
});

test('a process without a session counts as dead, even if it runs on this machine', async () => {
  expect(await reading(here, 0)).toEqual({ lives: false, waitedMs: 0, notes: 0 });
  expect(await reading({}, 0)).toEqual({ lives: false, waitedMs: 0, notes: 0 });
});

test('a process of another machine counts as alive while its session remains', async () => {
  expect(await reading({}, 12)).toEqual({ lives: false, waitedMs: 6000, notes: 1 });
  expect(await reading({}, Infinity)).toEqual({ lives: true, waitedMs: 15_000, notes: 1 });
});
