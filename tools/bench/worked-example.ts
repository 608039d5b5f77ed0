// The worked example, in which five masters are replaced: by the runbook, by `succession`, and by `succession` with the
// seeds of a plain ensemble. All get the same lab and the same clients.

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import * as z from 'zod';
import { workedExample } from '../../scripts/worked-example.mjs';
import { duration } from '../../src/model/duration.js';
import { sortedEnsemble } from '../../src/model/ensemble.js';
import { markdownTable } from '../../src/output/text/document-markdown.js';
import { byRunbook } from './literal-runbook.js';
import {
  type BenchOptions,
  bySuccession,
  measure,
  median,
  type Scenario,
  shortGapMs,
  type Work,
} from './measure.js';
import { mastersRequest, planFor } from './plan-for.js';

const scenario: Scenario = {
  name: 'five masters replaced, ids stay',
  from: sortedEnsemble(workedExample.current),
  to: sortedEnsemble(workedExample.target),
};

const competitors = ['runbook', 'succession', 'seeds'] as const;
type Competitor = (typeof competitors)[number];

const runSchema = z.object({
  by: z.enum(competitors),
  version: z.string(),
  tickMs: z.number(),
  elections: z.number(),
  withoutWritesMs: z.number(),
  longestGapMs: z.number(),
  tookMs: z.number(),
  acknowledged: z.number(),
  lost: z.number(),
  note: z.string(),
});
type Run = z.infer<typeof runSchema>;

interface Options extends BenchOptions {
  /** The competitors whose missing runs are made. */
  readonly by: readonly string[];
  /** JSON lines with the finished runs; null: none are kept. */
  readonly keepFile: string | null;
}

/** Makes the missing runs, one of each competitor in turn, and prints the table of medians. */
export async function compareWorkedExample(options: Options): Promise<void> {
  const { distribution, version, tickMs, keepFile } = options;
  if (!scenario.name.includes(options.only)) return;
  const runs = keptRuns(keepFile).filter((run) => run.version === version && run.tickMs === tickMs);
  for (let round = 1; round <= options.rounds; round += 1) {
    for (const by of competitors.filter((one) => options.by.includes(one))) {
      if (runs.filter((run) => run.by === by).length >= round) continue;
      const figures = await measure(scenario, distribution, tickMs, workOf(by, options));
      const run = { by, version, tickMs, ...figures };
      runs.push(run);
      if (keepFile !== null) appendFileSync(keepFile, `${JSON.stringify(run)}\n`);
      process.stderr.write(`round ${round}, ${by}: ${duration(run.tookMs)} ${run.note}\n`);
    }
  }
  const title = `ZooKeeper ${version}, tickTime ${tickMs} ms, 3 clients: ${scenario.name}`;
  process.stdout.write(`${title}\n\n${markdownTable(rowsOf(runs)).join('\n')}\n`);
}

function keptRuns(file: string | null): readonly Run[] {
  if (file === null || !existsSync(file)) return [];
  const lines = readFileSync(file, 'utf8').split('\n');
  return lines.filter((line) => line !== '').map((line) => runSchema.parse(JSON.parse(line)));
}

function workOf(by: Competitor, { version, tickMs }: Options): Work {
  const request = mastersRequest(scenario, version);
  if (by === 'runbook') return byRunbook(planFor(request), scenario);
  if (by === 'seeds') return bySuccession(planFor({ ...request, platform: 'zookeeper' }), tickMs);
  return bySuccession(planFor(request), tickMs);
}

function rowsOf(runs: readonly Run[]): readonly (readonly string[])[] {
  const columns = competitors.map((by) => runs.filter((run) => run.by === by));
  const medians = (name: string, read: (run: Run) => number, write: (value: number) => string): string[] => {
    const values = columns.map((column) => median(column.map(read)));
    const [runbook = 0, succession = 0, seeds = 0] = values;
    const ratios = [succession / runbook, seeds / runbook].map((ratio) =>
      Number.isFinite(ratio) ? ratio.toFixed(2) : '–',
    );
    return [name, ...values.map((value) => (Number.isNaN(value) ? '–' : write(value))), ...ratios];
  };
  const sums = (name: string, read: (run: Run) => number): string[] => [
    name,
    ...columns.map((column) => `${column.reduce((sum, run) => sum + read(run), 0)}`),
    '',
    '',
  ];
  return [
    ['median', ...competitors, 'succession : runbook', 'seeds : runbook'],
    medians('elections', (run) => run.elections, String),
    medians(`time without writes (gaps above ${shortGapMs} ms)`, (run) => run.withoutWritesMs, duration),
    medians('longest gap', (run) => run.longestGapMs, duration),
    medians('duration', (run) => run.tookMs, duration),
    sums('runs', () => 1),
    sums('acknowledged writes, all runs', (run) => run.acknowledged),
    sums('lost writes, all runs', (run) => run.lost),
  ];
}
