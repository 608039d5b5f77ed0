// The agents that a leading master knows.

/** As in `/slaves`. Times in seconds since 1970. */
export interface AgentRecord {
  readonly id: string;
  readonly address: string;
  /** `slave_public` or `slave`. */
  readonly role: string;
  readonly tasks: number;
  readonly registeredAt: number;
  readonly reregisteredAt: number | null;
  readonly heardMs: number;
}

/** The message of an agent. */
export interface AgentWord {
  readonly id: string;
  readonly address: string;
  readonly role: string;
  readonly tasks: number;
}

/** The agents of one master since its election. */
export interface Agents {
  /** Agents in the registry that have not registered with this master yet. */
  readonly recovered: Set<string>;
  readonly active: Map<string, AgentRecord>;
  /** `waiting` for their turn, which comes at `nextMs`. The two counts only grow. */
  readonly removals: { readonly waiting: Set<string>; nextMs: number; scheduled: number; canceled: number };
}

/** The admitted agents in the log of the registrar, without the removed ones. */
export function agentsFrom(values: readonly string[]): Agents {
  const recovered = new Set<string>();
  for (const value of values) {
    const [change, id = ''] = value.split(' ');
    if (change === 'admit') recovered.add(id);
    else if (change === 'remove') recovered.delete(id);
  }
  return {
    recovered,
    active: new Map(),
    removals: { waiting: new Set(), nextMs: 0, scheduled: 0, canceled: 0 },
  };
}

/** The registry must have stored the agent before. */
export function hear(
  agents: Agents,
  word: AgentWord & { readonly id: string },
  nowMs: number,
  atSeconds: number,
): void {
  const known = agents.active.get(word.id);
  if (agents.removals.waiting.delete(word.id)) agents.removals.canceled += 1;
  const wasAdmitted = agents.recovered.delete(word.id);
  const registeredAt = known?.registeredAt ?? atSeconds;
  const reregisteredAt = known === undefined && wasAdmitted ? atSeconds : (known?.reregisteredAt ?? null);
  agents.active.set(word.id, { ...word, registeredAt, reregisteredAt, heardMs: nowMs });
}

/** A new process of an agent has a new time of re-registration. */
export function returned(agents: Agents, id: string, atSeconds: number): void {
  const known = agents.active.get(id);
  if (known !== undefined) agents.active.set(id, { ...known, reregisteredAt: atSeconds });
}

/** The time between two removals. `rate` reads like `1/20mins`. Without one, Mesos has no limit. */
export function removalGapMs(rate: string | undefined): number {
  const [, count, minutes] = /^(\d+)\/(\d+)mins$/.exec(rate ?? '') ?? [];
  return count === undefined ? 0 : (Number(minutes) * 60_000) / Number(count);
}

/**
 * Schedules the removal of the agents that were silent for longer than the limit (20 pings of 15 s each).
 * Removes and returns those whose turn has come: one in `gapMs`. The others stay in the list meanwhile.
 */
export function dropUnheard(agents: Agents, nowMs: number, limitMs: number, gapMs = 0): readonly string[] {
  const { active, removals } = agents;
  for (const { id, heardMs } of active.values()) {
    if (nowMs - heardMs <= limitMs || removals.waiting.has(id)) continue;
    if (removals.waiting.size === 0) removals.nextMs = Math.max(removals.nextMs, nowMs);
    removals.waiting.add(id);
    removals.scheduled += 1;
  }
  const lost: string[] = [];
  for (const id of removals.waiting) {
    if (nowMs < removals.nextMs) break;
    removals.nextMs += gapMs;
    removals.waiting.delete(id);
    active.delete(id);
    lost.push(id);
  }
  return lost;
}
