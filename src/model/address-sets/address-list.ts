// Parses lists of addresses: `A,B,C`, `1:A,2:B` and `OLD=NEW`, also in the forms that people paste.

import type { AddressKind } from '../address.js';
import { ensembleOf, isServerId, type Address, type Ensemble, type Member } from '../ensemble.js';
import { allOf, refuse, type Checked, type Fault } from '../fault.js';
import { listItems } from './list-items.js';
import { hostParts, type Ids, parseHost, type TypedHost } from './typed-host.js';

export interface Replacement {
  readonly old: Address;
  readonly new: Address;
}

/** Parses `A,B,C` and keeps the order. The list must not be empty, and no address can occur twice. */
export function parseAddressList(text: string, kind: AddressKind, list: string): Checked<readonly Address[]> {
  return parseItems(
    text,
    list,
    (item, place) => addressOnly(parseVoter(item, kind, place, 'unusual')),
    duplicateAddresses,
  );
}

/** Parses `1:A,2:B` in any order. No id or address can occur twice. */
export function parseEnsemble(text: string, kind: AddressKind, list: string): Checked<Ensemble> {
  const parsed = parseItems(text, list, (item, place) => parseMember(item, kind, place), memberFaults);
  return parsed.ok ? { ok: true, value: ensembleOf(parsed.value) } : parsed;
}

/** Whether an item of the list has a server id. */
export function namesIds(text: string, ids: Ids): boolean {
  return listItems(text).some((item) => hostParts(item, ids).id !== null);
}

function parseItems<T>(
  text: string,
  list: string,
  parse: (item: string, place: string) => Checked<T>,
  faultsOf: (items: readonly T[], list: string) => readonly Fault[],
): Checked<readonly T[]> {
  const items = listItems(text);
  if (items.join() === '') return refuse(emptyList(list));
  const parsed = allOf(items.map((item, index) => parse(item, itemPlace(list, index))));
  if (!parsed.ok) return parsed;
  const faults = faultsOf(parsed.value, list);
  return faults.length > 0 ? { ok: false, faults } : parsed;
}

/** Parses `OLD=NEW`. */
export function parseReplacement(text: string, kind: AddressKind, place: string): Checked<Replacement> {
  const [before, after, ...rest] = text.split('=');
  if (before === undefined || after === undefined || rest.length > 0) {
    return refuse({
      rule: 'malformed-replacement',
      place,
      message: `'${text}' does not say which address replaces which.`,
      remedy: 'Write OLD=NEW, such as 10.0.0.1=10.0.0.9.',
    });
  }
  const both = allOf([
    addressOnly(parseHost(before.trim(), kind, `${place}, before the =`)),
    addressOnly(parseHost(after.trim(), kind, `${place}, after the =`)),
  ]);
  if (!both.ok) return both;
  return { ok: true, value: { old: both.value[0] ?? '', new: both.value[1] ?? '' } };
}

/** The faults of a list of members: an impossible id, or a duplicate id or address. */
export function memberFaults(members: readonly Member[], list: string): readonly Fault[] {
  const range = members.flatMap((member, index): Fault[] =>
    isServerId(member.id)
      ? []
      : [
          {
            rule: 'id-out-of-range',
            place: itemPlace(list, index),
            message: `The server id ${member.id} of ${member.address} is too large.`,
            remedy: 'Give each server a whole number from 0 to 254.',
          },
        ],
  );
  const twice = members.flatMap((member, index): Fault[] => {
    const first = members.findIndex((other) => other.id === member.id);
    if (first === index) return [];
    return [
      {
        rule: 'duplicate-id',
        place: itemPlace(list, index),
        message: `The server id ${member.id} is given to ${member.address} and, in item ${first + 1}, to ${members[first]?.address ?? ''}.`,
        remedy: 'Give each server an id of its own.',
      },
    ];
  });
  return [
    ...range,
    ...twice,
    ...duplicateAddresses(
      members.map((member) => member.address),
      list,
    ),
  ];
}

/** One fault for each item that repeats an earlier one. */
export function duplicateAddresses(addresses: readonly Address[], list: string): readonly Fault[] {
  return addresses.flatMap((address, index): Fault[] => {
    const first = addresses.indexOf(address);
    if (first === index) return [];
    return [
      {
        rule: 'duplicate-address',
        place: itemPlace(list, index),
        message: `${address} is listed twice: it is item ${first + 1} already.`,
        remedy: 'Name each host once. Servers on one host need an address each: another port is not enough.',
      },
    ];
  });
}

export function emptyList(list: string): Fault {
  return {
    rule: 'empty-list',
    place: list,
    message: 'The list is empty. An ensemble needs at least one server.',
    remedy: 'Name at least one address.',
  };
}

/** `target, item 3`: the place of a fault. `index` counts from 0. */
export function itemPlace(list: string, index: number): string {
  return `${list}, item ${index + 1}`;
}

function addressOnly(host: Checked<TypedHost>): Checked<Address> {
  return host.ok ? { ok: true, value: host.value.address } : host;
}

function parseVoter(text: string, kind: AddressKind, place: string, ids: Ids): Checked<TypedHost> {
  const host = parseHost(text, kind, place, ids);
  if (!host.ok || host.value.role === 'participant') return host;
  return refuse({
    rule: 'is-observer',
    place,
    message: `server.${host.value.id} is an observer, and this list is for voting members.`,
    remedy: 'Leave out its line. A plan includes observers when it reads the members from a cluster file.',
  });
}

function parseMember(text: string, kind: AddressKind, place: string): Checked<Member> {
  const host = parseVoter(text, kind, place, 'expected');
  if (!host.ok) return host;
  const { id, address } = host.value;
  if (id !== null) return { ok: true, value: { id, address } };
  return refuse({
    rule: 'malformed-member',
    place,
    message: `'${text}' does not say which server id belongs to which address.`,
    remedy:
      'Write ID:ADDRESS for each member, such as 1:10.0.0.1. --current and --target also take a list without any id.',
  });
}
