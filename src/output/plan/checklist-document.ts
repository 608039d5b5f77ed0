// A plan as a checklist, for an operator who types each command.

import { familyOf } from '../../model/family.js';
import { invariant } from '../../model/invariant.js';
import { handoverRules } from '../../planner/client-impact.js';
import type { Plan } from '../../planner/plan.js';
import { expectedTimes } from '../../planner/timeline/timeline.js';
import type { Checklist, ChecklistItem, Note } from '../../platforms/contract/checklist.js';
import {
  type Block,
  type Document,
  type Inline,
  list,
  paragraph,
  section,
  span,
  verbatim,
} from '../text/document.js';
import { assumedLeaderSentences } from './assumed-leader.js';
import { stageTable } from './stage-table.js';
import { gapTime } from './time-wording.js';
import { planTitle, proofWords, wipeSentences } from './wording.js';

export function checklistDocument(plan: Plan, { assumptions, items }: Checklist): Document {
  // The handover to the new members is an item of the checklist.
  const warnings = plan.findings.filter(
    ({ severity, rule }) => severity === 'warning' && !handoverRules.includes(rule),
  );
  return {
    title: `By hand: ${planTitle(plan)}`,
    blocks: [
      paragraph(
        `Proof: ${proofWords(plan)}. It holds for this order, if each check passes before the next step.`,
      ),
      stageTable(plan),
      list([
        timeSentence(plan),
        ...assumedLeaderSentences(plan),
        ...assumptions,
        ...wipeSentences(plan, 'This checklist'),
        ...warnings.map(({ message, remedy }) => `Warning: ${message} ${remedy}`),
      ]),
    ],
    sections: items.flatMap((item) => section(item.title, ...itemBlocks(item))),
  };
}

/** A refused plan whose ways out have the times that their checklists would name. */
export function withTimesByHand(plan: Plan): Plan {
  return {
    ...plan,
    alternatives: plan.alternatives.map(byHand),
    otherAddresses: plan.otherAddresses?.map(byHand),
  };
}

function byHand<Way extends Pick<Plan, 'expected'>>(way: Way): Way {
  return { ...way, expected: { ...way.expected, ...way.expected.ifStartRefused } };
}

/** By hand, nobody asks Exhibitor to start ZooKeeper at once, and nobody spares the leader of Mesos. */
function timeSentence(plan: Plan): string {
  const family = familyOf(plan.zookeeper);
  invariant(family !== undefined, `a plan has a known version: ${plan.zookeeper}`);
  const times = expectedTimes(plan.stages, { ...plan, shortcuts: undefined, family, measured: undefined });
  const { unavailableMs, withoutMesosLeaderMs = 0 } = times.ifStartRefused ?? times;
  return `If you type without delay, expect about ${gapTime(unavailableMs)} without writes, and ${gapTime(withoutMesosLeaderMs)} without a leading Mesos master.`;
}

function itemBlocks({ notes, paste, commands, checks }: ChecklistItem): readonly Block[] {
  return [
    ...notes.map((note) => paragraph(inline(note))),
    ...(paste.length === 0 ? [] : [verbatim(paste)]),
    ...commands.flatMap(({ on, lines }) => [paragraph(span('strong', `Run on ${on}:`)), verbatim(lines)]),
    ...checks.flatMap(({ on, lines, expected, otherwise }) => [
      paragraph(span('strong', `Check on ${on}:`)),
      verbatim(lines),
      paragraph('It must print:'),
      verbatim(expected),
      paragraph(`Otherwise: ${otherwise}`),
    ]),
  ];
}

function inline(note: Note): Inline {
  return typeof note === 'string'
    ? note
    : note.map((part) => (typeof part === 'string' ? part : span('code', part.command)));
}
