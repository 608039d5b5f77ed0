// Elapsed time and memory of commands on a lab.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { duration } from '../../../src/model/duration.js';
import { type Cluster, readClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { type CommandEnd, run, type RunningCommand, start } from '../../../test/support/commands/command.js';
import { median } from '../measure.js';

/** The rows of a table; the first has the titles. */
export type Table = readonly (readonly string[])[];

/** One execution. `peakMb`: the most resident memory of the process. */
export interface Timed {
  readonly ms: number;
  readonly peakMb: number;
  readonly end: CommandEnd;
}

const succession = fileURLToPath(new URL('../../../bin/succession', import.meta.url));
const printPeak = `data:text/javascript,import { isMainThread } from 'node:worker_threads';
if (isMainThread) process.on('exit', () => console.error('peak', process.resourceUsage().maxRSS))`;

/** Runs a command to its end. `until` resolves when the measured part is over; by default, with the command. */
export async function timed(
  home: string,
  args: readonly string[],
  until: (command: RunningCommand) => Promise<unknown> = ({ end }) => end,
): Promise<Timed> {
  const before = performance.now();
  const command = start(['--import', printPeak.replace('\n', ' '), succession, ...args], home);
  await until(command);
  const ms = performance.now() - before;
  const end = await command.end;
  return { ms, peakMb: (Number(/^peak (\d+)$/m.exec(end.err)?.[1]) * 1024) / 1e6, end };
}

/** The median time, the longest time and the most memory of some executions. */
export async function timedCells(rounds: number, once: () => Promise<Timed>): Promise<readonly string[]> {
  const all: Timed[] = [];
  for (let round = 0; round < rounds; round += 1) all.push(await once());
  const times = all.map(({ ms }) => ms);
  const peakMb = Math.max(...all.map((one) => one.peakMb));
  return [duration(median(times)), duration(Math.max(...times)), `${Math.round(peakMb)} MB`];
}

/** Throws unless the command ended with this status. */
export function expectStatus(end: CommandEnd, status: number): CommandEnd {
  if (end.status !== status) throw new Error(`status ${end.status}, not ${status}:\n${end.out}\n${end.err}`);
  return end;
}

/** Does the work on a new lab. `options`: those of `lab up`. */
export async function onNewLab<T>(
  options: readonly string[],
  work: (lab: { readonly home: string; readonly file: string; readonly cluster: Cluster }) => Promise<T>,
): Promise<T> {
  const home = await mkdtemp(join(tmpdir(), 'succession-bench-'));
  const [lab, file] = [join(home, 'lab'), join(home, 'lab', 'cluster.yaml')];
  try {
    expectStatus(await run(home, 'lab', 'up', '--lab', lab, ...options), 0);
    const cluster = await readClusterFile(file);
    if (!cluster.ok) throw new Error(`${file} can't be read`);
    return await work({ home, file, cluster: cluster.value });
  } finally {
    await run(home, 'lab', 'down', '--lab', lab);
    await rm(home, { recursive: true, force: true });
  }
}
