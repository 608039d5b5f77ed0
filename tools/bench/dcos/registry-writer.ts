// Writes to the registry of real Mesos during a job, and searches for the writes afterwards.
//
// Each write is the weight of a new role. The leader answers only after a quorum of replicas has stored it.

import { setTimeout as sleep } from 'node:timers/promises';
import * as z from 'zod';
import type { Address } from '../../../src/model/ensemble.js';
import { askMesos, readFromMesosLeader, workingMesosLeader } from './ask-masters.js';

const pauseMs = 1000;

export interface RegistryWrites {
  /** The roles whose weights were acknowledged. */
  readonly roles: readonly string[];
  /** Includes the pause between two writes. It shows a leader that answers `GET_HEALTH`, but can't write. */
  readonly longestGapMs: number;
}

export function startRegistryWriter(masters: readonly Address[]): {
  readonly stop: () => Promise<RegistryWrites>;
} {
  const stopped = new AbortController();
  const written = writeUntil(stopped.signal, masters);
  return {
    stop: () => {
      stopped.abort();
      return written;
    },
  };
}

/** One write. Returns its role, or null if no leader has acknowledged it. */
export async function writeRole(masters: readonly Address[]): Promise<string | null> {
  const role = `write-${Date.now()}`;
  const leader = await workingMesosLeader(masters);
  if (leader === null) return null;
  return (await askMesos(leader, 'PUT', '/weights', [{ role, weight: 2 }])) === null ? null : role;
}

async function writeUntil(stop: AbortSignal, masters: readonly Address[]): Promise<RegistryWrites> {
  const roles: string[] = [];
  let lastMs = Date.now();
  let longestGapMs = 0;
  while (!stop.aborted) {
    const role = await writeRole(masters);
    longestGapMs = Math.max(longestGapMs, Date.now() - lastMs);
    if (role !== null) {
      roles.push(role);
      lastMs = Date.now();
    }
    await sleep(pauseMs);
  }
  return { roles, longestGapMs };
}

/** How many of the writes the leader lacks. Rejects if no master leads. */
export async function countLostRoles(
  { roles }: RegistryWrites,
  masters: readonly Address[],
): Promise<number> {
  const weights = await readFromMesosLeader(masters, '/weights', z.array(z.object({ role: z.string() })));
  const found = new Set(weights.map(({ role }) => role));
  return roles.filter((role) => !found.has(role)).length;
}
