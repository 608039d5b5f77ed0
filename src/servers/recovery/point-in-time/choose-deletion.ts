// Decides which deletion in a subtree is the mistake, or that the operator must decide. Pure.
//
// A deletion is chosen only if it outweighs each other one. A wrong choice stops the ensemble and gives up good writes,
// and a refusal costs one more command. So the doubtful cases are refused.

import { hasSequentialName } from '../../storage/formats/transaction-format.js';
import { type Deletion, maxDeletionPauseMs } from '../../storage/tree/group-deletions.js';

export type DeletionChoice =
  /** `others`: all further deletions, the oldest first. */
  | { readonly kind: 'chosen'; readonly deletion: Deletion; readonly others: readonly Deletion[] }
  /** `several`: none outweighs the others. `only-routine`: none looks like a mistake. `candidates`: the likeliest first. */
  | { readonly kind: 'several' | 'only-routine'; readonly candidates: readonly Deletion[] }
  | { readonly kind: 'none' };

/** Deletions within this time can be parts of one incident. */
const nearMs = 3_600_000;
/** By these factors, a mistake is larger than the deletions that do not count beside it. */
const factorOverRoutine = 4;
const factorOverLasting = 10;

/** `all`: the oldest first. `isWholeHistory`: the search lacks no transaction since the ensemble began. */
export function chooseDeletion(all: readonly Deletion[], isWholeHistory: boolean): DeletionChoice {
  if (all.length === 0) return { kind: 'none' };
  const latest = all.findLast(isByOperator)?.first.zxid ?? 0n;
  const losses = all.filter(({ lost, isUndone, first }) => lost > 0 && !(isUndone && first.zxid < latest));
  const ranked = losses.toReversed().toSorted((one, other) => weight(other) - weight(one));
  const [likeliest] = ranked;
  if (likeliest === undefined) return { kind: 'only-routine', candidates: all.toReversed() };
  // The mistake can be older than the logs, and a released lock must not stand in for it.
  if (losses.every(isSlight) && (losses.length > 1 || !isWholeHistory))
    return { kind: 'only-routine', candidates: ranked };
  const deletion = [likeliest, ranked.find(({ missing }) => missing > 0)].find(
    (one) => one !== undefined && losses.every((other) => other === one || outweighs(one, other)),
  );
  // A consumer can take any number of items at once.
  if (deletion !== undefined && takesItems(deletion) && (losses.length > 1 || !isWholeHistory))
    return {
      kind: losses.every(({ isRoutine }) => isRoutine) ? 'only-routine' : 'several',
      candidates: [...new Set([...ranked.filter(isByOperator), ...ranked])],
    };
  const first = deletion ?? likeliest;
  const rivals = rivalsOf(first, all);
  if (deletion !== undefined && rivals.length === 0)
    return { kind: 'chosen', deletion, others: all.filter((other) => other !== deletion) };
  const heavy = deletion === undefined ? ranked.filter((other) => !outweighs(likeliest, other)) : [];
  const others = [...new Set([...heavy, ...rivals])].filter((other) => other !== first);
  return {
    kind: 'several',
    candidates: [first, ...others.toSorted((one, other) => size(other) - size(one))],
  };
}

export const takesItems = ({ isRoutine, deletesTop, path }: Deletion): boolean =>
  isRoutine && !deletesTop && hasSequentialName(path);

const size = (deletion: Deletion): number =>
  Math.max(weight(deletion), deletion.deletedAgain * factorOverRoutine);

/** The deletions about which a careful person would ask, however much larger `one` is. */
function rivalsOf(one: Deletion, all: readonly Deletion[]): readonly Deletion[] {
  const others = all.filter((other) => other !== one && !other.isUndone);
  const ownCleanUps = others.filter(
    ({ first, isRoutine }) => first.session === one.first.session && !isRoutine,
  );
  // An application that cleans up all the time has a largest clean-up too.
  if (!one.deletesTop && ownCleanUps.length > 1) return [...ownCleanUps, ...others.filter(isByOperator)];
  return others.filter((other) => {
    const isWhole = other.deletesTop && other.znodes > 1;
    if ((one.isByApplication || one.isRoutine) && !one.deletesTop && isByOperator(other)) return true;
    const canBePart = other.first.session === one.first.session && other.missing > 0;
    if (other.first.zxid > one.last.zxid) {
      if (canBePart && !other.isRoutine && other.first.at - one.last.at <= maxDeletionPauseMs)
        return !other.deletesTop || isWhole;
      // The larger one can have been intended.
      return other.deletesTop ? isWhole : isByOperator(other);
    }
    if (other.first.zxid > one.first.zxid) return isWhole;
    const pauseMs = one.first.at - other.last.at;
    // The later deletion can have removed only the skeleton that the application wrote after the earlier one.
    if (isWhole || (other.deletedAgain > 1 && !other.isByApplication))
      return other.znodes * (pauseMs > nearMs ? 1 : factorOverLasting) > one.znodes;
    const isTiny = other.isRoutine ? isSlight(other) : other.znodes * 2 * factorOverLasting <= one.znodes;
    return canBePart && one.deletesTop && pauseMs <= maxDeletionPauseMs && !isTiny;
  });
}

const isByOperator = ({ isRoutine, isByApplication, missing }: Deletion): boolean =>
  !isRoutine && !isByApplication && missing > 0;

const isSlight = ({ isRoutine, lost }: Deletion): boolean => isRoutine && lost < factorOverRoutine;
const weight = ({ lost, isRoutine }: Deletion): number => (isRoutine ? lost : lost * factorOverRoutine);

function outweighs(one: Deletion, other: Deletion): boolean {
  const isEarlier = other.first.zxid < one.first.zxid;
  const isLongBefore = one.first.at - other.last.at > nearMs;
  const isLongAfter = other.first.at - one.last.at > nearMs;
  const isUnrelated = isLongBefore || (other.isByApplication && other.first.session !== one.first.session);
  if (isEarlier && other.lost <= one.missing && (other.missing === 0 || (one.deletesTop && isUnrelated)))
    return true;
  const isMeanwhile = other.first.zxid < one.last.zxid && other.last.zxid > one.first.zxid;
  const isConsumer = other.isRoutine
    ? other.first.session !== one.first.session
    : isMeanwhile && other.isByApplication;
  if (one.deletesTop && isConsumer && other.first.zxid < one.last.zxid && other.lost <= one.lost) return true;
  if (other.isRoutine && !one.isRoutine)
    return other.lost * factorOverRoutine <= one.lost || other.lost === 1;
  // The consumer of a queue sometimes takes several items at once.
  const factor = other.first.session === one.first.session ? factorOverLasting : factorOverRoutine;
  if (other.isRoutine) return other.lost * factor <= one.lost && !isLongAfter;
  const canBeFirstTry = isEarlier && !isLongBefore && !other.isByApplication && other.missing > 1;
  if (canBeFirstTry || (isLongAfter && other.missing > 0)) return false;
  return other.lost * factorOverLasting <= (isEarlier || other.missing === 0 ? one.lost : one.missing);
}
