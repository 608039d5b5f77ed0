// The sections of a report: what was done, and what clients noticed.

import { capital, countWords, clock, moment } from '../../model/wording.js';
import { serverLines, givenWords } from '../../engine/journal/event-wording.js';
import { failureWords } from '../status/health-wording.js';
import {
  type Block,
  type Inline,
  type Item,
  paragraph,
  type Section,
  section,
  span,
  table,
} from '../text/document.js';
import { hostText } from '../text/exact-text.js';
import { duration } from '../../model/duration.js';
import { reportedVerb, timedWork } from './timed-work.js';
import type { ReportBody, RunReport, StepReport, TaskReport, WriteFigures } from './report.js';

/** A row for each stage, and one for the whole run. */
export function stagesSection({ stages, total, tookMs }: RunReport): readonly Section[] {
  return section(
    'Stages',
    table(
      ['stage', 'took', 'longest write gap', 'unavailable', 'elections', 'writes', 'change'],
      [
        ...stages.map((stage) => [
          stage.stage,
          stage.tookMs === null ? 'unfinished' : duration(stage.tookMs),
          ...figureCells(stage),
          stage.title,
        ]),
        ['all', duration(tookMs), ...figureCells(total), ''],
      ],
    ),
  );
}

function figureCells(figures: WriteFigures & { readonly elections: number | null }): readonly Inline[] {
  return [
    duration(figures.longestGapMs),
    duration(figures.unavailableMs),
    figures.elections ?? '-',
    figures.acknowledged,
  ];
}

/** Each gap between the acknowledged writes, with the step or task that caused it. */
export function gapBlocks(report: ReportBody): readonly Block[] {
  const gaps = report.availability?.gaps ?? [];
  if (gaps.length === 0) return [];
  const labels = new Map(timedWork(report).map(({ id, label }) => [id, label]));
  const rows = gaps.map(({ at, tookMs, cause }, index) => [
    index + 1,
    clock(at),
    duration(tookMs),
    cause === null ? span('warn', 'no step') : `${cause} ${labels.get(cause) ?? ''}`,
  ]);
  return [
    {
      kind: 'details',
      title: `${countWords(gaps.length, 'gap')} without writes`,
      blocks: [table(['gap', 'at', 'took', 'during'], rows)],
    },
  ];
}

export function availabilitySection(report: RunReport): readonly Section[] {
  if (report.availability === null) return [];
  return [{ title: 'Writes', blocks: gapBlocks(report), picture: 'writes' }];
}

/** Only when writes are lost. */
export function lostWritesSection({ verifiedWrites }: RunReport): readonly Section[] {
  const members = (verifiedWrites?.members ?? []).filter(({ lost }) => lost > 0);
  return section(
    span('bad', 'Lost writes'),
    table(
      ['member', 'looked up', 'lost', 'examples'],
      members.map(({ address, checked, lost, examples }) => [address, checked, lost, examples.join(', ')]),
    ),
  );
}

/** The configurations that tasks generated for the servers. */
export function configurationSection({ tasks }: RunReport): readonly Section[] {
  const rows = tasks.flatMap(({ id, outputs: { configuration } }) => {
    if (configuration === undefined) return [];
    const { masters, package: name, upgradeUrl, installUrl } = configuration;
    return [
      [id, 'masters', span('code', masters.join(', '))],
      [id, 'package', span('code', name)],
      [id, 'upgrade script', span('code', upgradeUrl === '' ? 'not needed' : upgradeUrl)],
      [id, 'install script', span('code', installUrl)],
    ];
  });
  return section('Generated configuration', table(['task', 'what', 'value'], rows));
}

/** What happened during the run, and what people decided. */
export function eventsSection({ history, approvals }: RunReport): readonly Section[] {
  return [
    ...section(
      'Events',
      table(
        ['when', 'event'],
        history.map(({ at, text }) => [moment(at), capital(text)]),
      ),
    ),
    ...section(
      'Approvals',
      table(
        ['requested', 'question', 'decision'],
        approvals.map(({ requestedAt, question, given }) => [
          clock(requestedAt),
          question,
          given === null ? 'none' : `${clock(given.at)} ${givenWords(given)}`,
        ]),
      ),
    ),
  ];
}

export function tasksSection({ tasks }: RunReport): readonly Section[] {
  return section(
    'Tasks around the stages',
    table(
      ['took', 'result', 'task'],
      tasks.map((task) => [
        task.tookMs === null ? '-' : duration(task.tookMs),
        taskResult(task),
        task.sentence,
      ]),
    ),
    evidenceBlock(tasks.map(({ id, evidence }) => ({ text: id, more: evidence.map(hostText) }))),
  );
}

/** Closed until the reader opens it. Items without evidence are left out. */
function evidenceBlock(items: readonly Item[]): Block {
  return {
    kind: 'details',
    title: 'Evidence',
    blocks: [{ kind: 'list', items: items.filter(({ more }) => more.length > 0) }],
  };
}

function taskResult({ ignoredBy, result }: TaskReport): Inline {
  return ignoredBy === null ? result : span('warn', `ignored by ${ignoredBy}`);
}

/** The steps as they were taken, with their reasons and the evidence. Only the last `maxSteps`. */
export function stepsSection({ stages, run }: RunReport, maxSteps: number): readonly Section[] {
  const taken = stages.flatMap((stage) => stage.steps);
  const all = taken.slice(-maxSteps);
  const omitted = `These are the last ${maxSteps} of ${taken.length} steps. All of them: `;
  return section(
    'Steps',
    ...(all.length < taken.length
      ? [paragraph([omitted, span('code', `succession show ${run} --details`)])]
      : []),
    table(
      ['step', 'action', 'host', 'started', 'took', 'result', 'tolerated', 'why'],
      all.map((step) => [
        step.id,
        reportedVerb(step.kind, stages),
        step.host,
        clock(step.startedAt),
        step.tookMs === null ? '-' : duration(step.tookMs),
        step.gate === null ? span('warn', step.result) : step.result,
        step.failureTolerance < 0 ? 'not serving' : failureWords(step.failureTolerance),
        step.reason,
      ]),
    ),
    evidenceBlock(
      all.map((step) => ({
        text: `${step.id} ${reportedVerb(step.kind, stages)} ${step.host}`,
        more: stepEvidence(step).map(hostText),
      })),
    ),
  );
}

function stepEvidence({ proof, actedMs, evidence, gate, heldMs }: StepReport): readonly string[] {
  return [
    ...(proof === null
      ? []
      : [
          `Proof: the rest of the stage is safe under ${countWords(proof.faults, 'more fault')}, ${countWords(proof.states, 'state')} explored`,
        ]),
    ...(actedMs === null
      ? []
      : [`Action: ${duration(actedMs)}${evidence.map((line) => `; ${line}`).join('')}`]),
    ...(gate === null
      ? []
      : [
          `Gate: held for ${duration(heldMs ?? 0)}, epoch ${gate.epoch ?? 'unknown'}`,
          ...serverLines(gate.servers),
        ]),
  ];
}
