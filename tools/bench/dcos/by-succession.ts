// A job as an operator does it with the command `succession`.

import '../../../src/platforms/registry.js';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseDocument } from 'yaml';
import { readJournal } from '../../../src/engine/journal/read-journal.js';
import { listRuns, runFolder } from '../../../src/engine/journal/run-folder.js';
import { planSchema } from '../../../src/planner/plan.js';
import { run } from '../../../test/support/commands/command.js';
import { hostsClusterPath } from '../../dcos-lab/lab/lab-folder.js';
import { type Job, type MasterChange } from './jobs.js';
import { logStep, type MasterUpgrade, type Outcome, type Workplace } from './workplace.js';

/** Plans the job. The returned function applies the plan: only that part is measured. */
export async function planBySuccession(place: Workplace, job: Job): Promise<() => Promise<Outcome>> {
  const clusterFile = hostsClusterPath(place.labFolder);
  const cluster = parseDocument(readFileSync(clusterFile, 'utf8'));
  cluster.set('soakMs', 0);
  writeFileSync(clusterFile, cluster.toString());

  const planFile = await succession(place, 'plan', [...changeOptions(job.change), ...job.consents]);
  const { expected, duration } = planSchema.parse(JSON.parse(readFileSync(planFile, 'utf8')));
  return async () => {
    // The sample apps of the lab have hard-coded addresses of masters.
    await succession(place, 'apply', [
      planFile,
      '--yes',
      '--confirm',
      String(cluster.get('name')),
      '--ignore',
      'audit',
    ]);
    return {
      way: 'succession',
      upgrades: await upgradesInJournal(place),
      expected,
      expectedMs: duration?.totalMs,
    };
  };
}

async function upgradesInJournal({ recordFolder }: Workplace): Promise<readonly MasterUpgrade[]> {
  const [name = ''] = await listRuns(recordFolder);
  const reading = await readJournal(runFolder(recordFolder, name).journal);
  if (reading.kind !== 'read') throw new Error(`the journal of the run ${name}: ${reading.kind}`);
  return reading.records.flatMap((record) =>
    record.kind === 'step-intent' && record.step.kind === 'update'
      ? [{ address: record.step.host, atMs: Date.parse(record.at) }]
      : [],
  );
}

function changeOptions(change: MasterChange): readonly string[] {
  if (change.kind === 'expand') return change.added.flatMap((address) => ['--add', address]);
  const replace = ['--replace', `${change.outgoing}=${change.added[0]}`];
  return change.kind === 'recover' ? ['--gone', change.outgoing, ...replace] : replace;
}

/** Runs a command to its end, and returns the file with its JSON output. Throws if the command fails. */
async function succession(
  place: Workplace,
  command: 'plan' | 'apply',
  options: readonly string[],
): Promise<string> {
  const args = [command, ...options, '--cluster', hostsClusterPath(place.labFolder), '--output', 'json'];
  logStep(place, `succession ${args.join(' ')}`);
  const { status, out, err } = await run(place.recordFolder, ...args);
  const outputFile = join(place.recordFolder, `${command}.json`);
  writeFileSync(outputFile, out);
  writeFileSync(join(place.recordFolder, `${command}.log`), err);
  if (status !== 0)
    throw new Error(`succession ${command}: exit status ${status ?? 'none'}\n${err.slice(-3000)}`);
  return outputFile;
}
