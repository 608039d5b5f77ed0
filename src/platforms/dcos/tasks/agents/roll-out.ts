// Decides which agent begins next.

import type * as z from 'zod';
import { type DcosCluster, rolloutSchema } from '../../cluster-file.js';
import type { Agent } from './inventory.js';

/** The settings of the cluster file, with their defaults. */
export type Rollout = z.infer<typeof rolloutSchema>;

export function rolloutOf({ agentsRollout }: DcosCluster): Rollout {
  return agentsRollout ?? rolloutSchema.parse({});
}

/** A number, or a percentage of `total` that is rounded down, but not below `least`. */
export function countOf(amount: number | string, total: number, least = 0): number {
  if (typeof amount === 'number') return amount;
  // In whole numbers: 0.57 % of 10,000 is 56.99… in floating point.
  return Math.max(least, Math.floor((Math.round(Number.parseFloat(amount) * 10_000) * total) / 1_000_000));
}

/** What {@link rollOut} asks its round. */
export interface RolloutSteps {
  /** How many agents can be at work now. */
  readonly slots: () => number;
  /** Called before each agent, and can wait. False: no further agent begins. */
  readonly admits: () => Promise<boolean>;
  readonly work: (agent: Agent) => Promise<void>;
}

/**
 * Works on `agents`, from each zone in turn. Agents without the attribute are one zone. A percentage refers
 * to the agents of the zone in `all`. Always waits for the agents at work, also before it rejects.
 */
export async function rollOut(
  agents: readonly Agent[],
  all: readonly Agent[],
  perZone: Rollout['perZone'],
  { slots, admits, work }: RolloutSteps,
): Promise<void> {
  const nameOf = (agent: Agent): string => (perZone && agent.attributes[perZone.attribute]) ?? '';
  const sizes = new Map<string, number>();
  for (const agent of all) sizes.set(nameOf(agent), (sizes.get(nameOf(agent)) ?? 0) + 1);
  const byName = new Map<string, { readonly waiting: Agent[]; free: number }>();
  for (const agent of agents) {
    const name = nameOf(agent);
    const free = perZone === undefined ? Infinity : countOf(perZone.concurrency, sizes.get(name) ?? 0, 1);
    const zone = byName.get(name) ?? { waiting: [], free };
    zone.waiting.push(agent);
    byName.set(name, zone);
  }
  // In the order of their next turn.
  const zones = new Set(byName.values());
  const nextZone = () => {
    for (const zone of zones) if (zone.free > 0) return zone;
    return undefined;
  };
  const errors: unknown[] = [];
  let atWork = 0;
  let wake: (() => void) | undefined;
  const anyEnd = (): Promise<void> => new Promise((resolve) => (wake = resolve));
  while (zones.size > 0 && errors.length === 0) {
    const zone = atWork < slots() ? nextZone() : undefined;
    if (zone === undefined) {
      await anyEnd();
      continue;
    }
    const agent = (await admits()) && errors.length === 0 ? zone.waiting.shift() : undefined;
    if (agent === undefined) break;
    zones.delete(zone);
    if (zone.waiting.length > 0) zones.add(zone);
    zone.free -= 1;
    atWork += 1;
    void work(agent)
      .catch((error: unknown) => errors.push(error))
      .finally(() => {
        zone.free += 1;
        atWork -= 1;
        wake?.();
      });
  }
  const isBusy = (): boolean => atWork > 0;
  while (isBusy()) await anyEnd();
  if (errors.length > 0) throw errors[0];
}
