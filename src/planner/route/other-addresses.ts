// The changes that an operator can ask for instead of one that moves ids, if the new machines can get other addresses.

import { type Goal, missingFrom } from '../../model/change.js';
import { type Ensemble, idOf } from '../../model/ensemble.js';
import { at } from '../../model/invariant.js';
import type { OtherAddress } from '../plan.js';
import type { PlanRequest } from '../request.js';
import { misplacedNewMembers, unfilledOpenings } from './keep-order.js';

/** A change to plan for its times only. */
interface Substitute extends Omit<OtherAddress, 'expected'> {
  readonly request: PlanRequest;
  readonly goal: Goal;
}

export function substitutesFor(request: PlanRequest, goal: Goal): readonly Substitute[] {
  const { current, idPolicy } = request;
  const { target } = goal;
  if (idPolicy !== 'sorted' || unfilledOpenings(current, target).length === 0) return [];
  const inOrder: Substitute = {
    kind: 'in-order',
    hosts: misplacedNewMembers(current, target),
    // No address that sorts right is known, so the requested ones get its ids.
    request: { ...request, idPolicy: 'explicit' },
    goal: { ...goal, target: withOpenIds(current, target) },
  };
  if (current.length !== target.length) return [inOrder];
  const outgoing = missingFrom(target, current);
  // The operator switches the old machine off, so no shortcut helps with that.
  const same = { ...request, shortcuts: [] };
  const rebuilds = [...goal.rebuilds, ...outgoing];
  return [
    inOrder,
    { kind: 'same', hosts: outgoing, request: same, goal: { ...goal, target: current, rebuilds } },
  ];
}

/** The members that stay keep their ids, and the new ones get the others. */
function withOpenIds(current: Ensemble, target: Ensemble): Ensemble {
  const staying = current.filter(({ address }) => idOf(target, address) !== undefined);
  const open = target.map(({ id }) => id).filter((id) => !staying.some((member) => member.id === id));
  const added = missingFrom(current, target).map((address, index) => ({ id: at(open, index), address }));
  return [...staying, ...added].toSorted((one, other) => one.id - other.id);
}
