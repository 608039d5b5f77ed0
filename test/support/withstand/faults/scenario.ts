// What a seed means on real hosts: a change, its faults, and what the operator does when the run stops.

import { randomFrom, wholeBetween } from '../../../../src/lab/simulation/random.js';
import { inTurn, oneOf } from '../campaign.js';
import { members, servers, spare } from '../rig/hosts.js';
import { causes, type FaultKind } from './kinds.js';

/** One fault. It begins after the one before it has ended. */
export interface Fault {
  readonly kind: FaultKind;
  readonly host: string;
  readonly variant: number;
  /** It begins at this journal record, counted from the start or from the end of the fault before. */
  readonly record: number;
  /** 0: while the run is held at that record. Otherwise this much later, in the middle of an action or a gate. */
  readonly delayMs: number;
  readonly lastsMs: number;
}

/** One try. */
export interface Scenario {
  readonly change: 'replace' | 'rebuild' | 'restart';
  /** The member that is replaced or rebuilt. The last one usually leads. */
  readonly member: string;
  readonly faults: readonly Fault[];
  /** The first command after a stop. */
  readonly way: 'resume' | 'rollback';
}

const kinds = Object.keys(causes).filter((name): name is FaultKind => name in causes);

/** Each seed has three faults. The changes and the first faults take turns, so that every round has each kind. */
export function scenarioOf(seed: number): Scenario {
  const random = randomFrom(seed, 'hosts');
  const change = inTurn(['replace', 'replace', 'rebuild', 'replace', 'restart'] as const, seed);
  const fault = (kind: FaultKind, lastRecord: number): Fault => ({
    kind,
    host: oneOf(random, change === 'replace' ? servers : members),
    variant: wholeBetween(random, 0, 59),
    record: wholeBetween(random, 1, lastRecord),
    delayMs: oneOf(random, [0, wholeBetween(random, 1, 1000)]),
    // A silent follower is dropped after 5 s, and a run stops for a member that is down for 3 s.
    lastsMs: wholeBetween(random, 1000, 10_000),
  });
  return {
    change,
    member: oneOf(random, members),
    faults: [fault(inTurn(kinds, seed), 16), fault(oneOf(random, kinds), 4), fault(oneOf(random, kinds), 4)],
    way: oneOf(random, ['resume', 'resume', 'rollback'] as const),
  };
}

/** The options of `apply` for the change, and the members after it, by id. */
export function changeOf({ change, member }: Pick<Scenario, 'change' | 'member'>): {
  readonly options: readonly string[];
  readonly target: readonly string[];
} {
  const words = { replace: [`${member}=${spare}`], rebuild: [member], restart: [] }[change];
  return {
    options: [`--${change}`, ...words, '--yes'],
    target: members.map((one) => (change === 'replace' && one === member ? spare : one)),
  };
}
