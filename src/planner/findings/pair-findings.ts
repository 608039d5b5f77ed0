// With ids by sorted address, the sort order decides who replaces whom, and `--replace` does not.

import { missingFrom } from '../../model/change.js';
import { formatList } from '../../model/wording.js';
import type { Finding, Stage } from '../plan.js';
import type { PlanRequest } from '../request.js';

/** A warning if a stage pairs a new member with another outgoing member than the request does. */
export function pairFindings(
  { change, idPolicy }: PlanRequest,
  stages: readonly Stage[],
): readonly Finding[] {
  if (idPolicy !== 'sorted' || change.kind !== 'edits') return [];
  const differing = change.replace.flatMap((pair) => {
    const stage = stages.find(({ kind, fresh }) => kind === 'replace' && fresh.includes(pair.new));
    const leaving = stage === undefined ? [] : missingFrom(stage.ensemble, stage.from);
    return leaving.length === 0 || leaving.includes(pair.old) ? [] : [{ ...pair, leaving }];
  });
  if (differing.length === 0) return [];
  const pairs = differing.map((pair) => `${pair.new} replaces ${formatList(pair.leaving)}, not ${pair.old}`);
  return [
    {
      rule: 'other-pairs',
      severity: 'warning',
      subject: formatList(differing.map((pair) => pair.new)),
      message: `Ids follow the sorted addresses, so ${pairs.join('; ')}.`,
      remedy:
        'The members at the end are those that you asked for. If the pairs matter, choose addresses that sort like the old ones.',
    },
  ];
}
