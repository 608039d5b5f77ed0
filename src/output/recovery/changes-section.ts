// Which znodes a recovery takes away, brings back or changes.

import type { TreeChanges } from '../../planner/recovery/tree-changes.js';
import { paragraph, type Section, section, span, table } from '../text/document.js';

const title = 'What changes in the tree';

export function changesSection(changes: TreeChanges | undefined): readonly Section[] {
  if (changes === undefined) return [];
  if (changes.kind === 'not-compared')
    return section(title, paragraph([span('warn', 'Not known'), `: ${changes.reason}.`]));
  const { host, groups } = changes;
  const basis = `The source was compared with the files of ${host}. Ephemeral znodes and later writes are not counted.`;
  if (groups.length === 0)
    return section(title, paragraph(`No znode vanishes, returns or changes. ${basis}`));
  const sum = (kind: 'vanish' | 'return' | 'change'): number =>
    groups.reduce((all, group) => all + group[kind], 0);
  return section(
    title,
    table(
      ['vanish', 'return', 'change', 'znodes at and below'],
      [
        ...groups.map((group) => [group.vanish, group.return, group.change, group.path]),
        ...(groups.length > 1
          ? [[sum('vanish'), sum('return'), sum('change'), span('strong', 'in all')]]
          : []),
      ],
    ),
    paragraph(`A znode changes if it gets another value or ACL. It counts in its nearest row. ${basis}`),
  );
}
