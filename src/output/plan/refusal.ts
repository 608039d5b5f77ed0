// Why there is no plan, and what helps, for one screen.

import { formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import { type Block, type Inline, list, paragraph, span } from '../text/document.js';
import { eventList } from './plan-sections.js';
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

/** What the operator can do instead. */
export function remediesOf({ findings, alternatives }: Plan): readonly Inline[] {
  const remedies = findings
    .filter(({ severity, rule }) => severity === 'error' || rule === 'address-keeps-order')
    .map(({ remedy }) => remedy);
  const lines = [
    ...new Set(remedies),
    ...alternatives.map(({ needs, summary }) => `${consentFlags(needs)}: ${summary}`),
  ];
  return lines.length === 0 ? [] : ['', 'What helps:', ...lines.map((line) => `- ${line}`)];
}
