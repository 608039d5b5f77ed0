// Lets Java's caches of names expire before the old machine stops. Otherwise the member would wait for that after its move, while
// the ensemble is one member short. This only saves time, so a resumed run does not wait again.

import type { Action } from '../../../engine/contract/action.js';
import type { Condition } from '../../../engine/contract/expectation.js';
import type { GateMoment } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import { cacheWaitMs } from '../../../planner/durations.js';

interface CacheWatch {
  /** Call it after each action. */
  readonly notice: (action: Action) => void;
  readonly conditions: (moment: GateMoment) => readonly Condition[];
}

export function watchCaches(): CacheWatch {
  /** For each seed, by `performance.now()`. */
  const expireAtMs = new Map<Address, number>();
  return {
    notice: (action) => {
      if (action.kind === 'seed-moving')
        expireAtMs.set(action.move.to.host, performance.now() + cacheWaitMs(action.move, action.ensemble));
    },
    conditions: ({ expectation: { seeds = [] } }) =>
      seeds.flatMap((seed): readonly Condition[] => {
        const leftMs = (expireAtMs.get(seed) ?? 0) - performance.now();
        const seen = `${Math.ceil(leftMs / 1000)} s left`;
        const about = { code: 'name-caches', label: 'old address out of Java’s caches', about: [seed] };
        return leftMs > 0 ? [{ ...about, state: 'wait', seen, failureCode: null }] : [];
      }),
  };
}
