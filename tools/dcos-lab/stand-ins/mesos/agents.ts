// The agents that a leading master knows (src/master/master.cpp in Mesos).

/** As in `/slaves`. Times in seconds since 1970. */
export interface AgentRecord extends AgentWord {
  /** False after the connection to the agent has broken. */
  readonly isActive: boolean;
  readonly registeredAt: number;
  readonly reregisteredAt: number | null;
  readonly heardMs: number;
}

/** What the registry stores. */
export interface AgentInfo {
  readonly id: string;
  readonly address: string;
  /** `slave_public` or `slave`. */
  readonly role: string;
}

/** The message of an agent. */
export interface AgentWord extends AgentInfo {
  readonly tasks: number;
}

/** The agents of one master since its election. */
export interface Agents {
  /** Agents in the registry that have not registered with this master yet. */
  readonly recovered: Map<string, AgentInfo>;
  readonly registered: Map<string, AgentRecord>;
  /** Also those that earlier leaders have given up. */
  readonly unreachable: Set<string>;
  /** When the recovered agents are given up. */
  readonly returnByMs: number;
  /** `waiting` for their turn, which comes at `nextMs`. The counts only grow. */
  readonly removals: {
    readonly waiting: Set<string>;
    nextMs: number;
    scheduled: number;
    canceled: number;
    completed: number;
  };
}

/** The agents in the log of the registrar. */
export function agentsFrom(values: readonly string[], returnByMs = Infinity): Agents {
  const recovered = new Map<string, AgentInfo>();
  const unreachable = new Set<string>();
  for (const value of values) {
    const [change, id = '', address = '', role = 'slave'] = value.split(' ');
    if (change === 'admit') {
      recovered.set(id, { id, address, role });
      unreachable.delete(id);
    } else if (change === 'remove') {
      recovered.delete(id);
      unreachable.add(id);
    }
  }
  const removals = { waiting: new Set<string>(), nextMs: 0, scheduled: 0, canceled: 0, completed: 0 };
  return { recovered, registered: new Map(), unreachable, returnByMs, removals };
}

/** The registry must have stored the agent before. */
export function hear(agents: Agents, word: AgentWord, nowMs: number, atSeconds: number): void {
  if (agents.removals.waiting.delete(word.id)) agents.removals.canceled += 1;
  const wasAdmitted = agents.recovered.delete(word.id) || agents.unreachable.delete(word.id);
  const first = { isActive: true, registeredAt: atSeconds, reregisteredAt: wasAdmitted ? atSeconds : null };
  agents.registered.set(word.id, { ...(agents.registered.get(word.id) ?? first), ...word, heardMs: nowMs });
}

/** Each registration of an agent that has an id gets a new time. */
export function returned(agents: Agents, id: string, atSeconds: number): void {
  const known = agents.registered.get(id);
  if (known !== undefined) agents.registered.set(id, { ...known, isActive: true, reregisteredAt: atSeconds });
}

/** The agent stays in the list, with its tasks. */
export function disconnect(agents: Agents, id: string): void {
  const known = agents.registered.get(id);
  if (known !== undefined) agents.registered.set(id, { ...known, isActive: false });
}

/** Recovered agents and their tasks are in none of these counts. */
export function agentCounts(
  agents: Agents | null,
): Readonly<Record<'activeAgents' | 'inactiveAgents' | 'unreachableAgents' | 'tasks', number>> {
  const registered = [...(agents?.registered.values() ?? [])];
  const activeAgents = registered.filter(({ isActive }) => isActive).length;
  return {
    activeAgents,
    inactiveAgents: registered.length - activeAgents,
    unreachableAgents: agents?.unreachable.size ?? 0,
    tasks: registered.reduce((sum, { tasks }) => sum + tasks, 0),
  };
}

/** The time between two removals. `rate` reads like `1/20mins`. Without one, Mesos has no limit. */
export function removalGapMs(rate: string | undefined): number {
  const [, count, minutes] = /^(\d+)\/(\d+)mins$/.exec(rate ?? '') ?? [];
  return count === undefined ? 0 : (Number(minutes) * 60_000) / Number(count);
}

/**
 * Schedules the removal of the agents that were silent for longer than the limit (20 pings of 15 s each), or did not
 * return in time after the election.
 * Removes and returns those whose turn has come: one in `gapMs`. The others stay in the list meanwhile.
 */
export function dropUnheard(agents: Agents, nowMs: number, limitMs: number, gapMs = 0): readonly string[] {
  const { registered, recovered, removals } = agents;
  const silent = [...registered.values()].filter(({ heardMs }) => nowMs - heardMs > limitMs);
  for (const { id } of [...silent, ...(nowMs > agents.returnByMs ? recovered.values() : [])]) {
    if (removals.waiting.has(id)) continue;
    if (removals.waiting.size === 0) removals.nextMs = Math.max(removals.nextMs, nowMs);
    removals.waiting.add(id);
    removals.scheduled += 1;
  }
  const lost: string[] = [];
  for (const id of removals.waiting) {
    if (nowMs < removals.nextMs) break;
    removals.nextMs += gapMs;
    removals.waiting.delete(id);
    removals.completed += 1;
    registered.delete(id);
    recovered.delete(id);
    agents.unreachable.add(id);
    lost.push(id);
  }
  return lost;
}
