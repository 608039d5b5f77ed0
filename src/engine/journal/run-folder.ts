// The folder of a run, with its name and its files.

import { randomBytes } from 'node:crypto';
import { readdir, stat, open, readFile } from 'node:fs/promises';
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
    ledger: join(path, 'ledger.jsonl'),
    /** The report of a finished run, as JSON. */
    report: join(path, 'report.json'),
    /** A copy of the cluster file that the run works with. */
    cluster: join(path, 'cluster.yaml'),
    /** The values of `--notify-command` and `--notify-url`, which can be secret. */
    notify: join(path, 'notify.json'),
    /** Distinguishes this folder from a copy. */
    origin: join(path, 'origin'),
    /** The present state, for other processes. It is deleted when the process ends. */
    live: join(path, 'live.json'),
    /** Decisions of other processes about approvals, in `<id>.json`. */
    approvals: join(path, 'approvals'),
    /** The plan at the start of `apply`, and of a simulation. */
    plan: join(path, 'plan.json'),
    /** Of a simulation only: its events, and the events that are injected faults, one a line. */
    events: join(path, 'events.log'),
    faults: join(path, 'faults.log'),
  };
}

/** The files of one run. */
export type RunFolder = Readonly<ReturnType<typeof runFolder>>;

/** A name for a new run that sorts by time: `20261123-063144-9f3a`. `now` in ms since the epoch. */
export function newRunName(now: number): string {
  return `${timeStamp(now)}-${randomBytes(2).toString('hex')}`;
}

function timeStamp(ms: number): string {
  const [day, time] = [new Date(ms).toISOString().slice(0, 10), new Date(ms).toISOString().slice(11, 19)];
  // oxlint-disable-next-line no-restricted-properties -- a date in ISO 8601
  return `${day.replaceAll('-', '')}-${time.replaceAll(':', '')}`;
}

const simulationPrefix = 'sim-';

/** The name of a simulation. `digest` is that of plan, options, seed and version, so the same simulation has one name. */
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
 * The name, which starts with the time. The name of a simulation does not: there the time of its plan counts. Within one second a simulation comes first, because a run on real servers before it would have taken longer.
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
 * Marks the folder as the one in which the run continues. The mark has the host name and the inodes of the folder and of the
 * mark's own file: every kind of copy has other ones. Throws `JournalUnwritableError`.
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

/** `own`: a process of this run took the cluster's lock here. `copied`: this is a copy. `none`: no process had the lock. */
export async function readMark(folder: RunFolder): Promise<'own' | 'copied' | 'none'> {
  try {
    const written = await readFile(folder.origin, 'utf8');
    return lastingPart(written) === lastingPart(await markOf(folder)) ? 'own' : 'copied';
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return 'none';
    throw error;
  }
}

/** macOS takes its host name from the network, so the name changes when a laptop moves or joins a VPN. There only the inodes count. */
function lastingPart(mark: string): string {
  return process.platform === 'darwin' ? mark.slice(mark.indexOf(' ')) : mark;
}

async function markOf({ path, origin }: RunFolder): Promise<string> {
  const [folder, file] = await Promise.all([stat(path), stat(origin)]);
  return `${hostname()} ${folder.ino} ${file.ino}\n`;
}

/** The state of a run. Null when its journal is missing, empty or damaged. */
export async function readableRun(folder: RunFolder): Promise<RunState | null> {
  const reading = await readJournal(folder.journal);
  return reading.kind === 'read' ? foldJournal(reading.records) : null;
}
