// Finds addresses for new members that keep the ids of all others, if ids follow the sorted addresses.

import {
  addressesWithin,
  liesIn,
  type AddressBlock,
  type AddressInterval,
} from '../../model/address-sets/address-block.js';
import { missingFrom } from '../../model/change.js';
import { idOf, type Address, type Ensemble } from '../../model/ensemble.js';

/** A range of free ids between two members that stay. Its new members must sort between those two. */
export interface Opening {
  readonly ids: readonly number[];
  readonly interval: AddressInterval;
  /** New members that sort there. */
  readonly fitting: readonly Address[];
}

/**
 * The ranges with too few new members. Empty when the target keeps the order, and when no new member could
 * help because members with lower ids are removed.
 */
export function unfilledOpenings(current: Ensemble, target: Ensemble): readonly Opening[] {
  const openings = openingsOf(current, target);
  const needed = openings.reduce((sum, opening) => sum + opening.ids.length, 0);
  if (needed !== missingFrom(current, target).length) return [];
  return openings.filter((opening) => opening.fitting.length < opening.ids.length);
}

/** New members of the target that sort where too few ids are free. */
export function misplacedNewMembers(current: Ensemble, target: Ensemble): readonly Address[] {
  const overfull = openingsOf(current, target).filter(({ ids, fitting }) => fitting.length > ids.length);
  return overfull.flatMap((opening) => opening.fitting);
}

/** One range between each two neighbours that stay, and one at each end. */
function openingsOf(current: Ensemble, target: Ensemble): readonly Opening[] {
  const staying = current.filter((member) => idOf(target, member.address) !== undefined);
  const newMembers = missingFrom(current, target);
  return [...staying, null].map((member, index) => {
    const before = staying[index - 1];
    const [first, end] = [(before?.id ?? 0) + 1, member?.id ?? target.length + 1];
    const interval = { after: before?.address ?? null, before: member?.address ?? null };
    const ids = Array.from({ length: Math.max(0, end - first) }, (_, offset) => first + offset);
    return { ids, interval, fitting: newMembers.filter((address) => liesIn(interval, address)) };
  });
}

/** The first suitable addresses of each block of candidates. Empty when there are none. */
export function candidatesFor(
  opening: Opening,
  blocks: readonly AddressBlock[],
  taken: readonly Address[],
  limit: number,
): readonly { readonly block: AddressBlock; readonly addresses: readonly Address[] }[] {
  return blocks.map((block) => {
    const addresses: Address[] = [];
    for (const address of addressesWithin(block, opening.interval)) {
      if (addresses.length === limit) break;
      if (!taken.includes(address)) addresses.push(address);
    }
    return { block, addresses };
  });
}

/** `sorts after 172.31.29.82`; `sort` for several addresses. */
export function describeInterval({ after, before }: AddressInterval, count: number): string {
  const verb = count === 1 ? 'sorts' : 'sort';
  if (after === null) return before === null ? `${verb} anywhere` : `${verb} before ${before}`;
  return before === null ? `${verb} after ${after}` : `${verb} between ${after} and ${before}`;
}
