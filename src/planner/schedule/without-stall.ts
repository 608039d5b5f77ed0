// The order of steps where each rolling order would stall an election (R16 in docs/internals/joining-rules.md).

import type { Moment } from '../predict/predict.js';
import { fullStopSteps, type Order } from './full-stop.js';
import type { AllowedStep } from './rules.js';
import { stepKey, type StepSearch } from './search.js';

/**
 * The rolling steps, or those before their first stall and then a stop of the servers that have the old list. That ends the
 * winner that would wait, and takes a quarter of the time. Only the operator can stop the pods of a StatefulSet that changes its size.
 */
export function withoutStall(
  { topology, excluded }: StepSearch,
  start: Moment,
  rolling: readonly AllowedStep[],
): Order {
  const asItIs = { steps: rolling, fullStopFrom: rolling.length };
  const stall = rolling.findIndex(({ effect }) => effect.stalls);
  if (stall < 0 || topology.byTemplate) return asItIs;
  const before = (steps: readonly AllowedStep[], index: number): Moment =>
    steps[index - 1]?.effect.after ?? start;
  const rest = fullStopSteps(topology, before(rolling, stall));
  if (rest === null) return asItIs;
  const steps = [...rolling.slice(0, stall), ...rest];
  const isUsable = steps.every(
    (step, index) => !step.effect.stalls && !excluded.has(stepKey(before(steps, index), step)),
  );
  return isUsable ? { steps, fullStopFrom: stall } : asItIs;
}
