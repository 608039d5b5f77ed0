// Runs `succession apply` as users do: the whole command, in its own process.

// A journal can be read only if the platform of its plan is known.
import '../../src/platforms/registry.js';
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { readJournal } from '../../src/engine/journal/read-journal.js';
import { listRuns, runFolder } from '../../src/engine/journal/run-folder.js';
import type { Plan } from '../../src/planner/plan.js';

/** `home`: a state folder without runs, so that the plan knows no earlier times. Rejects unless the run finishes. */
export async function runApply(home: string, clusterFile: string, options: readonly string[]): Promise<void> {
  const { stdout, stderr } = await promisify(execFile)(
    fileURLToPath(new URL('../../bin/succession', import.meta.url)),
    ['apply', ...options, '--cluster', clusterFile, '--yes'],
    { env: { ...process.env, SUCCESSION_HOME: home } },
  );
  await writeFile(join(home, 'output.txt'), stderr + stdout);
}

/** The plan of the only run in this state folder. */
export async function planOfRun(home: string): Promise<Plan> {
  const [run = ''] = await listRuns(home);
  const journal = await readJournal(runFolder(home, run).journal);
  const first = journal.kind === 'read' ? journal.records[0] : undefined;
  if (first?.kind !== 'run-started') throw new Error(`${home} has no run that can be read: ${journal.kind}`);
  return first.plan;
}
