// Whether an agent is registered. Only the leading master knows that: the agent's own metric `slave/registered` is 1 as soon
// as ZooKeeper has told it who leads (`_registered` in src/slave/slave.hpp of Mesos). `agent-entry.sh` has the rule for hosts.

import type { AgentReading } from '../../../../clients/mesos-agent.js';
import type { ListedAgent } from '../../../../clients/mesos-inventory.js';
import { clockErrorMs } from './agent-host.js';

/** An agent tries to register after random pauses of up to 60 s (`REGISTER_RETRY_INTERVAL_MAX` of Mesos). */
export const registerMs = 90_000;

/** `deactivated`: it is registered, but an operator has drained it. `stale`: the entry is of its former process. */
export type Registration = 'registered' | 'deactivated' | 'stale' | 'inactive' | 'awaited' | 'unlisted';

/** What shows that an entry is of the agent's present process. The leader can keep a former one as active for 5 minutes. */
export type AgentStart =
  | { readonly kind: 'unknown' }
  /** By the agent's clock, in seconds since 1970. */
  | { readonly kind: 'at'; readonly seconds: number }
  /** It has restarted since the same leader had an entry with this time. That needs no equal clocks. */
  | { readonly kind: 'after-entry'; readonly registeredAt: number };

export function startOf(reading: AgentReading): AgentStart {
  const seconds = reading.kind === 'known' ? reading.startedAt : null;
  return seconds === null ? { kind: 'unknown' } : { kind: 'at', seconds };
}

export function registrationOf(
  entry: ListedAgent | undefined,
  start: AgentStart = { kind: 'unknown' },
): Registration {
  if (entry === undefined) return 'unlisted';
  if (entry.state === 'inactive' || entry.state === 'awaited') return entry.state;
  if (!isNew(entry, start)) return 'stale';
  return entry.state === 'active' ? 'registered' : 'deactivated';
}

function isNew({ registeredAt }: ListedAgent, start: AgentStart): boolean {
  if (start.kind === 'unknown') return true;
  if (registeredAt === null) return false;
  return start.kind === 'at'
    ? registeredAt >= start.seconds - clockErrorMs / 1000
    : registeredAt !== start.registeredAt;
}

export function isRegistered(entry: ListedAgent | undefined, start?: AgentStart): boolean {
  return ['registered', 'deactivated'].includes(registrationOf(entry, start));
}

/** Null for an agent that is registered. */
export function registrationFault(registration: Registration, leader: string): string | null {
  const seen = {
    registered: null,
    deactivated: null,
    stale: 'has only an entry from before its restart, unless their clocks differ',
    inactive: 'lists it as not active',
    awaited: 'has not heard of it since the election',
    unlisted: 'does not list it',
  }[registration];
  return seen === null ? null : `it is not registered: the Mesos leader ${leader} ${seen}`;
}

export function openAgentPorts(master: string): string {
  return `let the agents reach ports 2181 and 5050 of ${master}, and ${master} port 5051 of the agents`;
}

export const agentLogRemedy = "read `journalctl -u 'dcos-mesos-slave*'` on the agent";
