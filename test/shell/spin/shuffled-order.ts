// Orders of steps by an operator who does not know the rules.

import { idOf, sameEnsemble, type Address, type Ensemble } from '../../../src/model/ensemble.js';
import type { StageState } from '../../../src/planner/stage-state.js';
import type { Chance } from './chance.js';

export interface Transition {
  readonly kind: 'stop' | 'fence' | 'install' | 'update' | 'start';
  readonly host: Address;
}

/**
 * All steps of a stage, in a possibly unsafe order. A stop comes before its fence, and usually before the installation
 * of the new member with its id.
 */
export function shuffledOrder(chance: Chance, stageState: StageState): readonly Transition[] {
  const tasks = chance.some(
    chance.in(5) ? tasksOf(stageState) : chained(stageState, tasksOf(stageState)),
    99,
  );
  switch (chance.one(['shuffled', 'mixed', 'new members first', 'followers first', 'in the end'])) {
    case 'shuffled':
      return tasks.flat();
    case 'mixed':
      return mixed(chance, tasks);
    case 'new members first':
      return sorted(tasks, ({ kind }) => (kind === 'install' ? 0 : 1));
    case 'followers first':
      return sorted(tasks, ({ host }) => (host === stageState.leader ? 1 : 0));
    case 'in the end':
      return sorted(tasks, ({ kind }) => (kind === 'install' ? 2 : kind === 'stop' ? 1 : 0));
    default:
      throw new Error('no such order');
  }
}

/** Steps that must keep their order: a stop and its fence. */
function tasksOf({ from, to, fresh, servers }: StageState): readonly (readonly Transition[])[] {
  return servers.flatMap(({ address: host, running }): readonly (readonly Transition[])[] => {
    if (idOf(to, host) === undefined)
      return [
        running
          ? [
              { kind: 'stop', host },
              { kind: 'fence', host },
            ]
          : [{ kind: 'fence', host }],
      ];
    if (fresh.includes(host))
      return [
        running
          ? [
              { kind: 'stop', host },
              { kind: 'install', host },
            ]
          : [{ kind: 'install', host }],
      ];
    if (!sameEnsemble(from, to)) return [[{ kind: 'update', host }]];
    return running ? [] : [[{ kind: 'start', host }]];
  });
}

/** Moves the installation of a new member after the end of the outgoing member with its id. */
function chained(
  { from, to }: StageState,
  tasks: readonly (readonly Transition[])[],
): readonly (readonly Transition[])[] {
  const claim = ([transition]: readonly Transition[], list: Ensemble): number | undefined =>
    transition === undefined ? undefined : idOf(list, transition.host);
  const outgoingMemberOf = (task: readonly Transition[]): readonly Transition[] | undefined =>
    task[0]?.kind !== 'install'
      ? undefined
      : tasks.find((one) => claim(one, to) === undefined && claim(one, from) === claim(task, to));
  const outgoingMembers = tasks.map(outgoingMemberOf);
  return tasks
    .filter((task) => !outgoingMembers.includes(task))
    .map((task) => [...(outgoingMemberOf(task) ?? []), ...task]);
}

function sorted(
  tasks: readonly (readonly Transition[])[],
  rank: (transition: Transition) => number,
): readonly Transition[] {
  const rankOf = ([first]: readonly Transition[]): number => (first === undefined ? 0 : rank(first));
  return [...tasks].sort((a, b) => rankOf(a) - rankOf(b)).flat();
}

function mixed(chance: Chance, tasks: readonly (readonly Transition[])[]): readonly Transition[] {
  const rest = tasks.map((task) => [...task]);
  const order: Transition[] = [];
  for (;;) {
    const task = chance.some(
      rest.filter((one) => one.length > 0),
      1,
    )[0];
    const transition = task?.shift();
    if (transition === undefined) return order;
    order.push(transition);
  }
}
