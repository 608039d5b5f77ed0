// Decides which deletion in a subtree is the mistake, or that the operator must decide. Pure.
//
// A deletion is chosen only if it outweighs each other one. A wrong choice stops the ensemble and gives up good writes,
// and a refusal costs one more command. So the doubtful cases are refused.

import { type Deletion, deletionsIn, type SubtreeStep } from '../../storage/tree/group-deletions.js';

export type DeletionChoice =
  /** `others`: the further deletions that have lost a znode, the oldest first. */
  | { readonly kind: 'chosen'; readonly deletion: Deletion; readonly others: readonly Deletion[] }
  /** `several`: none outweighs the others. `only-routine`: none looks like a mistake. `candidates`: the likeliest first. */
  | { readonly kind: 'several' | 'only-routine'; readonly candidates: readonly Deletion[] }
  | { readonly kind: 'none' };

/** Deletions within this time can be parts of one incident. */
export const nearMs = 3_600_000;
/** By these factors, a mistake is larger than the deletions that do not count beside it. */
const factorOverRoutine = 4;
const factorOverLasting = 10;

/** `steps`: the oldest first. `isWholeHistory`: they lack no transaction since the ensemble began. */
export function chooseDeletion(
  steps: readonly SubtreeStep[],
  top: string,
  isWholeHistory: boolean,
): DeletionChoice {
  const all = deletionsIn(steps, top);
  if (all.length === 0) return { kind: 'none' };
  const losses = all.filter(({ lost }) => lost > 0);
  const ranked = losses.toReversed().toSorted((one, other) => weight(other) - weight(one));
  const [likeliest] = ranked;
  if (likeliest === undefined) return { kind: 'only-routine', candidates: all.toReversed() };
  // The mistake can be older than the logs, and a released lock must not stand in for it.
  if (losses.every(isSlight) && (losses.length > 1 || !isWholeHistory))
    return { kind: 'only-routine', candidates: ranked };
  const deletion = [likeliest, ranked.find(({ missing }) => missing > 0)].find(
    (one) => one !== undefined && losses.every((other) => other === one || outweighs(one, other)),
  );
  if (deletion !== undefined)
    return { kind: 'chosen', deletion, others: losses.filter((other) => other !== deletion) };
  const candidates = ranked.filter((other) => other === likeliest || !outweighs(likeliest, other));
  return { kind: 'several', candidates };
}

const isSlight = ({ isRoutine, lost }: Deletion): boolean => isRoutine && lost < factorOverRoutine;
const weight = ({ lost, isRoutine }: Deletion): number => (isRoutine ? lost : lost * factorOverRoutine);

function outweighs(one: Deletion, other: Deletion): boolean {
  const isEarlier = other.first.zxid < one.first.zxid;
  const isLongBefore = one.first.at - other.last.at > nearMs;
  const isLongAfter = other.first.at - one.last.at > nearMs;
  const isUnrelated = isLongBefore || (other.isByApplication && other.first.session !== one.first.session);
  if (isEarlier && other.lost <= one.missing && (other.missing === 0 || (one.deletesTop && isUnrelated)))
    return true;
  if (other.isRoutine && !one.isRoutine)
    return other.lost * factorOverRoutine <= one.lost || other.lost === 1;
  // The consumer of a queue sometimes takes several items at once.
  const factor = other.first.session === one.first.session ? factorOverLasting : factorOverRoutine;
  if (other.isRoutine) return other.lost * factor <= one.lost && !isLongAfter;
  const canBeFirstTry = isEarlier && !isLongBefore && !other.isByApplication && other.missing > 1;
  if (canBeFirstTry || (isLongAfter && other.missing > 0)) return false;
  return other.lost * factorOverLasting <= (isEarlier || other.missing === 0 ? one.lost : one.missing);
}
