// Elapsed time and memory of a command.

import { fileURLToPath } from 'node:url';
import { type CommandEnd, start } from '../../test/support/commands/command.js';

/** The rows of a table; the first has the titles. */
export type Table = readonly (readonly string[])[];

/** One execution. `peakMb`: the most resident memory of the process. */
export interface Timed {
  readonly ms: number;
  readonly peakMb: number;
  readonly end: CommandEnd;
}

const succession = fileURLToPath(new URL('../../bin/succession', import.meta.url));
const printPeak = `data:text/javascript,import { isMainThread } from 'node:worker_threads';
if (isMainThread) process.on('exit', () => console.error('peak', process.resourceUsage().maxRSS))`;

/** Runs a command to its end. */
export async function timed(home: string, args: readonly string[]): Promise<Timed> {
  const before = performance.now();
  const command = start(['--import', printPeak.replace('\n', ' '), succession, ...args], home);
  const end = await command.end;
  const ms = performance.now() - before;
  return { ms, peakMb: (Number(/^peak (\d+)$/m.exec(end.err)?.[1]) * 1024) / 1e6, end };
}

/** Throws unless the command ended with this status. */
export function expectStatus(end: CommandEnd, status: number): CommandEnd {
  if (end.status !== status) throw new Error(`status ${end.status}, not ${status}:\n${end.out}\n${end.err}`);
  return end;
}
