// The deletions in a subtree in words, and the command that undoes each. Pure.

import { compact } from '../../../model/compact.js';
import { capital, countWords } from '../../../model/wording.js';
import { zxidText } from '../../storage/disk/disk-files.js';
import { formatTimedZxid } from '../../storage/disk/log-records.js';
import type { Deletion } from '../../storage/tree/group-deletions.js';
import { recoverCommandLine, type RecoveryRequest } from '../recovery-request.js';
import { takesItems } from './choose-deletion.js';
import type { SearchedDeletion } from './find-deletion.js';

/** `began with 0x108 from …, and removed 40 znodes (first /jobs/1), of which 38 are still missing`. */
export function formatDeletion(deletion: Deletion): string {
  const { first, znodes, absent, sessions } = deletion;
  const rest = absent === znodes ? '' : `, of which ${absent} ${absent === 1 ? 'is' : 'are'} still missing`;
  const by = sessions === 1 ? '' : ` in ${sessions} sessions`;
  return `began with ${formatTimedZxid(first)}, and removed ${formatRemovedZnodes(deletion)}${by}${rest}`;
}

export function formatRemovedZnodes({ znodes, path }: Deletion): string {
  return `${countWords(znodes, 'znode')} (${znodes === 1 ? '' : 'first '}${path})`;
}

/** A restore undoes only this deletion in `path`. A recovery goes back to before it. */
export function undoingCommand(request: RecoveryRequest, path: string, { first }: Deletion): string {
  const zxid = zxidText(first.zxid);
  const before =
    request.subtree === undefined
      ? ({ kind: 'zxid', zxid } as const)
      : ({ kind: 'deletion', path, zxid } as const);
  return recoverCommandLine({ ...request, source: { ...request.source, before } });
}

const shownOthers = 10;

const isUsual = ({ isRoutine, isByApplication }: Deletion): boolean => isRoutine || isByApplication;

/** What an application removes in one go is large from a tenth of the chosen deletion: at least 10 znodes, and at most 100. The chosen session is no such application. */
function isLarge(other: Deletion, chosen: Deletion): boolean {
  const canBePart = other.first.session === chosen.first.session && !other.isRoutine;
  const least = isUsual(other) && !canBePart ? Math.min(100, Math.max(10, chosen.znodes / 10)) : 1;
  return !other.isUndone && other.missing + other.deletedAgain >= least;
}

/** The sentences for a plan: the chosen deletion, how far the search has reached, and the other large deletions. */
export function deletionNotes(
  request: RecoveryRequest,
  path: string,
  { deletion, others, searched, doubt }: Extract<SearchedDeletion, { readonly kind: 'chosen' }>,
): readonly string[] {
  const large = others
    .filter((other) => isLarge(other, deletion))
    .toSorted((one, other) => other.znodes - one.znodes);
  const shown = new Set(large.slice(0, shownOthers));
  const otherNote = (other: Deletion): string => {
    const isEarlier = other.first.zxid < deletion.first.zxid;
    const isUndoneToo = request.subtree === undefined && !isEarlier;
    return `${isEarlier ? 'An earlier' : 'A later'} deletion is ${isUndoneToo ? 'undone too' : 'not undone'}. It ${formatDeletion(other)}. ${isUsual(other) ? 'That looks like the work of an application. ' : ''}${isUndoneToo ? 'To go back only that far' : 'If it is a mistake too'}: \`${undoingCommand(request, path, other)}\``;
  };
  const further = large.slice(shownOthers);
  return compact([
    `The deletion ${deletion.deletesTop ? 'of' : 'below'} ${path} ${formatDeletion(deletion)}.`,
    takesItems(deletion) && 'It has removed only items of a queue, as a consumer does too.',
    deletion.isUndone && 'A restore has undone it already.',
    ...compact([...searched, doubt ?? false]).map((clause) => `${capital(clause)}.`),
    ...others.filter((other) => shown.has(other)).map(otherNote),
    further[0] !== undefined &&
      `${countWords(further.length, 'further deletion')} removed up to ${countWords(further[0].znodes, 'znode')} each. A deeper path shows them.`,
  ]);
}
