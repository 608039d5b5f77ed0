// Members that come from one template, as the pods of a StatefulSet do. Their names end with ascending numbers, and only the last
// ones come or go.

import { type Ensemble, type Member, fitsOneQuorum } from '../ensemble.js';
import { type Checked, refuse } from '../fault.js';

/** Another number of members. */
export interface ReplicasRequest {
  readonly kind: 'replicas';
  readonly count: number;
}

/** With a larger step, the old and the new server list can each have a quorum of its own. */
const largestStep = 2;

/** The ensemble with `count` members. A new member continues the number and the id of the last one. */
export function withReplicas(current: Ensemble, { count }: ReplicasRequest): Checked<Ensemble> {
  const step = count - current.length;
  if (Math.abs(step) > largestStep)
    return fault(
      `One run adds or removes at most ${largestStep} members, and the ensemble has ${current.length}.`,
      `Begin with --replicas ${current.length + Math.sign(step) * largestStep}.`,
    );
  const [first] = current;
  const [, name, number] = /^(.+-)(\d{1,9})$/.exec(first?.address ?? '') ?? [];
  const memberAt = (index: number): Member => ({
    id: (first?.id ?? 0) + index,
    address: `${name}${Number(number) + index}`,
  });
  if (!beginsWith(Array.from(current.keys(), memberAt), current))
    return fault(
      'The names and the ids of the members do not count up together, so those of further members are not known.',
      'The members must be like zk-0, zk-1 and zk-2 with the ids 1, 2 and 3.',
    );
  return { ok: true, value: Array.from({ length: count }, (_, index) => memberAt(index)) };
}

function fault(message: string, remedy: string): Checked<never> {
  return refuse({ rule: 'replicas', place: '--replicas', message, remedy });
}

/** Whether the two lists differ only in members at the end of one of them. */
export function isResize(from: Ensemble, to: Ensemble): boolean {
  return from.length !== to.length && (beginsWith(from, to) || beginsWith(to, from));
}

function beginsWith(list: Ensemble, start: Ensemble): boolean {
  return start.every(({ id, address }, index) => list[index]?.id === id && list[index].address === address);
}

/** The two server lists of a run. A rollback has the same ones. */
export interface Resize {
  readonly small: Ensemble;
  readonly large: Ensemble;
}

/**
 * The two lists of a change of size that was left half done. `lists`: those of the members. `present`: the members that the
 * template has now. Null: no run leaves this state.
 */
export function halfDoneResize(lists: readonly Ensemble[], present: Ensemble): Resize | null {
  const [large, held, ...others] = lists.toSorted((a, b) => b.length - a.length);
  if (large === undefined || others.length > 0 || (held === undefined && large.length <= present.length))
    return null;
  // If no member has the smaller list, it is taken to have an odd size.
  const odd = present.length % 2 === 1 ? present.length : present.length - 1;
  const small = held ?? present.slice(0, Math.max(odd, large.length - largestStep));
  const isBetween = beginsWith(present, small) && beginsWith(large, present);
  return isBetween &&
    large.length - small.length <= largestStep &&
    fitsOneQuorum(present.length, small.length, large.length)
    ? { small, large }
    : null;
}
