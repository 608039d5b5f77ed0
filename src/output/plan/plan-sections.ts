// The sections of a change request, for all of its forms.

import { capital } from '../../model/wording.js';
import type { Plan, Stage, Step } from '../../planner/plan.js';
import {
  type Block,
  type Inline,
  numbered,
  paragraph,
  type Section,
  section,
  span,
  table,
} from '../text/document.js';
import { failureWords } from '../status/health-wording.js';
import { needsOf } from './needs.js';
import { placeText, plannedTaskRows } from './task-wording.js';
import {
  aboutTime,
  roundTime,
  basisWords,
  type MeasuredTimes,
  sourceWords,
  stepTime,
  timetable,
} from './timetable.js';
import { stageChange } from '../../planner/wording.js';
import { consentFlags, type IdRow, idRows, onlyRestarts, servingAfter, unavailableBasis } from './wording.js';

type Extent = 'short' | 'full';

/** Which server has which id, before and after. */
export function memberTable(rows: readonly IdRow[]): Block {
  return table(
    ['id', 'before', 'after'],
    rows.map(({ id, before, after }) => [
      id,
      before ?? '-',
      before === after ? 'stays' : span('strong', after ?? '-'),
    ]),
  );
}

/** Why the stages and their steps have this order. */
export function orderSection({ idPolicy, zookeeper, stages }: Plan): readonly Section[] {
  if (stages.length === 0 || onlyRestarts(stages)) return [];
  const rule =
    idPolicy === 'sorted'
      ? 'Server ids follow the sorted addresses. A stage replaces a server only by one that sorts to the same place, so that every server that stays keeps its id.'
      : 'A server that stays keeps its id.';
  const keepsIds = stages.every((stage) => stage.renumbered.length === 0);
  return section(
    'Why in this order',
    paragraph(
      keepsIds ? rule : `${rule} Where that is impossible, ids change only in an order that is proved.`,
    ),
    paragraph(
      `During a stage some servers have the old server list and some the new one. The order of the steps follows from which server can follow which leader in ZooKeeper ${zookeeper} meanwhile, and keeps the failure tolerance high. The run checks who leads before each step.`,
    ),
  );
}

/** What people must do or decide. */
export function needsSection(plan: Plan): readonly Section[] {
  return section(
    'What people must do, and when',
    table(
      ['when', 'what'],
      needsOf(plan).map(({ when, what }) => [when, what]),
    ),
  );
}

/** The time in all, and of each part. */
export function timesSection(plan: Plan, measured: MeasuredTimes | null): readonly Section[] {
  if (plan.stages.length === 0) return [];
  const times = timetable(plan, measured);
  return section(
    'How long it takes',
    paragraph(
      `${capital(aboutTime(times.totalMs))} in all, without the time that people take to decide. ${sourceWords(times)} The time without writes is ${unavailableBasis(plan)}.`,
    ),
    table(
      ['when', 'what', 'about', 'basis'],
      times.rows.map((row) => [row.when, capital(row.what), roundTime(row.ms), basisWords(row)]),
    ),
  );
}

/** One stage with its steps. */
export function stageSection(
  plan: Plan,
  stage: Stage,
  measured: MeasuredTimes | null,
  extent: Extent,
): readonly Section[] {
  return section(
    `Stage ${stage.number} of ${plan.stages.length}: ${stageChange(stage)}`,
    paragraph(stage.reason),
    // The short form has one table of members for the whole change.
    ...(extent === 'full' ? [memberTable(idRows(stage.from, stage.ensemble))] : []),
    stepTable(plan, stage, measured, extent),
  );
}

/** The steps with what is predicted of the ensemble. The full form adds the times and the reasons. */
export function stepTable(plan: Plan, stage: Stage, measured: MeasuredTimes | null, extent: Extent): Block {
  const head = ['step', 'action', 'host', 'tolerates', 'leader after it', 'serving after it'];
  const cells = (step: Step): readonly Inline[] => [
    step.id,
    step.kind,
    step.host,
    toleranceCell(step.failureTolerance),
    step.leader ?? 'none',
    servingAfter(step, stage),
  ];
  if (extent === 'short') return table(head, stage.steps.map(cells));
  return table(
    [...head, 'takes', 'why'],
    stage.steps.map((step) => [...cells(step), roundTime(stepTime(plan, step, measured).ms), step.reason]),
    5,
  );
}

function toleranceCell(failureTolerance: number): Inline {
  if (failureTolerance < 0) return span('bad', 'not serving');
  const words = failureWords(failureTolerance);
  return failureTolerance === 0 ? span('warn', words) : words;
}

/** The work around the stages. */
export function plannedTasksSection({ plannedTasks }: Plan): readonly Section[] {
  return section(
    'Tasks around the stages',
    table(
      ['when', 'task', 'what'],
      plannedTaskRows(plannedTasks).map(({ place, kind, sentence }) => [placeText(place), kind, sentence]),
    ),
  );
}

/** The shortest sequence of events that breaks a rule, when there is one. */
export function counterexampleSection({ proof }: Plan): readonly Section[] {
  if (proof.counterexample === null) return [];
  const { stage, events } = proof.counterexample;
  return section(`What goes wrong in stage ${stage}`, eventList(events));
}

/** The events of a counterexample. The last one says what is broken. */
export function eventList(sentences: readonly string[]): Block {
  return numbered(
    sentences.map((sentence, index) => (index === sentences.length - 1 ? span('bad', sentence) : sentence)),
  );
}

/** What the planner finds when further consents are given. */
export function alternativesSection({ alternatives }: Plan): readonly Section[] {
  return section('What a further consent would allow', {
    kind: 'list',
    items: alternatives.map(({ needs, summary, stages }) => ({
      text: [span('code', consentFlags(needs)), `: ${summary}`],
      more: stages.map((stage) => `Stage ${stage.number}: ${stageChange(stage)}`),
    })),
  });
}
