// Reads the state of an unfinished run from its folder.

import { runFolder } from '../../engine/journal/run-folder.js';
import { isWorkedOn } from '../../engine/lock/process-lock.js';
import { type OpenRun, openRunOf } from '../../output/status/open-run.js';
import { localRuns } from '../cluster/local-runs.js';

/** Null if the run is over, or if the state folder `home` has no usable journal of it. */
export async function readOpenRun(home: string, run: string): Promise<OpenRun | null> {
  const state = await localRuns({ home }, '').namedRun(run);
  return state === null ? null : openRunOf(state, await isWorkedOn(runFolder(home, run).path));
}
