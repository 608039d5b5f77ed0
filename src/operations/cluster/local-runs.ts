// The runs of this machine that have changed a cluster.

import { resolve } from 'node:path';
import { listRuns, readableRun, runFolder } from '../../engine/journal/run-folder.js';
import type { RunState } from '../../engine/journal/run-state.js';
import type { OperationContext } from '../operate.js';
import { clusterFileOfRun } from '../trusted-files.js';
import type { SurveyPorts } from './survey-cluster.js';

export type LocalRuns = Pick<SurveyPorts, 'namedRun' | 'newestRun'>;

/** For a cluster file that was written a moment ago. */
export const noLocalRuns: LocalRuns = { namedRun: async () => null, newestRun: async () => null };

/** A state folder can have hundreds of runs, and `status` must stay fast. */
const maxJournals = 10;

/** The runs in the state folder. `file` is the path of the cluster file. */
export function localRuns(context: Pick<OperationContext, 'home'>, file: string): LocalRuns {
  const find = async (
    isNamed: (name: string) => boolean,
    fits: (state: RunState) => boolean,
  ): Promise<RunState | null> => {
    try {
      const names = (await listRuns(context.home)).filter(isNamed);
      for (const name of names.slice(-maxJournals).reverse()) {
        const folder = runFolder(context.home, name);
        // This throws if another user can have written the journal, whose hosts `status` connects to.
        clusterFileOfRun(folder);
        const state = await readableRun(folder);
        if (state !== null && fits(state)) return state;
      }
    } catch {
      // Without a usable state folder, the server lists still tell the members.
    }
    return null;
  };
  return {
    namedRun: (run) =>
      find(
        (name) => name === run,
        () => true,
      ),
    newestRun: () =>
      find(
        () => true,
        ({ purpose, clusterFile }) => purpose === 'apply' && clusterFile === resolve(file),
      ),
  };
}
