import type { RunTasks } from '../../engine/contract/task.js';
import type { IgnoredName } from '../../engine/contract/task-kinds.js';
import { ProblemError } from '../problem.js';

/** Throws if the platform does not let this process work on the run. Nothing has changed then. */
export async function refuseObstacle(
  { obstacle }: RunTasks,
  ignored: readonly IgnoredName[],
  signal: AbortSignal,
): Promise<void> {
  const failure = await obstacle?.(ignored, signal);
  if (failure) throw new ProblemError({ kind: 'not-ready', failure });
}
