// Finds servers in a change that do not fit: unknown, named twice, or in another role.

import { nearMiss } from '../address.js';
import { itemPlace, type Replacement } from '../address-sets/address-list.js';
import { type Address, idOf, type Member } from '../ensemble.js';
import type { Fault } from '../fault.js';
import type { Edits } from './edits.js';

/** The role that the server must have before the change. `server`: member or observer. */
type Expected = 'member' | 'observer' | 'server' | 'new' | 'no-member';

interface NamedAddress {
  readonly address: Address;
  readonly place: string;
  readonly expected: Expected;
}

/** The faults of single changes, for the present voting members and observers. */
export function editFaults(
  current: readonly Member[],
  observers: readonly Member[],
  edits: Edits,
): readonly Fault[] {
  return roleFaults(current, observers, namedIn(edits, observers));
}

/** The faults of `--move`. */
export function moveFaults(
  current: readonly Member[],
  observers: readonly Member[],
  moves: readonly Replacement[],
): readonly Fault[] {
  const named = moves.flatMap((item, index): NamedAddress[] => [
    { address: item.old, place: `${itemPlace('move', index)}, before the =`, expected: 'member' },
    { address: item.new, place: `${itemPlace('move', index)}, after the =`, expected: 'new' },
  ]);
  return roleFaults(current, observers, named);
}

function roleFaults(
  current: readonly Member[],
  observers: readonly Member[],
  named: readonly NamedAddress[],
): readonly Fault[] {
  return named.flatMap(({ address, place, expected }, index): Fault[] => {
    const earlier = named.slice(0, index).find((other) => other.address === address);
    if (earlier) return [namedTwice(address, place, earlier.place)];
    const isMember = idOf(current, address) !== undefined;
    const isObserver = idOf(observers, address) !== undefined;
    switch (expected) {
      case 'server':
        return isMember || isObserver ? [] : [unknownMember([...current, ...observers], address, place)];
      case 'member':
        if (isObserver) return [observerAlready(observers, address, place, 'Name a voting member.')];
        return isMember ? [] : [unknownMember(current, address, place)];
      case 'observer':
        return isObserver ? [] : [unknownObserver(observers, address, place)];
      case 'no-member':
        return isMember ? [memberAlready(current, address, place)] : [];
      case 'new':
        if (isObserver)
          return [
            observerAlready(
              observers,
              address,
              place,
              `To make it a voting member, use --promote ${address}.`,
            ),
          ];
        return isMember ? [memberAlready(current, address, place)] : [];
    }
  });
}

function namedIn(edits: Edits, observers: readonly Member[]): readonly NamedAddress[] {
  return [
    ...edits.replace.flatMap((item, index): NamedAddress[] => [
      { address: item.old, place: `${itemPlace('replace', index)}, before the =`, expected: 'server' },
      {
        address: item.new,
        place: `${itemPlace('replace', index)}, after the =`,
        // An observer can take the place of a voting member.
        expected: idOf(observers, item.old) === undefined ? 'no-member' : 'new',
      },
    ]),
    ...inList('add', 'new', edits.add),
    ...inList('remove', 'server', edits.remove),
    ...inList('rebuild', 'server', edits.rebuild),
    ...inList('add-observer', 'new', edits.observers?.add),
    ...inList('promote', 'observer', edits.observers?.promote),
    ...inList('demote', 'member', edits.observers?.demote),
  ];
}

function inList(
  list: string,
  expected: Expected,
  addresses: readonly Address[] = [],
): readonly NamedAddress[] {
  return addresses.map((address, index) => ({ address, place: itemPlace(list, index), expected }));
}

function namedTwice(address: Address, place: string, earlier: string): Fault {
  return {
    rule: 'duplicate-address',
    place,
    message: `${address} is in two changes. The first is '${earlier}'.`,
    remedy: 'Name each host in one change only. To empty the disk of a member, use rebuild.',
  };
}

/** The fault of an address that is not a member, with the member that was probably meant. */
export function unknownMember(current: readonly Member[], address: Address, place: string): Fault {
  const members = current.map((member) => member.address);
  const near = members.find((member) => address.startsWith(`${member}.`)) ?? nearMiss(address, members);
  return {
    rule: 'unknown-member',
    place,
    message: `${address} is not a member of the ensemble${near === undefined ? '' : `; did you mean ${near}?`}`,
    remedy: near === undefined ? `Name one of the members: ${members.join(', ')}.` : `Write ${near}.`,
  };
}

function unknownObserver(observers: readonly Member[], address: Address, place: string): Fault {
  const known = observers.map((observer) => observer.address).join(', ');
  return {
    rule: 'unknown-observer',
    place,
    message: `${address} is not an observer of the ensemble.`,
    remedy:
      known === ''
        ? 'The ensemble has no observers. To add a voting member, use --add.'
        : `Name one of: ${known}.`,
  };
}

function memberAlready(current: readonly Member[], address: Address, place: string): Fault {
  return {
    rule: 'already-member',
    place,
    message: `${address} is a member already, under the id ${idOf(current, address)}.`,
    remedy: 'Name a host that is not a member, or use rebuild to start this one from an empty disk.',
  };
}

function observerAlready(
  observers: readonly Member[],
  address: Address,
  place: string,
  remedy: string,
): Fault {
  return {
    rule: 'is-observer',
    place,
    message: `${address} is an observer (server.${idOf(observers, address)}).`,
    remedy,
  };
}
