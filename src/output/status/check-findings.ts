// What the checks of the members have found, in the words of `status`.

import {
  type MemberChecks,
  type MemberFinding,
  notComparedWords,
  weakensMember,
} from '../../engine/contract/member-checks.js';
import { countWords, formatList } from '../../model/wording.js';
import { type Block, list, type Span, span, verbatim } from '../text/document.js';

/** The members that the failure tolerance does not count, although they serve. */
export function weakMembers({ findings }: MemberChecks): readonly string[] {
  return [...new Set(findings.filter(weakensMember).flatMap(({ host }) => host ?? []))];
}

export function unreadMembers({ findings }: MemberChecks): readonly string[] {
  return findings.flatMap(({ code, host }) => (code === 'not-read' ? (host ?? []) : []));
}

const consequences = {
  'other-data': ['has other data', 'have other data'],
  'no-election': ['would not survive an election', 'would not survive an election'],
  'no-vote': ["can't take part in an election", "can't take part in an election"],
  'no-rejoin': ["can't join again after a restart", "can't join again after a restart"],
  'no-start': ["can't start again as it is", "can't start again as they are"],
} as const;

/** One sentence for each way in which members are weak. */
export function weaknessNotes({ findings }: MemberChecks): readonly Span[] {
  const named = new Set<string>();
  const hasLostData = findings.some(({ code, effect }) => code === 'former-data' && effect !== 'unchecked');
  const ofMembers = Object.entries(consequences).flatMap(([effect, [one, several]]) => {
    const hosts = findings.flatMap((finding) =>
      (finding.code === 'no-rejoin' ? finding.code : finding.effect) === effect ? (finding.host ?? []) : [],
    );
    const further = [...new Set(hosts)].filter((host) => !named.has(host));
    for (const host of further) named.add(host);
    if (further.length === 0) return [];
    return [span('bad', `${formatList(further)} ${further.length === 1 ? one : several}.`)];
  });
  return [...(hasLostData ? [span('bad', 'The ensemble lacks data that it once had.')] : []), ...ofMembers];
}

const labels: Readonly<Record<MemberFinding['effect'], Span>> = {
  'other-data': span('bad', 'Defect'),
  'no-election': span('bad', 'Defect'),
  'no-vote': span('bad', 'Defect'),
  'no-start': span('bad', 'Defect'),
  'no-run': span('warn', 'Blocks changes'),
  cause: span('bad', 'Does not serve'),
  advice: span('warn', 'Advice'),
  unchecked: span('dim', 'Not checked'),
};

export function findingLabel({ code, effect }: MemberFinding): Span {
  if (code === 'options-changed') return span('warn', 'Waits for a restart');
  return code === 'not-read' ? span('warn', 'Not read') : labels[effect];
}

/** So many fit on one screen below the table of three members. */
const shownGroups = 3;

/** The remedy of one host would be wrong for another. */
const withOwnRemedy: readonly MemberFinding['code'][] = [
  'other-owner',
  'container-variables',
  'start-variables',
];

/** The findings, the worst first. Without `details`, each check shows only its first host in full. */
export function findingBlocks(
  checks: MemberChecks,
  details: boolean,
  scope: readonly string[],
): readonly Block[] {
  const groups = new Map<string, MemberFinding[]>();
  for (const [index, finding] of unreadFirst(checks.findings).entries()) {
    // Two disks never have the same damage.
    const standsAlone = details || finding.effect === 'cause' || finding.code === 'damaged-data';
    const key = standsAlone
      ? String(index)
      : `${finding.effect} ${finding.code}${withOwnRemedy.includes(finding.code) ? finding.remedy : ''}${finding.changes === undefined ? '' : finding.seen}`;
    groups.set(key, [...(groups.get(key) ?? []), finding]);
  }
  const all = [...groups.values()];
  const shown = details ? all : all.slice(0, shownGroups);
  const hidden = all.slice(shown.length).flatMap(([first]) => first?.code ?? []);
  const closing = [
    ...(hidden.length === 0 ? [] : [`Also found: ${formatList([...new Set(hidden)])}. Add --details.`]),
    ...notComparedWords(checks).map((clause) => `Not compared: on ${clause}.`),
    ...scope,
  ];
  return [...shown.flatMap(blocksOf), list(closing)];
}

/** An unread member matters more than advice. */
export function unreadFirst(findings: readonly MemberFinding[]): readonly MemberFinding[] {
  return [...findings.filter((one) => !isMinor(one)), ...findings.filter(isMinor)];
}

function isMinor({ code, effect }: MemberFinding): boolean {
  return effect === 'advice' || (effect === 'unchecked' && code !== 'not-read');
}

function blocksOf([first, ...others]: readonly MemberFinding[]): readonly Block[] {
  if (first === undefined) return [];
  const { code, host, seen, remedy, commands, log } = first;
  const next = commands?.map(({ purpose, command }) => ({ text: purpose, command })) ?? [{ text: remedy }];
  const further = [...new Set(others.flatMap((other) => other.host ?? []))].filter((other) => other !== host);
  const same = others.filter((other) => other.host === host).length;
  const also = [
    ...(same === 0 ? [] : [` And ${countWords(same, 'more finding')}.`]),
    ...(further.length === 0 ? [] : [` Also on ${formatList(further)}.`]),
  ].join('');
  return [
    list([[findingLabel(first), ` (${code}): ${host === null ? '' : `${host}: `}${seen}.${also}`]]),
    ...(log.length === 0 ? [] : [verbatim(log.map((line) => `  log: ${line}`))]),
    ...next.map((one): Block => ({ kind: 'remedy', ...one })),
  ];
}

/** How the data of the members were compared, and what was left out. */
export function comparisonSentences({
  dataCompared,
  znodes,
}: Pick<MemberChecks, 'dataCompared' | 'znodes'>): string {
  switch (dataCompared) {
    case 'digests':
      return 'The data were compared by their digests.';
    case 'znodes': {
      const { compared = 0, notCompared = [] } = znodes ?? {};
      const rest = notCompared.length === 0 ? '' : ` Not compared: ${notCompared.join('; ')}.`;
      return `The data were compared by the values and zxids of ${countWords(compared, 'znode')}.${rest}`;
    }
    case 'node-counts':
      return 'The values of the znodes were not compared, only their number.';
    case 'nothing':
      return 'The data of the members were not compared.';
  }
}

/** What was read, unless that goes without saying. `checks` must have all findings, also those that are not shown. */
export function scopeSentences(checks: MemberChecks, details: boolean): readonly string[] {
  return details || !isUsualScope(checks) ? [scopeSentence(checks)] : [];
}

function isUsualScope({ dataCompared, isDeep }: MemberChecks): boolean {
  return dataCompared === 'digests' && !isDeep;
}

function scopeSentence(checks: MemberChecks): string {
  const { dataCompared, isDeep, findings } = checks;
  const more = dataCompared === 'digests' || dataCompared === 'znodes' ? '' : 'znodes, ';
  if (!isDeep) return `${comparisonSentences(checks)} --deep also reads ${more}snapshots and logs.`;
  const exception = findings.some(({ effect }) => effect === 'unchecked') ? ', except as noted above' : '';
  return `${comparisonSentences(checks)} Snapshots and transaction logs were read on each member that answers and has data${exception}.`;
}
