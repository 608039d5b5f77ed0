// Restarts a leader of the dependent service that a step has left unable to work. It keeps its files, so a
// wrong diagnosis costs one more election of that service, and nothing else.

import type { Address } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { Failure } from '../contract/failure.js';
import { stepsTakenIn, isRollback } from '../journal/run-state.js';
import type { Run } from '../run/run.js';
import type { Memory } from './memory.js';

/** For how long a gate of one stage waits before the first and the second restart. A leader usually works within a second. */
export const stuckLimitsMs = [10_000, 30_000];

/** Undefined: the gate only waits. Before its first step, a stage has not caused the fault. */
export function stuckLimitMs({ log }: Run, stage: Stage, { stuckIn }: Memory): number | undefined {
  const state = log.state();
  if (stepsTakenIn(state, stage).length === 0 && !isRollback(state)) return undefined;
  return stuckLimitsMs[stuckIn.filter((number) => number === stage.number).length];
}

/** The next gate shows the result. A failure: this process has lost the lock. */
export function restartStuckLeader(
  run: Run,
  stage: Stage,
  memory: Pick<Memory, 'stuckIn'>,
  host: Address,
): Promise<Failure | null> {
  return run.lock.guard(async ({ signal }) => {
    const lock = await run.lock.confirm();
    if (run.signal.aborted) return null;
    if (lock.kind !== 'held') return lock.failure;
    memory.stuckIn.push(stage.number);
    await run.log.append({ kind: 'mesos-restart', schema: 'succession.journal/9', host });
    const obstacle = (await run.platform.dependent?.restart(host, signal)) ?? null;
    if (obstacle !== null)
      run.onTaskProgress?.({ kind: 'note', text: `the restart on ${host} is not confirmed: ${obstacle}` });
    return null;
  });
}
