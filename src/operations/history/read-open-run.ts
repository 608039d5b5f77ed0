// Reads the state of an unfinished run from its folder.

import { listRuns, readableRun, runFolder } from '../../engine/journal/run-folder.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { isWorkedOn } from '../../engine/lock/process-lock.js';
import { type OpenRun, openRunOf } from '../../output/status/open-run.js';
import { trustedState } from '../cluster/local-runs.js';
import { readLive } from '../run/live-file.js';

/** Null if the run is over, or if the state folder `home` has no usable journal of it. */
export async function readOpenRun(home: string, run: string): Promise<OpenRun | null> {
  const find = async () => {
    const folder = runFolder(home, run);
    const state = (await listRuns(home)).includes(run) ? await readableRun(folder) : null;
    return state === null ? null : { folder, state };
  };
  return asOpenRun(home, await trustedState(find));
}

/** Null if the run is over, or if there is none. */
export async function asOpenRun(home: string, state: RunState | null): Promise<OpenRun | null> {
  if (state === null) return null;
  const folder = runFolder(home, state.run);
  const open = openRunOf(state, await isWorkedOn(folder.path));
  if (open?.state !== 'running') return open;
  const request = (await readLive(folder.live))?.request;
  return request === undefined ? open : { ...open, request };
}
