// What the state folder knows about the agents of a cluster, and the access to the journal of `succession
// agents`.

import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  type EarlierRounds,
  agentsJournalFile,
  foldAgentsJournal,
} from '../../platforms/dcos/agents/agents-journal.js';
import type { RunEvent } from '../../engine/journal/events.js';
import { Journal, JournalUnwritableError } from '../../engine/journal/journal.js';
import { listRuns, readableRun, runFolder } from '../../engine/journal/run-folder.js';
import { lockFolder } from '../../engine/lock/process-lock.js';
import { lastSafeEnsemble } from '../../engine/journal/run-state.js';
import { unfinishedAfter, type UnfinishedAgents } from '../../platforms/dcos/agents/agent-log.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import type { EarlierRuns } from '../../platforms/dcos/agents/cluster-agents.js';
import { ProblemError } from '../problem.js';
import { makeStateFolder } from '../state-folder.js';
import { refuseForeign } from '../trusted-files.js';
import { readRecords } from './run-report.js';

/**
 * Reads the journal of `succession agents`. Throws bad input when it is damaged, or when another user can
 * change it.
 */
export async function earlierRounds(home: string, cluster: string): Promise<EarlierRounds> {
  const without = '  Without a backup, move the file away. The command then forgets its earlier rounds.';
  const file = agentsJournalFile(home, cluster);
  // It names hosts that get a script.
  refuseForeign(dirname(dirname(file)), dirname(file), file);
  return foldAgentsJournal(await readRecords(file, without));
}

/** What all journals know, in the order of time. Mesos and dcos-history forget an agent after an hour. */
export async function earlierRuns(
  home: string,
  cluster: string,
  rounds: EarlierRounds,
): Promise<EarlierRuns> {
  let agents: UnfinishedAgents = { known: [], left: [] };
  let masters: readonly Address[] = [];
  let fromMs = 0;
  for (const run of await listRuns(home)) {
    const state = await readableRun(runFolder(home, run));
    if (state?.cluster !== cluster || state.purpose !== 'apply') continue;
    masters = state.status === 'finished' ? [] : addressesIn(lastSafeEnsemble(state));
    agents = unfinishedAfter(afterRounds(agents, rounds, fromMs, state.lastAt), state);
    fromMs = state.lastAt;
  }
  return { ...afterRounds(agents, rounds, fromMs, Infinity), masters };
}

/**
 * Applies the records of `succession agents` between two times. Only an open round keeps its agents selected,
 * as a run does.
 */
function afterRounds(
  { known, left }: UnfinishedAgents,
  { agents, open }: EarlierRounds,
  fromMs: number,
  toMs: number,
): UnfinishedAgents {
  const between = new Map([...agents].filter(([, { at }]) => at > fromMs && at <= toMs));
  const selected = [...between.keys()].filter((agent) => open?.listed.has(agent) === true);
  const notDone = (all: readonly Address[]): readonly Address[] =>
    [...new Set(all)].filter((agent) => between.get(agent)?.isDone !== true);
  return { known: notDone([...known, ...selected]), left: notDone([...left, ...between.keys()]) };
}

/** Writes one record, and waits until the disk has it. */
export type AppendRecord = (event: RunEvent) => Promise<unknown>;

/**
 * Runs `work` as the only writer of the journal of these agents. Two rounds at once would double the
 * concurrency and the budget. Throws if another process writes it, or if it can't be written.
 */
export async function withAgentsJournal<T>(
  home: string,
  cluster: string,
  work: (append: AppendRecord) => Promise<T>,
): Promise<T> {
  const file = agentsJournalFile(home, cluster);
  makeStateFolder(home);
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const lock = await lockFolder(dirname(file));
  if (lock.kind === 'in-use')
    throw new ProblemError({
      kind: 'in-use',
      lines: [
        `Another \`succession agents\` on this machine works on ${cluster}.`,
        '  Wait for its end. `succession agents --check` shows the present state.',
      ],
    });
  const options = { now: Date.now, onRecord: () => undefined };
  let journal: Promise<Journal> | undefined;
  try {
    return await work(async (event) => {
      journal ??= existsSync(file) ? Journal.continue(file, options) : Journal.create(file, options);
      return (await journal).append(event);
    });
  } catch (error) {
    if (!(error instanceof JournalUnwritableError)) throw error;
    throw new ProblemError({
      kind: 'interrupted',
      lines: [
        `The journal ${file} can't be written: ${error.message}`,
        `  No further agent was begun. ${error.remedy}, then repeat the command.`,
      ],
    });
  } finally {
    await journal?.then(
      (open) => open.close(),
      () => undefined,
    );
    await lock.release();
  }
}
