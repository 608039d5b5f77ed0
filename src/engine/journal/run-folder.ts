// The folder of a run on the operator's machine: its name, its files, and whether it is a copy.

import { randomBytes } from 'node:crypto';
import { readdir, stat, open, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { hostname } from 'node:os';
import type { RunState } from './run-state.js';
import { foldJournal } from './fold-journal.js';
import { writing } from './journal.js';
import { readJournal } from './read-journal.js';

/** The files of `run` under `home`. */
export function runFolder(home: string, run: string) {
  const path = join(home, 'runs', run);
  return {
    run,
    path,
    journal: join(path, 'journal.jsonl'),
    /** The writes that were acknowledged to the write probe. */
    ledger: join(path, 'ledger.jsonl'),
    /** The report of a finished run, as JSON. */
    report: join(path, 'report.json'),
    /** A copy of the cluster file that the run works with. */
    cluster: join(path, 'cluster.yaml'),
    /** The values of `--notify-command` and `--notify-url`, which can be secret. */
    notify: join(path, 'notify.json'),
    /** The mark that tells this folder from a copy of it: see {@link markOriginal}. */
    origin: join(path, 'origin'),
    /** What the run is doing, for other processes such as `watch`. It is deleted when the process ends. */
    live: join(path, 'live.json'),
    /** A folder in which other processes, such as `approve`, put their decisions as `<id>.json`. */
    approvals: join(path, 'approvals'),
    /** An empty file. A dashboard that can approve renews its time while a page is open. */
    watched: join(path, 'watched'),
    /** The plan at the start of `apply`, and of a simulation. */
    plan: join(path, 'plan.json'),
    /** Only a simulation has these two: all its events, and its injected faults, one in each line. */
    events: join(path, 'events.log'),
    faults: join(path, 'faults.log'),
  };
}

export type RunFolder = Readonly<ReturnType<typeof runFolder>>;

/** A run whose journal can be read. */
export interface RunWithState {
  readonly folder: RunFolder;
  readonly state: RunState;
}

/** A name for a new run that sorts by time: `20261123-063144-9f3a`. `now` is in ms since 1970. */
export function newRunName(now: number): string {
  return `${timeStamp(now)}-${randomBytes(2).toString('hex')}`;
}

function timeStamp(ms: number): string {
  const [day, time] = [new Date(ms).toISOString().slice(0, 10), new Date(ms).toISOString().slice(11, 19)];
  // oxlint-disable-next-line no-restricted-properties -- a date in ISO 8601
  return `${day.replaceAll('-', '')}-${time.replaceAll(':', '')}`;
}

const simulationPrefix = 'sim-';

/**
 * The name of a simulation. `digest` covers plan, options, seed and version: a repetition gets the same name.
 */
export function simulationName(seed: number, digest: string): string {
  return `${simulationPrefix}${seed}-${digest.slice(0, 8)}`;
}

/** The names of all runs under `home`, oldest first. */
export async function listRuns(home: string): Promise<readonly string[]> {
  try {
    const entries = await readdir(join(home, 'runs'), { withFileTypes: true });
    const names = entries.filter((entry) => entry.isDirectory()).map((entry) => entry.name);
    const keyed = await Promise.all(names.map(async (name) => ({ name, key: await orderOf(home, name) })));
    return keyed.sort((a, b) => (a.key < b.key ? -1 : 1)).map(({ name }) => name);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return [];
    throw error;
  }
}

/**
 * The key that sorts runs by their start. The name of a run begins with that time. The name of a simulation
 * does not, so the time of its plan file counts. Within one second, the `!` sorts a simulation first: a run
 * on real servers that began before it would have taken longer than that second.
 */
async function orderOf(home: string, name: string): Promise<string> {
  // oxlint-disable-next-line no-restricted-properties -- a name that `simulationName` wrote
  if (!name.startsWith(simulationPrefix)) return name;
  try {
    const { mtimeMs } = await stat(runFolder(home, name).plan);
    return `${timeStamp(mtimeMs)}-!${name}`;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return name;
    throw error;
  }
}

/**
 * Marks the folder as the one in which the run continues. While the ensemble has no quorum, the cluster's
 * lock can't be read, and only this mark keeps two copies of the folder from resuming at once
 * (lock/held-lock.ts).
 *
 * The mark contains the host name, and the inodes of the folder and of the mark's own file. Every kind of
 * copy, also one with hard links, changes at least one of them. Throws `JournalUnwritableError`.
 */
export async function markOriginal(folder: RunFolder): Promise<void> {
  await writing(async () => {
    const handle = await open(folder.origin, 'w', 0o600);
    try {
      await handle.writeFile(await markOf(folder));
      await handle.sync();
    } finally {
      await handle.close();
    }
  });
}

/** Removes the mark after the run has released the cluster's lock without a change. */
export async function unmark({ origin }: RunFolder): Promise<void> {
  await writing(() => rm(origin, { force: true }));
}

/**
 * - `own`: a process took the cluster's lock while it worked in this very folder.
 * - `copied`: a process took the lock in another folder, and this one is a copy of that.
 * - `none`: no process of this run has had the lock, or the run has released it before its first change.
 */
export type FolderMark = 'own' | 'copied' | 'none';

/** Reads what {@link markOriginal} has written. */
export async function readMark(folder: RunFolder): Promise<FolderMark> {
  try {
    const written = await readFile(folder.origin, 'utf8');
    return lastingPart(written) === lastingPart(await markOf(folder)) ? 'own' : 'copied';
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return 'none';
    throw error;
  }
}

/**
 * The part of a mark that is compared. macOS takes its host name from the network, so the name changes when a
 * laptop moves or joins a VPN. There only the inodes count.
 */
function lastingPart(mark: string): string {
  return process.platform === 'darwin' ? mark.slice(mark.indexOf(' ')) : mark;
}

async function markOf({ path, origin }: RunFolder): Promise<string> {
  const [folder, file] = await Promise.all([stat(path), stat(origin)]);
  return `${hostname()} ${folder.ino} ${file.ino}\n`;
}

/** The state of a run, or null if its journal is missing, empty or damaged. */
export async function readableRun(folder: RunFolder): Promise<RunState | null> {
  const reading = await readJournal(folder.journal);
  return reading.kind === 'read' ? foldJournal(reading.records) : null;
}
