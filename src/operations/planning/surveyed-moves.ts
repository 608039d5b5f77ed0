// Reads what a plan must know about the members that a request moves.

import { notReady } from '../../engine/contract/host-problem.js';
import { moveFaults } from '../../model/change/edit-faults.js';
import { addressesIn } from '../../model/ensemble.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { within } from '../cluster/cluster.js';
import type { PlanningFacts } from '../cluster/observe-cluster.js';
import { ProblemError } from '../problem.js';
import { type ChangeRequest, requestedChange } from './change-request.js';
import { addresses } from './typed-hosts.js';

/** Empty if the request moves no member, or if the planner will refuse it anyway. Throws if a machine is not ready. */
export async function surveyedMoves(
  cluster: LiveCluster,
  request: ChangeRequest,
  { current, observers = [], reconfigure, quorumKerberos }: PlanningFacts,
  stop: AbortSignal,
): Promise<Pick<PlanningFacts, 'moves'>> {
  const change = requestedChange(request);
  const { moves } = cluster;
  if (change.kind !== 'move' || moves === null || reconfigure === true || quorumKerberos === true) return {};
  const gone = addresses(request.gone, 'ip-or-host-name', '--gone');
  const isRefused =
    moveFaults(current, observers, change.moves).length > 0 ||
    change.moves.some(({ old }) => gone.includes(old));
  if (isRefused) return { moves: [] };
  const servers = addressesIn(
    current,
    observers.filter(({ served }) => served),
  ).filter((host) => !gone.includes(host));
  const found = await within(90_000, stop, (signal) => moves.survey(change.moves, servers, signal));
  if (found.kind === 'ok') return { moves: found.value };
  throw new ProblemError({
    kind: 'not-ready',
    failure: notReady(found.faults, 'machines between which a member can move'),
  });
}
