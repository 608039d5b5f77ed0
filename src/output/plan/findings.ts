// Findings of the planner, of a verification and of an audit.

import type { Finding } from '../../planner/plan.js';
import { type Block, type Section, section, type Span, span } from '../text/document.js';

export function findingsSection({ findings }: { readonly findings: readonly Finding[] }): readonly Section[] {
  return section('Findings', findingList(findings));
}

/** Findings with the name that `nameOf` gives them. A remedy follows the last finding that it is for. */
export function findingList(
  findings: readonly Finding[],
  nameOf: (finding: Finding) => string | Span = ({ rule }) => span('code', rule),
): Block {
  const items = byRemedy(findings).flatMap((group) =>
    group.map((finding, index) => ({
      text: [
        span(severityStyle[finding.severity], finding.severity),
        ' ',
        nameOf(finding),
        `: ${finding.message}`,
      ],
      more: index === group.length - 1 && finding.remedy !== '' ? [finding.remedy] : [],
    })),
  );
  return { kind: 'list', items };
}

const severityStyle = { error: 'bad', warning: 'warn', info: 'dim' } as const;

/** Neighbouring findings with the same remedy, so that it is printed once. */
function byRemedy(findings: readonly Finding[]): readonly (readonly Finding[])[] {
  const groups: Finding[][] = [];
  for (const finding of findings) {
    const last = groups.at(-1);
    if (last?.[0]?.remedy === finding.remedy) last.push(finding);
    else groups.push([finding]);
  }
  return groups;
}
