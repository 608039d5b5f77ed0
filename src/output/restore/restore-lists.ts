// The lists of znodes that the plan and the report of a restore share.

import { countWords } from '../../model/wording.js';
import { lowNumbersRisk, lowNumberWords } from '../../planner/restore/restore-plan.js';
import type { Restore } from '../../planner/restore/restore.js';
import { hasSequentialName } from '../../servers/storage/formats/transaction-format.js';
import { list, paragraph, type Section, section, span } from '../text/document.js';

export type Extent = 'short' | 'full';

export function subtreeLines(tops: Restore['missing']): readonly string[] {
  return tops.map(({ path, znodes }) => (znodes === 1 ? path : `${path}, and ${znodes - 1} below it`));
}

/** What the run does not bring back. */
export function leftSections(restore: Restore, extent: Extent): readonly Section[] {
  const {
    path,
    to,
    differing,
    otherAcls,
    unread,
    ephemerals,
    beyondLimit,
    deletedByOthers = [],
    added = [],
  } = restore;
  const taken = deletedByOthers.reduce((sum, { znodes }) => sum + znodes, 0);
  return [
    ...named(
      'Left low, because they would take too long',
      beyondLimit.toReversed().map(lowNumberWords),
      extent,
    ).map((one) => ({
      ...one,
      blocks: [...one.blocks, paragraph(span('warn', `${lowNumbersRisk}.`))],
    })),
    ...named(
      `Not brought back, because another deletion has removed them meanwhile or since: ${countWords(taken, 'znode')}`,
      subtreeLines(deletedByOthers),
      extent,
    ),
    ...withOtherValues(
      'Left',
      ' with another value or a lower version, which --overwrite sets',
      differing,
      extent,
    ),
    ...named(
      'Left with another access list, which can be more open, and which --overwrite sets',
      otherAcls,
      extent,
    ),
    ...named('Not in this source, and left as they are', added, extent),
    ...named('Left, because our login may not read them', unread, extent),
    ...named(
      `Skipped, because they are ephemeral${path === to ? ': restart the clients that own them' : ''}`,
      ephemerals,
      extent,
    ),
  ];
}

/** A parent that was created anew counts from 0 again, so a producer gives its new items the names of deleted ones. */
export function withOtherValues(
  fate: string,
  usualWords: string,
  paths: readonly string[],
  extent: Extent,
): readonly Section[] {
  const advice = paragraph(
    'If a client has created them after the deletion, they are new items with reused names, and --overwrite would replace them. ' +
      'Stop that client, and get the former items with --to PATH instead.',
  );
  return [
    ...named(
      fate + usualWords,
      paths.filter((path) => !hasSequentialName(path)),
      extent,
    ),
    ...named(
      `${fate}, with a sequential name and another value`,
      paths.filter(hasSequentialName),
      extent,
    ).map((one) => ({ ...one, blocks: [...one.blocks, advice] })),
  ];
}

/** Several such lists fit on a screen. */
const shownLines = 5;

export function named(title: string, lines: readonly string[], extent: Extent): readonly Section[] {
  const shown = extent === 'full' || lines.length <= shownLines + 1 ? lines : lines.slice(0, shownLines);
  const rest =
    shown.length < lines.length
      ? [span('dim', `and ${lines.length - shown.length} more: add --details`)]
      : [];
  return section(title, list([...shown.map((line) => span('code', line)), ...rest]));
}
