import { expect } from 'vitest';
import { listRuns } from '../../../src/engine/journal/run-folder.js';
import { isSweep } from '../all-cases.js';
import { beginKilled, type CommandEnd } from './command.js';

/** Beginnings of records. `chosen`: one process dies at each. `each`: a process dies at every such record; '' means all. */
interface Kills {
  readonly chosen?: readonly string[];
  readonly each: string;
}

/**
 * Runs a change to its end although `kill -9` ends its processes: at the `chosen` records, and at `each` in a sweep or if none
 * is chosen. Returns these records, such as `step-done stop zk2`, and the result of the last process.
 */
export async function runKilled(
  home: string,
  args: readonly string[],
  { chosen, each }: Kills,
  launch = beginKilled,
): Promise<{ readonly end: CommandEnd; readonly records: readonly string[] }> {
  const records: string[] = [];
  const left = isSweep || chosen === undefined ? null : [...chosen];
  const point = { begins: left ?? each, survived: records };
  let name: string | undefined;
  let end = await launch(home, point, args).end;
  // In a lab, the command that enters its network reports the signal as a status.
  while (end.signal === 'SIGKILL' || end.status === 137) {
    const record = end.out.split('\n').at(-1) ?? '';
    records.push(record);
    left?.splice(
      left.findIndex((begins) => record.startsWith(begins)),
      1,
    );
    // Without a name, `resume` continues an earlier unfinished run as soon as this one is finished.
    name ??= (await listRuns(home)).at(-1) ?? '';
    end = await launch(home, point, ['resume', name, '-o', 'json']).end;
  }
  expect(left ?? [], `records that the run has not reached:\n${end.err.slice(-3000)}`).toEqual([]);
  return { end, records };
}
