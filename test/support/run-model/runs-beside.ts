import { dirname } from 'node:path';
import {
  listRuns,
  readableRun,
  type RunFolder,
  runFolder,
  type RunWithState,
} from '../../../src/engine/journal/run-folder.js';

/** The runs of one state folder of the model are all of one cluster. */
export async function* runsBeside({ path }: RunFolder): AsyncGenerator<RunWithState> {
  const home = dirname(dirname(path));
  for (const run of (await listRuns(home)).toReversed()) {
    const folder = runFolder(home, run);
    const state = await readableRun(folder);
    if (state !== null) yield { folder, state };
  }
}
