// Detours: after a fault, additional steps bring a member back before another one stops.
//
// - A member restarts by itself and can't join, because its list lacks a server of the quorum. It then gets the list of the others
//   before another server stops, also in a rollback. That is impossible on DC/OS, on Kubernetes, with Kerberos between the servers,
//   and while observers change. There the server that its list lacks stops first, and the members elect a leader.
// - An outgoing member fails, and without it the stage would have an unplanned outage. If it has its data and the others serve, the
//   run starts it again.

import { membersOf, type ServerSet } from '../../model/bit-set.js';
import type { Moment, ServerStep } from '../predict/predict.js';
import { allowedDetour, type AllowedStep } from './rules.js';
import { cheapestSteps, stepKey, type StepSearch } from './search.js';

export interface DetourSearch extends StepSearch {
  /** Whether a member with the new list can get the old one back. */
  readonly canGetOldList: boolean;
  /** Outgoing members that are down, and that the run can start. */
  readonly startable: ServerSet;
}

type Steps = readonly AllowedStep[];

/**
 * The steps that complete the stage; null: there are none. Outgoing members start again only if that saves an
 * outage.
 */
export function safestSteps(search: DetourSearch, start: Moment): Steps | null {
  const direct = withoutStarts(search, start);
  // Under a leader, a member gets all writes before it votes. Its disk can have lost some.
  if (outagesIn(direct) === 0 || start.leader < 0) return direct;
  const down = search.startable & ~start.running & ~start.fenced;
  const detour = after(search, start, 'start', down, (moment) => safestSteps(search, moment));
  return outagesIn(detour) < outagesIn(direct) ? detour : direct;
}

/**
 * A lenient order stops a voter while a member can't join. It wins if that saves a stalled election. Where no strict order
 * exists, a detour avoids it, and wins unless it has more outages or stalls. Otherwise it would undo the first step of a lenient
 * order that has won, again and again.
 */
function withoutStarts(search: DetourSearch, start: Moment): Steps | null {
  const strict = cheapestSteps(search, start, 'strict');
  if (strict !== null && stallsIn(strict) === 0) return strict;
  const lenient = cheapestSteps(search, start, 'lenient');
  if (strict !== null) return stallsIn(lenient) < stallsIn(strict) ? lenient : strict;
  const detour = withOldLists(search, start);
  const isWorse = outagesIn(detour) > outagesIn(lenient) || stallsIn(detour) > stallsIn(lenient);
  return isWorse ? lenient : detour;
}

/**
 * A member with the new list can't join while the leader, or its quorum, needs a server that this list lacks.
 */
function withOldLists(search: DetourSearch, start: Moment): Steps | null {
  const { topology, canGetOldList } = search;
  if (!canGetOldList || start.leader < 0 || topology.restarts || topology.unchanged) return null;
  const waiting = topology.survivors & ~topology.fresh & start.running & start.to & ~start.serving;
  return after(
    search,
    start,
    'restart',
    waiting,
    (moment) => cheapestSteps(search, moment, 'strict') ?? withOldLists(search, moment),
  );
}

/** A step of this kind on the first of `servers` that it brings back, and then the `rest`. */
function after(
  { topology, excluded }: DetourSearch,
  start: Moment,
  kind: ServerStep['kind'],
  servers: ServerSet,
  rest: (moment: Moment) => Steps | null,
): Steps | null {
  const [step] = membersOf(servers)
    .filter((server) => !excluded.has(stepKey(start, { kind, server })))
    .flatMap((server) => allowedDetour(topology, start, { kind, server }) ?? []);
  if (step === undefined) return null;
  const others = rest(step.effect.after);
  return others === null ? null : [step, ...others];
}

function stallsIn(steps: Steps | null): number {
  return steps?.filter(({ effect }) => effect.stalls).length ?? Infinity;
}

function outagesIn(steps: Steps | null): number {
  return steps?.filter(({ effect }) => effect.failureTolerance < 0).length ?? Infinity;
}
