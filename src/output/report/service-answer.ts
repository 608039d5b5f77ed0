// The answer of a report to the question whether clients could write. It claims only what the run has observed.

import { compact } from '../../model/compact.js';
import { duration } from '../../model/duration.js';
import { capital, clock, countWords, formatList, secondsWords } from '../../model/wording.js';
import { failureWords, unmeasuredWords } from '../status/health-wording.js';
import { mesosStatements } from './observed-mesos.js';
import type { RunReport } from './report.js';
import { said, type ReportStatement, type TopicAnswer } from './weights.js';

/** Whether the run has ended, or waits for a person, before its last stage was complete. */
export function isCutShort({ status }: Pick<RunReport, 'status'>): boolean {
  return status !== 'finished' && status !== 'running';
}

export function serviceAnswer(report: RunReport): TopicAnswer {
  const answer = report.status === 'finished' ? wholeRunAnswer(report) : lastStateAnswer(report);
  // The present failure is printed in full.
  const soaks = (report.alarms ?? [])
    .filter(({ code }) => code === 'soak')
    .slice(0, report.failure?.code === 'soak' ? -1 : undefined)
    .map(({ at, message }) => said('warning', `At ${clock(at)} UTC, ${message}.`));
  return {
    ...(soaks.length > 0 && { tone: 'warn' }),
    ...answer,
    statements: [...answer.statements, ...soaks, ...mesosStatements(report)],
  };
}

const ofProbe = said(
  'caveat',
  'These are the gaps of Succession’s own write probe; applications can see longer ones.',
);
const noRecord = said('not-observed', 'The write probe has no record.');

function wholeRunAnswer(report: RunReport): TopicAnswer {
  const { total, expected } = report;
  if (total.acknowledged === 0)
    return { kind: 'not-observed', text: 'Not measured', statements: [noRecord], tone: 'warn' };
  const unmeasured = unmeasuredStatements(report);
  const isWorse = total.unavailableMs > expected.unavailableMs;
  return {
    kind: 'time-without-writes',
    text: `${withoutWritesWords(report)}${unmeasured.length === 0 ? '' : ' while the run watched'}`,
    statements: [
      said(
        isWorse ? 'worse-than-planned' : 'as-planned',
        `The plan expected about ${secondsWords(expected.unavailableMs)} in all.`,
      ),
      said(isWorse ? 'worse-than-planned' : 'figure', gapSentence(report)),
      ...unmeasured,
      ofProbe,
    ],
    ...(isWorse && { tone: 'warn' }),
  };
}

function withoutWritesWords({ total: { unavailableMs } }: RunReport): string {
  return unavailableMs === 0 ? 'No gap in the writes' : `${duration(unavailableMs)} without writes`;
}

/** The ensemble at the stop, or else as the run saw it last. */
function lastStateAnswer(report: RunReport): TopicAnswer {
  const { health, total } = report;
  const soFar =
    total.acknowledged === 0
      ? [noRecord]
      : [
          said('time-without-writes', `${withoutWritesWords(report)} during the run.`),
          said('figure', gapSentence(report)),
          ...unmeasuredStatements(report),
          ofProbe,
        ];
  if (health === null)
    return { kind: 'not-observed', text: 'The members were not observed', statements: soFar, tone: 'warn' };
  return {
    kind: 'service-at-stop',
    ...couldWrite(report, health),
    statements: [...memberStatements(report, health), ...soFar],
  };
}

type Health = NonNullable<RunReport['health']>;

function couldWrite(report: RunReport, health: Health): Pick<TopicAnswer, 'text' | 'tone'> {
  if (report.healthSeenAt !== undefined)
    return report.status === 'running'
      ? { text: 'The run is under way' }
      : { text: 'It is not known whether clients could write when the run ended', tone: 'warn' };
  if (health.writes === 'no') return { text: 'At the last check, clients could not write', tone: 'bad' };
  if (endsInGap(report)) return { text: 'At the last check, no write was acknowledged', tone: 'bad' };
  if (health.writes === 'unknown')
    return { text: 'It is not known whether clients could write at the last check', tone: 'warn' };
  return health.failureTolerance === 0
    ? {
        text: 'At the last check, clients could write. One more failure can stop all writes',
        tone: 'warn',
      }
    : { text: 'At the last check, clients could write' };
}

function memberStatements({ hosts, healthSeenAt }: RunReport, health: Health): readonly ReportStatement[] {
  const { votes, list, quorum, leaders, failureTolerance: tolerance } = health;
  const missing = hosts.filter(({ isMissing }) => isMissing).map(({ address }) => address);
  const when = healthSeenAt === undefined ? '' : `At the last check, at ${clock(healthSeenAt)} UTC, `;
  return compact([
    said(
      'members-at-stop',
      `${when}${votes} of ${countWords(list.length, 'member')} served (the quorum is ${quorum}).`,
    ),
    missing.length > 0 && said('members-at-stop', `${formatList(missing)} did not serve.`),
    tolerance === 0 &&
      votes > quorum &&
      said(
        'members-at-stop',
        'With their present server lists, not every majority of them can elect a leader.',
      ),
    leaders.length === 0
      ? said('members-at-stop', 'No leader was seen.')
      : said(leaders.length === 1 ? 'figure' : 'members-at-stop', `${formatList(leaders)} led.`),
    tolerance !== null &&
      tolerance >= 0 &&
      said('figure', `The ensemble tolerated ${failureWords(tolerance)}.`),
  ]);
}

/** A quorum can serve and refuse all writes, for example with a full disk. */
function endsInGap({ availability, endedAt }: RunReport): boolean {
  const last = availability?.gaps.at(-1);
  return last !== undefined && Date.parse(last.at) + last.tookMs >= Date.parse(endedAt);
}

/** More periods are only in the chart and in JSON. */
const maxPeriods = 3;

/** Empty if the write probe has measured the whole run. */
function unmeasuredStatements({ total, availability }: RunReport): readonly ReportStatement[] {
  const periods = (availability?.absences ?? []).map(({ from, to }) => `from ${clock(from)} to ${clock(to)}`);
  const shown = periods.length > maxPeriods ? [...periods.slice(0, maxPeriods), 'later'] : periods;
  return compact([
    ...unmeasuredWords(total).map((words) => said('not-observed', `${capital(words)}.`)),
    total.absentMs !== undefined &&
      periods.length > 0 &&
      said('figure', `No process worked on the run ${formatList(shown)}.`),
  ]);
}

function gapSentence({ total: { unavailableMs, longestGapMs }, availability }: RunReport): string {
  const gaps = availability?.gaps.length ?? 0;
  if (unavailableMs === 0) return `At most ${duration(longestGapMs)} passed between two writes.`;
  return `The longest ${gaps > 1 ? `of ${gaps} gaps` : 'gap'} took ${duration(longestGapMs)}.`;
}
