// One cell: servers, load, the job, and the judge.

import { cpSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { labInstallCommand } from '../../src/lab/processes/lab-versions.js';
import { readTrees, startLoad } from '../judge/client.js';
import { faultsOf, judge } from '../judge/judge.js';
import { type Cell, changeOf, draw } from './cells.js';
import { clientAddresses, order, runningHosts, startEnsemble, timesSlowed } from './ensemble.js';
import { type Program, run } from './program.js';
import { outcomeOf, type Result } from './result.js';
import { askStatus, runJob } from './run-job.js';

export const ownProgram: string = join(import.meta.dirname, '../../bin/succession');

export interface CellOptions extends Omit<Program, 'home'> {
  readonly seed: number;
  /** Unless the cell passes, this folder gets the run, the ledger, and the logs and data of the servers. */
  readonly evidence?: string;
}

/** Throws if the cell could not be set up. Leaves no server running. */
export async function runCell(cell: Cell, { seed, evidence, ...rest }: CellOptions): Promise<Result> {
  const home = realpathSync(mkdtempSync(join(tmpdir(), 'succession-cell-')));
  let result: Result | undefined;
  try {
    result = await judgeJob({ ...rest, home }, cell, seed);
    return result;
  } finally {
    try {
      if (evidence !== undefined && (result === undefined || outcomeOf(cell, result) !== 'passed'))
        cpSync(home, evidence, { recursive: true });
    } finally {
      await run({ path: rest.path, home }, 'lab', 'down');
      rmSync(home, { recursive: true, force: true });
    }
  }
}

async function judgeJob(program: Program, cell: Cell, seed: number): Promise<Result> {
  const ensemble = await startEnsemble(program, cell, seed);
  const { clusterFile, hosts } = ensemble;
  const { options, after } = changeOf(cell, labInstallCommand);
  const rollBackAt = cell.job === 'rollback' ? draw(seed, 'rollback') : null;
  const load = await startLoad({ addresses: clientAddresses(hosts) });
  const claim = await runJob(program, { clusterFile, options, rollBackAt }).catch(async (error: unknown) => {
    await load.stop();
    throw error;
  });
  // A member that has a wrong log shows it when later creates take the same names.
  await sleep(1000);
  const ledger = await load.stop();
  program.signal?.throwIfAborted();
  writeFileSync(join(program.home, 'ledger.json'), JSON.stringify(ledger));
  const status = await askStatus(program, clusterFile);

  const members =
    claim.exitStatus === 0
      ? hosts.filter(({ address }) => after.includes(address))
      : await runningHosts(ensemble);
  const findFaults = async (): Promise<readonly string[]> =>
    faultsOf(judge(ledger, await readTrees({ addresses: clientAddresses(members), root: '/' })));
  const served = await findFaults();
  await order('kill', members);
  await order('start', members);
  return {
    claim: { ...claim, status },
    acknowledged: ledger.acknowledged.length,
    faults: { served, restarted: await findFaults() },
    pausesMs: ledger.pauses.map(({ lengthMs }) => lengthMs),
    timesSlowed: timesSlowed(ensemble),
  };
}
