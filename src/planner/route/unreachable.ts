// Explains why a target is impossible, and lists the alternatives.

import { formatList } from '../../model/wording.js';
import type { AddressBlock } from '../../model/address-sets/address-block.js';
import { missingFrom } from '../../model/change.js';
import {
  addressOf,
  idOf,
  renumbered,
  type Address,
  type Ensemble,
  type IdPolicy,
} from '../../model/ensemble.js';
import {
  candidatesFor,
  describeInterval,
  misplacedNewMembers,
  unfilledOpenings,
  type Opening,
} from './keep-order.js';
import type { Alternative, Finding } from '../plan.js';

/** A target that no plan reaches with the given consents. */
interface UnreachableTarget {
  readonly policy: IdPolicy;
  readonly current: Ensemble;
  readonly target: Ensemble;
  readonly alternatives: readonly Alternative[];
  readonly candidates: readonly AddressBlock[];
}

/** One error for each member whose id would change, and one hint for each id that needs another address. */
export function unreachableFindings(unreachable: UnreachableTarget): readonly Finding[] {
  const { policy, current, target } = unreachable;
  const changed = renumbered(current, target);
  if (changed.length === 0) return [noRoute(unreachable)];
  const openings = policy === 'sorted' ? unfilledOpenings(current, target) : [];
  const remedy = remedyFor(unreachable, openings);
  return [
    ...changed.map((address): Finding => ({
      rule: 'id-would-change',
      severity: 'error',
      subject: address,
      message: `${address} would change its id from ${idOf(current, address)} to ${idOf(target, address)}, ${whyIdChanges(unreachable, address)}.`,
      remedy,
    })),
    ...openings.map((opening) => openingFinding(unreachable, opening)),
  ];
}

function whyIdChanges({ policy, current, target }: UnreachableTarget, address: Address): string {
  if (policy === 'explicit') return 'because the target gives it another one';
  const come = missingFrom(current, target).filter((other) => other < address);
  const leave = missingFrom(target, current).filter((other) => other < address);
  const sort = come.length === 1 ? 'sorts' : 'sort';
  if (leave.length === 0) return `because ${formatList(come)} ${sort} before it`;
  if (come.length === 0)
    return `because ${formatList(leave)} ${leave.length === 1 ? 'leaves' : 'leave'} before it`;
  return come.length > leave.length
    ? `because ${formatList(come)} ${sort} before it, where only ${formatList(leave)} ${leave.length === 1 ? 'leaves' : 'leave'}`
    : `because ${formatList(leave)} ${leave.length === 1 ? 'leaves' : 'leave'} before it, where only ${formatList(come)} ${come.length === 1 ? 'joins' : 'join'}`;
}

function remedyFor(unreachable: UnreachableTarget, openings: readonly Opening[]): string {
  const { policy, current, target, alternatives } = unreachable;
  const misplaced = misplacedNewMembers(current, target);
  const others = openings.map(({ ids, interval, fitting }) => {
    const lacking = ids.length - fitting.length;
    return `any ${lacking === 1 ? 'address' : `${lacking} addresses`} that ${describeInterval(interval, lacking)}`;
  });
  const ways = [
    ...(others.length > 0 ? [`Instead of ${formatList(misplaced)}, use ${formatList(others)}.`] : []),
    ...(policy === 'sorted' && openings.length === 0 ? removeLastInstead(current, target) : []),
  ];
  if (ways.length > 0) return ways.join(' ');
  return alternatives.length === 0 ? 'Choose another target.' : consentRemedy;
}

/** Each view lists `alternatives` next to the findings. */
const consentRemedy = 'Give a further consent, or choose another target.';

/** Removing a member shifts the ids above it. Removing the last one shifts none. */
function removeLastInstead(current: Ensemble, target: Ensemble): readonly string[] {
  const ids = current.map((member) => member.id).filter((id) => id > target.length);
  if (ids.length === 0) return [];
  const last = ids.map((id) => `${addressOf(current, id)} (id ${id})`);
  return [`Remove the last ${ids.length === 1 ? 'id' : 'ids'} instead: ${formatList(last)}.`];
}

function openingFinding({ current, target, candidates }: UnreachableTarget, opening: Opening): Finding {
  const misplaced = misplacedNewMembers(current, target);
  const { ids, interval } = opening;
  const label = ids.length === 1 ? `id ${ids[0]}` : `ids ${formatList(ids.map(String))}`;
  const taken = [...current, ...target].map((member) => member.address);
  const tried = candidatesFor(opening, candidates, taken, 3).map(({ block, addresses }) =>
    addresses.length === 0
      ? `none in ${block.text}`
      : block.first === block.last && block.text === addresses[0]
        ? block.text
        : `in ${block.text}: ${addresses.length === 3 ? 'for example ' : ''}${formatList(addresses)}`,
  );
  return {
    rule: 'address-keeps-order',
    severity: 'info',
    subject: label,
    message: `For ${label}, any address that ${describeInterval(interval, 1)} keeps the order; ${formatList(misplaced)} ${misplaced.length === 1 ? 'does' : 'do'} not.`,
    remedy:
      tried.length === 0
        ? 'To test addresses, add `--candidate` with an address or a block.'
        : `Candidates that keep the order: ${tried.join('; ')}.`,
  };
}

/**
 * No id changes, but there is no route. This happens only with single servers, because no other server has
 * their data.
 */
function noRoute({ current, target, alternatives }: UnreachableTarget): Finding {
  const single = Math.min(current.length, target.length) === 1;
  return {
    rule: 'no-route',
    severity: 'error',
    subject: formatList(missingFrom(current, target)),
    message: single
      ? 'A single server has the only copy of the data. Other members must join before it leaves, and none can.'
      : 'No sequence of safe stages leads from the current ensemble to the target.',
    remedy:
      alternatives.length > 0
        ? consentRemedy
        : `${current.length === 1 ? 'Add members first (--add), or name' : 'Name'} spare hosts (--spare) that can be members temporarily. With sorted ids, their addresses must sort last.`,
  };
}
