// The worked example, in which five masters are replaced: by the runbook, and by `succession`. Each run gets a new lab.

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { workedExample } from '../../scripts/worked-example.mjs';
import { duration } from '../../src/model/duration.js';
import { addressesIn, sortedEnsemble } from '../../src/model/ensemble.js';
import { markdownTable } from '../../src/output/text/document-markdown.js';
import type { Plan } from '../../src/planner/plan.js';
import { runApply } from './apply.js';
import { byRunbook } from './literal-runbook.js';
import {
  type BenchOptions,
  type Figures,
  measure,
  type Scenario,
  shortGapMs,
  sleep,
  type Work,
} from './measure.js';
import { mastersRequest, planFor } from './plan-for.js';
import { inTurns, median, ratioWithRange } from './rounds.js';

const scenario: Scenario = {
  name: 'five masters replaced, ids stay',
  from: sortedEnsemble(workedExample.current),
  to: sortedEnsemble(workedExample.target),
};

type Runs = Readonly<Record<'runbook' | 'succession' | 'idle', Figures[]>>;

/** Prints the table. The last run changes nothing, for as long as `succession` has needed. */
export async function compareWorkedExample({
  distribution,
  version,
  tickMs,
  only,
  rounds,
}: BenchOptions): Promise<void> {
  if (!scenario.name.includes(only)) return;
  const plan = planFor(mastersRequest(scenario, version));
  const runs: Runs = { runbook: [], succession: [], idle: [] };
  const run = async (by: keyof Runs, change: Scenario, work: Work): Promise<void> => {
    const figures = await measure(change, distribution, tickMs, withClients(change, work));
    runs[by].push(figures);
    const { tookMs, withoutWritesMs, longestGapMs, note } = figures;
    process.stderr.write(
      `${by}: ${duration(tookMs)}, ${duration(withoutWritesMs)} without writes, longest gap ${duration(longestGapMs)}. ${note}\n`,
    );
  };
  const ways = { runbook: byRunbook(plan, scenario), succession: byCommand(plan) };
  for (const by of inTurns(['runbook', 'succession'] as const, rounds)) await run(by, scenario, ways[by]);
  const idleMs = median(runs.succession.map(({ tookMs }) => tookMs));
  await run('idle', { ...scenario, to: scenario.from }, () => sleep(idleMs).then(() => ''));
  const title = `ZooKeeper ${version}, tickTime ${tickMs} ms, 3 clients, ${rounds} rounds: ${scenario.name}`;
  process.stdout.write(`${title}\n\n${markdownTable(rowsOf(runs)).join('\n')}\n`);
  if (runs.succession.some(({ lost }) => lost > 0)) process.exitCode = 1;
}

/** The clients live in this process. With the engine in it too, each pause of the engine's thread would count as a gap. */
function byCommand(plan: Plan): Work {
  return async (lab, _, home) => {
    const planFile = join(home, 'plan.json');
    await writeFile(planFile, JSON.stringify(plan));
    // Neither the runbook nor a run on DC/OS copies ZooKeeper's files.
    await runApply(home, lab.clusterFile, [planFile, '--no-backup', '--clients-ready']);
    return '';
  };
}

function withClients({ from, to }: Scenario, work: Work): Work {
  return async (lab, clients, home) => {
    await clients.start(addressesIn(from, to));
    try {
      return await work(lab, clients, home);
    } finally {
      await clients.stop();
    }
  };
}

function rowsOf({ runbook, succession, idle }: Runs): readonly (readonly string[])[] {
  const columns = [runbook, succession, idle];
  const medians = (
    name: string,
    read: (run: Figures) => number,
    write: (value: number) => string,
  ): string[] => [
    name,
    ...columns.map((column) => write(median(column.map(read)))),
    ratioWithRange(succession.map(read), runbook.map(read)),
  ];
  const sums = (name: string, read: (run: Figures) => number): string[] => [
    name,
    ...columns.map((column) => `${column.reduce((sum, run) => sum + read(run), 0)}`),
    '',
  ];
  return [
    ['median', 'runbook', 'apply PLAN --no-backup', 'no change, one run', 'succession : runbook'],
    medians('elections', (run) => run.elections, String),
    medians(`time without writes (gaps above ${shortGapMs} ms)`, (run) => run.withoutWritesMs, duration),
    medians('longest gap', (run) => run.longestGapMs, duration),
    medians('duration', (run) => run.tookMs, duration),
    [
      'longest gap, all runs',
      ...columns.map((column) => duration(Math.max(...column.map((run) => run.longestGapMs)))),
      '',
    ],
    sums('acknowledged writes, all runs', (run) => run.acknowledged),
    sums('lost writes, all runs', (run) => run.lost),
  ];
}
