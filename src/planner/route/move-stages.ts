// The stages that move members to new machines: one for each member, the leader last.

import type { Address } from '../../model/ensemble.js';
import type { PlanRequest } from '../request.js';
import { plainRestarts } from '../work/stage-work.js';
import { withAddedRestarts } from './add-restarts.js';
import { buildStages, type BuiltStages, type StageOptions } from './build-stages.js';
import { rollingTransition, type Transition } from './transition.js';

/** A member that is down moves first. Servers that keep the old address restart before the next member stops. */
export function moveStages(request: PlanRequest, setting: StageOptions): BuiltStages {
  const { current, moves = [] } = request;
  const rank = (member: Address): number =>
    setting.down.includes(member) ? 0 : member === setting.leader ? 2 : 1;
  const route = moves
    .toSorted((a, b) => rank(a.member) - rank(b.member))
    .flatMap((move): readonly Transition[] => [
      { kind: 'move', from: current, to: current, fresh: [move.member], work: { kind: 'move', move } },
      ...(move.stale.length === 0 ? [] : [rollingTransition(current, plainRestarts(move.stale))]),
    ]);
  // The run itself waits for the names of members that move.
  return buildStages(withAddedRestarts({ ...request, empty: [] }, route), setting);
}
