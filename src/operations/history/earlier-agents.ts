// What the state folder knows about the agents of a cluster, and the access to the journal of `succession
// agents`.

import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as z from 'zod';
import {
  type EarlierRounds,
  agentsJournalFile,
  foldAgentsJournal,
} from '../../platforms/dcos/tasks/agents/agents-journal.js';
import type { RunEvent } from '../../engine/journal/events.js';
import { Journal, JournalUnwritableError } from '../../engine/journal/journal.js';
import type { RunWithState } from '../../engine/journal/run-folder.js';
import { lockFolder } from '../../engine/lock/process-lock.js';
import { lastSafeEnsemble } from '../../engine/journal/run-state.js';
import { unfinishedAfter } from '../../platforms/dcos/tasks/agents/agent-log.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import type { EarlierRuns, UnfinishedAgents } from '../../platforms/contract/cluster-agents.js';
import { isOneEnsemble, type ServerPlace, serverPlaceSchema } from '../../cluster-file/cluster-identity.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { ProblemError } from '../problem.js';
import { makeStateFolder } from '../state-folder.js';
import { refuseForeign } from '../trusted-files.js';
import { readRecords } from './run-report.js';

/** Where `succession agents` keeps its journal for one cluster. */
export interface AgentsJournalPlace {
  readonly file: string;
  /** The name of the cluster. */
  readonly name: string;
  readonly masters: readonly ServerPlace[];
}

/**
 * The journal is in the folder with the name of the cluster. If the masters of another cluster have that folder, it is
 * in `NAME~2`, and so on.
 *
 * @param runs the runs of the cluster, which can have replaced the masters since the last round
 */
export function agentsJournalPlace(
  home: string,
  { name, ensemble, placeOf }: Pick<LiveCluster, 'name' | 'ensemble' | 'placeOf'>,
  runs: readonly RunWithState[],
): AgentsJournalPlace {
  const masters = addressesIn(ensemble).map(placeOf);
  const ours = [masters, ...runs.map(({ state }) => addressesIn(state.plan.from).map(placeOf))];
  for (let count = 1; ; count += 1) {
    const file = agentsJournalFile(home, count === 1 ? name : `${name}~${count}`);
    const owner = mastersBeside(file);
    if (owner === null || ours.some((known) => isOneEnsemble(known, owner))) return { file, name, masters };
  }
}

function mastersFileOf(journal: string): string {
  return join(dirname(journal), 'masters.json');
}

/** Null: the folder is new, or a release before 0.3.0 has written it. */
function mastersBeside(journal: string): readonly ServerPlace[] | null {
  const file = mastersFileOf(journal);
  return existsSync(file) ? mastersIn(readFileSync(file, 'utf8')) : null;
}

/** Parses `masters.json`. Null if it is damaged. */
export function mastersIn(text: string): readonly ServerPlace[] | null {
  try {
    return z.array(serverPlaceSchema).parse(JSON.parse(text));
  } catch {
    return null;
  }
}

function writeMasters({ file, masters }: AgentsJournalPlace): void {
  const path = mastersFileOf(file);
  writeFileSync(`${path}.new`, `${JSON.stringify(masters)}\n`, { mode: 0o600 });
  renameSync(`${path}.new`, path);
}

/**
 * Reads the journal of `succession agents`. Throws bad input when it is damaged, or when another user can
 * change it.
 */
export async function earlierRounds({ file }: AgentsJournalPlace): Promise<EarlierRounds> {
  const without = '  Without a backup, move the file away. The command then forgets its earlier rounds.';
  // It names hosts that get a script.
  refuseForeign(dirname(dirname(file)), dirname(file), file);
  return foldAgentsJournal(await readRecords(file, without));
}

/** What all journals know, in the order of time. Mesos and dcos-history forget an agent after an hour. */
export function earlierRuns(runs: readonly RunWithState[], rounds: EarlierRounds): EarlierRuns {
  let agents: UnfinishedAgents = { known: [], left: [] };
  let masters: readonly Address[] = [];
  let fromMs = 0;
  for (const { state } of runs) {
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
  place: AgentsJournalPlace,
  work: (append: AppendRecord) => Promise<T>,
): Promise<T> {
  const { file, name } = place;
  makeStateFolder(home);
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const lock = await lockFolder(dirname(file));
  if (lock.kind === 'in-use')
    throw new ProblemError({
      kind: 'in-use',
      lines: [
        `Another \`succession agents\` on this machine works on ${name}.`,
        '  Wait for its end. `succession agents --check` shows the present state.',
      ],
    });
  const options = { now: Date.now, onRecord: () => undefined };
  let journal: Promise<Journal> | undefined;
  try {
    writeMasters(place);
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
