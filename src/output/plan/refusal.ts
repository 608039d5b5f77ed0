// Why there is no plan, and what helps, for one screen.

import { formatList } from '../../model/wording.js';
import type { OtherAddress, Plan } from '../../planner/plan.js';
import { alternativeWords } from '../../planner/wording.js';
import { type Block, list, paragraph, type Section, section, span, table } from '../text/document.js';
import { eventList } from './plan-sections.js';
import { gapTime } from './time-wording.js';
import { consentFlags } from './wording.js';

/** More errors are only counted. */
const maxErrors = 3;

/** Why there is no plan: nothing to do, errors, or the shortest sequence of events that breaks a rule. */
export function refusalBlocks(plan: Plan, maxEvents: number): readonly Block[] {
  const { findings, proof, to } = plan;
  const errors = findings.filter((finding) => finding.severity === 'error');
  if (errors.length === 0) {
    const members = formatList(to.map((member) => member.address));
    return [paragraph([span('strong', 'Nothing to do'), `: the members are already ${members}.`])];
  }
  const { counterexample } = proof;
  return [
    paragraph([span('bad', 'No safe plan'), span('strong', ` for ${plan.cluster ?? 'this change'}`)]),
    list(shortList(errors.map(({ message }) => message))),
    ...(errors.some(({ rule }) => rule === 'id-would-change') ? [paragraph(idRule(plan))] : []),
    ...(counterexample === null
      ? []
      : [
          paragraph(''),
          paragraph(`What goes wrong in stage ${counterexample.stage}:`),
          eventList(shortened(counterexample.events, maxEvents)),
        ]),
  ];
}

function idRule({ idPolicy }: Plan): string {
  return `${idPolicy === 'sorted' ? 'Ids follow the addresses, sorted as text. ' : ''}While an id moves, two servers can use it at once, and writes can be lost.`;
}

function shortList(messages: readonly string[]): readonly string[] {
  if (messages.length <= maxErrors) return messages;
  return [...messages.slice(0, maxErrors - 1), `… ${messages.length - maxErrors + 1} more: add --details`];
}

/** The first event and the last ones. */
function shortened(events: readonly string[], maxEvents: number): readonly string[] {
  if (events.length <= maxEvents) return events;
  const omitted = events.length - maxEvents + 1;
  return [...events.slice(0, 1), `… ${omitted} events: add --details`, ...events.slice(omitted + 1)];
}

/** What the operator can do instead, one block for each item. */
export function remediesOf(plan: Plan): readonly Block[] {
  const remedies = plan.findings
    .filter(({ severity, rule }) => severity === 'error' || rule === 'address-keeps-order')
    .map(({ remedy }) => remedy);
  const ways = waysTable(plan);
  const consents =
    ways === null ? plan.alternatives.map(({ needs, summary }) => `${consentFlags(needs)}: ${summary}`) : [];
  const lines = [...new Set(remedies), ...consents].map((line) => `- ${line}`);
  if (lines.length === 0) return [];
  return [
    ...['', 'What helps:', ...lines].map((line) => list([line])),
    ...(ways === null ? [] : [list(['']), ways]),
  ];
}

export function waysSection(plan: Plan): readonly Section[] {
  const ways = waysTable(plan);
  return ways === null ? [] : section('What each way costs', ways);
}

/** Each way out of a refusal with its times. Null without a way, and on a platform without Mesos. */
function waysTable({ otherAddresses = [], alternatives }: Plan): Block | null {
  const ways = [
    ...otherAddresses.map((other) => ({ expected: other.expected, words: otherAddressWords(other) })),
    ...alternatives.map(({ needs, stages, expected }) => ({
      expected,
      words: `${consentFlags(needs)}: ${alternativeWords(stages)}`,
    })),
  ];
  const rows = ways.flatMap(({ expected: { unavailableMs, withoutMesosLeaderMs: mesosMs }, words }) =>
    mesosMs === undefined ? [] : [[gapTime(mesosMs), gapTime(unavailableMs), words]],
  );
  return rows.length === 0 ? null : table(['no Mesos', 'no writes', 'way'], rows);
}

function otherAddressWords({ kind, hosts }: OtherAddress): string {
  if (kind === 'in-order')
    return `${hosts.length === 1 ? 'an address that keeps' : 'addresses that keep'} all ids`;
  const options = `--gone ${hosts.join()} --rebuild ${hosts.join()}`;
  return hosts.length === 1
    ? `a new machine with the old address: ${options}`
    : `new machines with the old addresses, one after the other: --gone A --rebuild A`;
}
