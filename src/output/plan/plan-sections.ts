// The sections of a change request, for all of its forms.

import { capital } from '../../model/wording.js';
import { stepKinds } from '../../model/stage.js';
import type { Plan, Stage } from '../../planner/plan.js';
import { restartFactsOf, stepVerb } from '../../planner/work/stage-work.js';
import {
  type Block,
  list,
  numbered,
  paragraph,
  type Section,
  section,
  span,
  table,
} from '../text/document.js';
import { needsOf } from './needs.js';
import { afterStep, duringStep, stepMeanings } from './step-wording.js';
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
import { planTimeline } from '../../planner/timeline/timeline.js';
import { stageChange } from '../../planner/wording.js';
import { consentFlags, onlyRestarts, serverRows, unavailableBasis } from './wording.js';

type Extent = 'short' | 'full';

/** Which host has which id, now and in the target. For a plan without stages. */
export function memberTable(plan: Plan): Block {
  return table(
    ['id', 'host now', 'host in the target'],
    serverRows(plan).map(({ id, before, after }) => [
      id,
      before ?? '-',
      before === after ? 'the same' : span('strong', after ?? '-'),
    ]),
  );
}

/** Why the stages and their steps have this order. */
export function orderSection({ idPolicy, zookeeper, stages }: Plan): readonly Section[] {
  if (stages.length === 0 || onlyRestarts(stages) || stages.some(({ kind }) => kind === 'move')) return [];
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

export function needsSection(plan: Plan): readonly Section[] {
  return section(
    'What people must do, and when',
    table(
      ['when', 'what'],
      needsOf(plan).map(({ when, what }) => [when, what]),
    ),
  );
}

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

export function stageSection(
  plan: Plan,
  stage: Stage,
  measured: MeasuredTimes | null,
  extent: Extent,
): readonly Section[] {
  return section(
    `Stage ${stage.number} of ${plan.stages.length}: ${stageChange(stage)}`,
    paragraph(stage.reason),
    extent === 'short' ? stepList(stage) : stepTable(plan, stage, measured),
  );
}

/** For a terminal, where a table has no room for reasons. */
function stepList(stage: Stage): Block {
  const items = stage.steps.map((step) => ({
    text: [span('strong', `${step.id} ${stepVerb(step.kind, stage)} ${step.host}`), `: ${step.reason}`],
    more: [['meanwhile: ', duringStep(step), `; then ${afterStep(step)}`]],
  }));
  return { kind: 'list', items };
}

function stepTable(plan: Plan, stage: Stage, measured: MeasuredTimes | null): Block {
  return table(
    ['step', 'action', 'host', 'takes', 'meanwhile', 'expected after it', 'why'],
    planTimeline(plan)
      .filter((interval) => interval.stage === stage)
      .map((interval) => {
        const { step } = interval;
        const takes = roundTime(stepTime(interval, measured).ms);
        return [
          step.id,
          stepVerb(step.kind, stage),
          step.host,
          takes,
          duringStep(step),
          afterStep(step),
          step.reason,
        ];
      }),
    5,
  );
}

/** The meaning of the kinds of steps that the plan has. */
export function stepKindsSection({ stages }: Plan): readonly Section[] {
  const verbs = stepKinds.flatMap((kind) =>
    stages
      .filter(({ steps }) => steps.some((step) => step.kind === kind))
      .map((stage) => (kind === 'restart' ? restartFactsOf(stage).verb : kind)),
  );
  return section(
    'What the steps do',
    list([...new Set(verbs)].map((verb) => [span('code', verb), `: ${stepMeanings[verb]}`])),
  );
}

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
