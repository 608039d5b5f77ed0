// Whether a run can complete its script from a state, if nothing else fails.

import { growSet, has, membersOf, type ServerSet } from '../../model/bit-set.js';
import type { Address } from '../../model/ensemble.js';
import { at } from '../../model/invariant.js';
import type { CompiledSchedule, ServerSets } from './compiled-schedule.js';
import { hearingAt, mustJoin } from './election/hearing.js';
import { electionOptions } from './election/possible-elections.js';
import type { ObservedState } from './script.js';
import type { EnsembleState } from './state.js';
import type { ServerState } from '../../model/stage.js';

/**
 * A function that answers for states before a gate. All other states continue to the next gate by themselves.
 *
 * A run can continue if the gate can still pass, or if `replan` knows another order of steps. It can also
 * continue if a server runs that should not: then it stops and informs the operator.
 */
export function finishCheck(
  compiled: CompiledSchedule,
  replan: (observed: ObservedState) => boolean,
): (state: EnsembleState) => boolean {
  // Most states have no blank server, and look-ups by small integers are fast.
  const byBlank = new Map<ServerSet, Map<number, boolean>>();
  return (state) => {
    const point = at(compiled.points, state.point);
    if (point.phase !== 'gate') return true;
    if (state.group === point.serving && state.up === point.due) return true;
    if ((state.up & ~point.due) !== 0) return true;
    const answers = byBlank.get(state.blank) ?? new Map<number, boolean>();
    byBlank.set(state.blank, answers);
    const key = (state.point << 18) | (state.group << 4) | (state.leader + 1);
    const known = answers.get(key);
    if (known !== undefined) return known;
    const answer = canContinue(compiled, { ...state, up: point.due }, replan);
    answers.set(key, answer);
    return answer;
  };
}

/** Tries each possible leader, with all servers that join it in any case. */
function canContinue(
  { topology, points, script }: CompiledSchedule,
  state: EnsembleState,
  replan: (observed: ObservedState) => boolean,
): boolean {
  const { up, blank } = state;
  const point = at(points, state.point);
  const hearing = hearingAt(topology, point.to);
  const hasList = new Set(
    script.servers.filter((server) => server.holds !== 'nothing').map((server) => server.address),
  );
  const canReplan = (leader: number, group: ServerSet): boolean =>
    replan(
      observableState(topology.addresses, point, { up, leader, group }, (address, server) =>
        has(point.to, server) ? 'to' : hasList.has(address) ? 'from' : 'nothing',
      ),
    );
  const services =
    state.leader >= 0
      ? [state]
      : electionOptions(hearing, up).filter(
          ({ leader, voters }) => !has(blank, leader) || (voters & ~blank) === 0,
        );
  if (services.length === 0) return point.serving === 0 || canReplan(-1, 0);
  const rests = services.map(({ leader, group }) => ({
    leader,
    group: growSet(group, up, (server, joined) => mustJoin(hearing, server, leader, joined)),
  }));
  // A search for another order takes long.
  return (
    rests.some(({ group }) => group === point.serving) ||
    rests.some(({ leader, group }) => canReplan(leader, group))
  );
}

/** The state of a model as a run observes it. */
export function observableState(
  addresses: readonly Address[],
  { fenced, installed }: ServerSets,
  { up, leader, group }: { readonly up: ServerSet; readonly leader: number; readonly group: ServerSet },
  holds: (address: Address, server: number) => ServerState['holds'],
): ObservedState {
  return {
    servers: addresses.map((address, server) => ({
      address,
      holds: holds(address, server),
      running: has(up, server),
      fenced: has(fenced, server),
      installed: has(installed, server),
    })),
    leader: leader < 0 ? null : at(addresses, leader),
    serving: membersOf(group).map((server) => at(addresses, server)),
  };
}
