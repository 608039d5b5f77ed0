// What the state folder knows about the agents of a cluster, and the access to the journal of `succession agents`.

import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  type AgentsHistory,
  agentsJournalFile,
  foldAgentsJournal,
} from '../../engine/journal/agents-journal.js';
import type { RunEvent } from '../../engine/journal/events.js';
import { Journal, JournalUnwritableError } from '../../engine/journal/journal.js';
import { listRuns, readableRun, runFolder } from '../../engine/journal/run-folder.js';
import { takeProcessLock } from '../../engine/lock/process-lock.js';
import { lastSafeEnsemble } from '../../engine/run-state.js';
import { unfinishedAfter } from '../../engine/tasks/run-tasks.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import type { EarlierRuns } from '../../platforms/live-cluster.js';
import { CommandError, exitStatus } from '../exit-status.js';
import { makeStateFolder } from '../state-folder.js';
import { readRecords } from './run-report.js';

/** Reads the journal of `succession agents`. Throws bad input when it is damaged. */
export async function readAgentsHistory(home: string, cluster: string): Promise<AgentsHistory> {
  const without =
    '  Or move the file away. The command then forgets its failures, and agents that only it has listed.';
  return foldAgentsJournal(await readRecords(agentsJournalFile(home, cluster), without));
}

/** What the journals know. Mesos and its history forget an agent after an hour. */
export async function earlierRuns(home: string, cluster: string, own: AgentsHistory): Promise<EarlierRuns> {
  let earlier: EarlierRuns = { known: [], left: [], masters: [] };
  for (const run of await listRuns(home)) {
    const state = await readableRun(runFolder(home, run));
    if (state?.cluster !== cluster || state.purpose !== 'apply') continue;
    const masters = state.status === 'finished' ? [] : addressesIn(lastSafeEnsemble(state));
    const { known, left } = unfinishedAfter(earlier, state);
    const isOpen = (agent: Address): boolean => (own.doneAt.get(agent) ?? 0) <= state.lastAt;
    earlier = { known: known.filter(isOpen), left: left.filter(isOpen), masters };
  }
  return { ...earlier, known: [...new Set([...earlier.known, ...own.unfinished])] };
}

/** Writes one record, and waits until the disk has it. */
export type AppendRecord = (event: RunEvent) => Promise<unknown>;

/**
 * Runs `work` as the only writer of the journal of these agents. Two rounds at once would double the concurrency and the budget.
 * Throws a `CommandError` if another process writes it, or if it can't be written.
 */
export async function withAgentsJournal(
  home: string,
  cluster: string,
  work: (append: AppendRecord) => Promise<void>,
): Promise<void> {
  const file = agentsJournalFile(home, cluster);
  makeStateFolder(home);
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const release = await takeProcessLock(dirname(file));
  if (release === null)
    throw new CommandError(exitStatus.locked, [
      `Another \`succession agents\` on this machine works on ${cluster}.`,
      '  Wait for its end. `succession agents --check` shows the present state.',
    ]);
  const options = { now: Date.now, onRecord: () => undefined };
  let journal: Promise<Journal> | undefined;
  try {
    await work(async (event) => {
      journal ??= existsSync(file) ? Journal.continue(file, options) : Journal.create(file, options);
      return (await journal).append(event);
    });
  } catch (error) {
    if (!(error instanceof JournalUnwritableError)) throw error;
    throw new CommandError(exitStatus.stopped, [
      `The journal ${file} can't be written: ${error.message}`,
      `  No further agent was begun. ${error.remedy}, then repeat the command.`,
    ]);
  } finally {
    await journal?.then(
      (open) => open.close(),
      () => undefined,
    );
    await release();
  }
}
