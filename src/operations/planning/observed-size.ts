// Gives a plan the size of the live ensemble, and the times that follow from it.

import { idOf } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { roundedSize } from '../../planner/data-size.js';
import type { MeasuredElections } from '../../planner/durations.js';
import type { Plan } from '../../planner/plan.js';
import { expectedOf } from '../../planner/route/build-stages.js';

/** The plan stays as it is if no member has reported its size. */
export function withObservedSize(
  plan: Plan,
  services: Iterable<Pick<ServiceObservation, 'address' | 'nodeCount' | 'dataBytes' | 'connections'>>,
  measured: MeasuredElections | undefined,
): Plan {
  const family = familyOf(plan.zookeeper);
  const reports = [...services].filter(({ address }) => idOf(plan.from, address) !== undefined);
  const nodes = reports.flatMap(({ nodeCount }) => nodeCount ?? []);
  if (family === undefined || nodes.length === 0 || plan.stages.length === 0) return plan;
  const bytes = reports.flatMap(({ dataBytes }) => dataBytes ?? []);
  const size = roundedSize({
    nodes: Math.max(...nodes),
    bytes: bytes.length === 0 ? null : Math.max(...bytes),
    sessions: reports.reduce((sum, { connections }) => sum + (connections ?? 0), 0),
  });
  return { ...plan, size, expected: expectedOf(plan.stages, { ...plan, size, family, measured }) };
}
