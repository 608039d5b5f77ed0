// The stage that reboots hosts. For the ensemble a reboot is a long restart, so it has the same order and proof.

import type { RebootRequest } from '../../model/change.js';
import type { Address } from '../../model/ensemble.js';
import type { PlanRequest } from '../request.js';
import { plainRestarts, type RollingWork } from '../work/stage-work.js';
import { withAddedRestarts } from './add-restarts.js';
import { buildStages, type BuiltStages, type StageOptions } from './build-stages.js';
import { rollingTransition } from './transition.js';

/** One stage in which the hosts of these servers reboot. */
export function rebootStages(
  request: PlanRequest,
  { whileStopped, limitMs }: RebootRequest,
  servers: readonly Address[],
  setting: StageOptions,
): BuiltStages {
  const work: RollingWork = { ...plainRestarts(servers), whileStopped, how: { kind: 'reboot', limitMs } };
  return buildStages(withAddedRestarts(request, [rollingTransition(request.current, work)]), setting);
}
