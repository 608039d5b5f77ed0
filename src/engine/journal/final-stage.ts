import { rollingWorkOf } from '../../planner/work/stage-work.js';
import { taskTraits } from '../contract/task-kinds.js';
import type { RunState } from './run-state.js';

/** Whether the latest stage can't be undone, because a final task has begun after it, and the next stage has not. */
export function isLatestStageFinal({ stages, tasks, plan }: RunState): boolean {
  const { number = 0, endedAt = null } = stages.at(-1) ?? {};
  const stage = plan.stages.find((planned) => planned.number === number);
  // A restart removes no member, so none of its tasks is final.
  if (stage === undefined || endedAt === null || rollingWorkOf(stage) !== null) return false;
  return (
    tasks.every(({ place }) => place.stage !== number + 1) &&
    tasks.some(
      ({ place, startedAt, kind }) =>
        place.stage === number && startedAt >= endedAt && taskTraits[kind].final,
    )
  );
}
