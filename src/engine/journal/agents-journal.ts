// The journal of `succession agents`: one file for each cluster, with the records that a run writes for its rounds.

import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { Address } from '../../model/ensemble.js';
import type { Outcome } from '../ports/platform.js';
import type { AgentLog } from '../ports/task.js';
import type { AgentResult } from '../ports/task-data.js';
import type { JournalRecord, RunEvent } from './events.js';

/** The journal of the agents of a cluster under `home`. */
export function agentsJournalFile(home: string, cluster: string): string {
  return join(home, 'agents', cluster, 'journal.jsonl');
}

/** What earlier calls of `succession agents` have left. */
export interface AgentsHistory {
  /** Agents that a call has listed, and that none has finished. */
  readonly unfinished: ReadonlySet<Address>;
  /** When a call last saw an agent done, in ms since the epoch. */
  readonly doneAt: ReadonlyMap<Address, number>;
  /** The last round, if its process ended before its report. */
  readonly interrupted: OpenRound | null;
}

/** `agents`: those that were not done when the round listed them. */
interface OpenRound {
  readonly id: string;
  readonly package: string | undefined;
  readonly agents: Set<Address>;
  readonly results: AgentResult[];
}

/** Computes the history from the records of the journal. */
export function foldAgentsJournal(records: readonly JournalRecord[]): AgentsHistory {
  const unfinished = new Set<Address>();
  const doneAt = new Map<Address, number>();
  let round: OpenRound | undefined;
  for (const record of records) {
    if (record.kind === 'agents-listed') {
      if (round?.id !== record.id)
        round = { id: record.id, package: record.package, agents: new Set(), results: [] };
      for (const agent of record.added ?? []) {
        round.agents.add(agent);
        unfinished.add(agent);
      }
    } else if (record.kind === 'agent-ended') {
      round?.results.push(record);
      if (record.result === 'done') {
        unfinished.delete(record.agent);
        doneAt.set(record.agent, Date.parse(record.at));
      } else unfinished.add(record.agent);
    } else if (record.kind === 'task-acted') round = undefined;
  }
  return { unfinished, doneAt, interrupted: round ?? null };
}

/** The round of one call of `succession agents`. */
export interface JournalledRound {
  /** Hosts keep their tasks before the upgrade under this name. */
  readonly id: string;
  /** Whether it continues an interrupted round, with its failures and its budget. */
  readonly isContinued: boolean;
  readonly log: Omit<AgentLog, 'isPausing'>;
  /** Takes the results of the look at all agents. Call it before the round lists them. Writes nothing. */
  looked(looks: readonly AgentResult[]): void;
  /** Call it when the operator has the report. The next call then begins a new round. */
  close(result: Outcome['kind']): Promise<void>;
}

/**
 * Continues the interrupted round of this configuration, or begins a new one. `remembered`: the agents that any journal has as not
 * done. Of the agents that are done already, only these get a record: 10,000 others would add 2 MB at each call.
 */
export function journalledRound(
  { interrupted }: AgentsHistory,
  about: { readonly package: string; readonly remembered: readonly Address[] },
  append: (event: RunEvent) => Promise<unknown>,
): JournalledRound {
  const earlier = interrupted?.package === about.package ? interrupted : null;
  const id = earlier?.id ?? randomUUID();
  const remembered = new Set(about.remembered);
  let results: readonly AgentResult[] = [];
  let unrecorded: AgentResult[] = [];
  const listed = new Set(earlier?.agents);
  const ended = async (result: AgentResult): Promise<void> =>
    void (await append({ kind: 'agent-ended', id, ...result }));
  return {
    id,
    isContinued: earlier !== null,
    looked: (looks) => {
      const doneNow = new Set(looks.flatMap(({ agent, result }) => (result === 'done' ? [agent] : [])));
      // A look can't show lost tasks. So an agent that can have been at work still gets its script, which prints them.
      const doneBefore = looks.filter(({ agent }) => doneNow.has(agent) && !listed.has(agent));
      const last = new Map(earlier?.results.map((one) => [one.agent, one])).values();
      const kept = [...last].filter(({ agent, result }) => result !== 'done' || doneNow.has(agent));
      results = [...doneBefore, ...kept];
      unrecorded = doneBefore.filter(({ agent }) => remembered.has(agent));
    },
    log: {
      results: () => results,
      known: () => [],
      hasStopped: () => false,
      listed: async (agents, down) => {
        const withResult = new Set(results.map(({ agent }) => agent));
        const added = agents.filter((agent) => !withResult.has(agent) && !listed.has(agent));
        await append({
          kind: 'agents-listed',
          id,
          package: about.package,
          total: agents.length,
          down,
          added,
        });
        for (const agent of added) listed.add(agent);
        for (const result of unrecorded.splice(0)) await ended(result);
      },
      ended,
    },
    close: async (result) => void (await append({ kind: 'task-acted', id, result, evidence: [] })),
  };
}
