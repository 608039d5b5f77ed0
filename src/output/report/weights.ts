// Which facts of a run every reader needs. The short report follows from these tables, and no other file decides it.

import type { Fact } from '../text/document.js';
import type { RunReport } from './report.js';

/**
 * - `answer`: what each reader asks. It is always in the summary.
 * - `harm`: something was lost. It is in the summary, with its numbers and hosts, and the title says so.
 * - `unusual`: it is in the summary when it happens. What was not observed counts as unusual.
 * - `usual`: true of each run that goes as planned. Only the full report has it.
 */
type Weight = 'answer' | 'harm' | 'unusual' | 'usual';

const weights = {
  'time-without-writes': 'answer',
  'service-at-stop': 'answer',
  'time-without-mesos': 'answer',
  'data-kept': 'answer',
  'sessions-kept': 'answer',
  'mesos-counts': 'answer',
  /** What the operator has asked for, where the title does not prove it: a version, a value, restored znodes. */
  result: 'answer',

  'lost-writes': 'harm',
  'lost-sessions': 'harm',
  'lost-agents': 'harm',
  'lost-tasks': 'harm',

  unfinished: 'unusual',
  'members-at-stop': 'unusual',
  'not-observed': 'unusual',
  'worse-than-planned': 'unusual',
  /** The operator has confirmed this loss, and needs to know where it ends. */
  'accepted-loss': 'unusual',
  warning: 'unusual',

  'as-planned': 'usual',
  /** Steps, soak, resumes and other orders. The log has shown them, and none needs an action. */
  course: 'usual',
  figure: 'usual',
  /** How a fact was found. */
  method: 'usual',
  caveat: 'usual',
} as const satisfies Record<string, Weight>;

export type StatementKind = keyof typeof weights;

/** One fact, as a sentence with its full stop. */
export interface ReportStatement {
  readonly kind: StatementKind;
  readonly text: string;
}

export function said(kind: StatementKind, text: string): ReportStatement {
  return { kind, text };
}

/** The facts about one question of the reader. `text` is the answer in some words, without a full stop. */
export interface ReportTopic extends Pick<Fact, 'label' | 'text' | 'tone'> {
  readonly kind: StatementKind;
  readonly statements: readonly ReportStatement[];
}

export type TopicAnswer = Omit<ReportTopic, 'label'>;

const isUsual = ({ kind }: ReportStatement): boolean => weights[kind] === 'usual';

function isInSummary(topic: ReportTopic): boolean {
  return topic.tone !== undefined || ![topic, ...topic.statements].every(isUsual);
}

export function isHarm(topic: ReportTopic): boolean {
  return [topic, ...topic.statements].some(({ kind }) => weights[kind] === 'harm');
}

/** The topics without their usual facts, a fact on each line. */
export function summaryOf(topics: readonly ReportTopic[]): readonly Fact[] {
  return topics.filter(isInSummary).map((topic) => {
    const tone = topic.tone ?? (isHarm(topic) ? 'warn' : undefined);
    const points = topic.statements.filter((one) => !isUsual(one)).map(({ text }) => text);
    return { label: topic.label, text: topic.text, more: '', points, ...(tone && { tone }) };
  });
}

/** What {@link summaryOf} leaves out. */
export function usualFactsOf(
  topics: readonly ReportTopic[],
): readonly (readonly [label: string, text: string])[] {
  return topics.flatMap((topic) =>
    [
      ...(isInSummary(topic) ? [] : [`${topic.text}.`]),
      ...topic.statements.filter(isUsual).map(({ text }) => text),
    ].map((text) => [topic.label, text] as const),
  );
}

/** Whether the short report has a table or a section that the full report always has. */
export const isInShortReport = {
  hosts: ({ status, hosts, recovery }) =>
    status !== 'finished' ||
    (recovery === undefined &&
      hosts.some(({ isMissing, role, idAfter }) => isMissing || (role === 'unknown' && idAfter !== null))),
  values: ({ effects }) =>
    effects !== undefined &&
    (effects.notCompared.length > 0 || effects.values.some(({ result }) => result !== 'in-force')),
  /** A backup that later runs prune matters only if the data are in doubt. */
  backup: (_, topics) => topics.some(({ kind }) => kind === 'lost-writes'),
} as const satisfies Record<string, (report: RunReport, topics: readonly ReportTopic[]) => boolean>;
