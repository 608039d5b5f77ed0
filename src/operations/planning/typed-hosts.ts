// The hosts of a request, as people type or paste them.

import * as z from 'zod';
import { itemPlace } from '../../model/address-sets/address-list.js';
import { listItems } from '../../model/address-sets/list-items.js';
import { fullName } from '../../model/address-sets/short-names.js';
import { parseHost } from '../../model/address-sets/typed-host.js';
import type { AddressKind } from '../../model/address.js';
import type { Address } from '../../model/ensemble.js';
import { allOf } from '../../model/fault.js';
import { lineSchema } from '../operate.js';
import { badInput, valueOf } from '../problem.js';

/** A field with hosts in any form of `listItems`. The result is `A,B,C`. */
export const hostsText = z
  .string()
  .transform((text) => listItems(text).join())
  .pipe(lineSchema);

/** A list of such texts. The result has one item for each host. */
export const hostsList = z
  .array(hostsText)
  .transform((texts) => texts.flatMap(listItems))
  .readonly();

/** Parses addresses. `option`: for messages. `known`: the servers that a short name can stand for. */
export function addresses(
  texts: readonly string[],
  kind: AddressKind,
  option: string,
  known: readonly Address[] = [],
): readonly Address[] {
  const parsed = texts.flatMap(listItems).map((item, index) => {
    const place = itemPlace(option, index);
    const host = parseHost(item, kind, place);
    return host.ok ? fullName(host.value.address, known, place) : host;
  });
  return valueOf(allOf(parsed));
}

/** Like `addresses`, for an option that takes one host. */
export function oneAddress(
  text: string,
  kind: AddressKind,
  option: string,
  known: readonly Address[] = [],
): Address {
  const [address, ...others] = addresses([text], kind, option, known);
  if (address !== undefined && others.length === 0) return address;
  throw badInput(`${option} takes one host, but names ${others.length + 1}.`, '  Name only one.');
}
