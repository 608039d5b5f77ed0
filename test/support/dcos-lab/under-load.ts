// Jobs on a DC/OS lab while the judge's client makes 500 writes a second.

import { expect } from 'vitest';
import { duration } from '../../../src/model/duration.js';
import { readTrees, startLoad } from '../../../tools/judge/client.js';
import { faultsOf, judge, pausedMs } from '../../../tools/judge/judge.js';
import type { DcosLab } from './dcos-lab.js';
import { inLab } from './hosts-lab.js';

interface Masters {
  readonly from: readonly string[];
  readonly to: readonly string[];
}

let loads = 0;

/**
 * Does the job, and checks that each of the masters `to` then serves every acknowledged write, and the same znodes as the
 * others. Prints `| name | writes | each pause | their sum |`.
 */
export async function underLoad(
  lab: DcosLab,
  name: string,
  { from, to }: Masters,
  job: () => Promise<unknown>,
): Promise<void> {
  loads += 1;
  const clientOf = (masters: readonly string[]) => ({
    addresses: [...new Set(masters)].map((master) => `${master}:2181`),
    root: `/judge-${loads}`,
    enter: inLab(lab.home),
  });
  const load = await startLoad(clientOf([...from, ...to]));
  try {
    await job();
  } finally {
    await load.stop();
  }
  const ledger = await load.stop();
  const pauses = ledger.pauses.map(({ lengthMs }) => duration(lengthMs)).join(', ');
  const cells = [name, ledger.acknowledged.length, pauses, duration(pausedMs(ledger))];
  process.stdout.write(`| ${cells.join(' | ')} |\n`);
  expect(faultsOf(judge(ledger, await readTrees(clientOf(to))))).toEqual([]);
}
