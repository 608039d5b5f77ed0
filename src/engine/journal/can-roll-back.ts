// Whether a rollback leads on from an unfinished run. Every view that offers one asks here. Pure.

import { isLatestStageFinal } from './final-stage.js';
import { hasBegunToStop, type RunState } from './run-state.js';

export function canRollBack(state: RunState): boolean {
  return state.plan.restore === undefined && !hasBegunToStop(state) && !isLatestStageFinal(state);
}
