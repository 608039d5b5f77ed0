// A watch of the ensemble that a person can interrupt.

import type { Stage } from '../../planner/plan.js';
import { withLimit } from '../../time/limit.js';
import type { WatchEnd } from '../contract/task.js';
import { watchEnsemble } from '../gate/wait-for-stage.js';
import type { Run } from '../run/run.js';

/** Watches for `holdMs`. A decision on the request `id`, or a request to pause, interrupts the watch. */
export function watchUntilDecision(run: Run, stage: Stage, id: string, holdMs: number): Promise<WatchEnd> {
  return withLimit({ stop: run.signal }, ({ signal, abort }) => {
    // The watch sleeps between its observations. Each sleep is the moment to check for a person's wish.
    const sleep: Run['sleep'] = async (ms, stop) => {
      await run.sleep(ms, stop);
      if (run.pauseRequested() || (await run.approvalChannel?.poll(id)) != null) abort();
    };
    return watchEnsemble({ ...run, signal, sleep }, stage, holdMs);
  });
}
