// The answer of a report to the question whether clients could write. It claims only what the run has observed.

import { duration } from '../../model/duration.js';
import { capital, clock, countWords, formatList, secondsWords } from '../../model/wording.js';
import { failureWords, unmeasuredWords } from '../status/health-wording.js';
import type { Answer } from '../text/document.js';
import { observedClientSentences, missingSessions } from './client-facts.js';
import { mesosWords } from './observed-mesos.js';
import type { RunReport } from './report.js';

/** Whether the run has ended, or waits for a person, before its last stage was complete. */
export function isCutShort({ status }: RunReport): boolean {
  return status !== 'finished' && status !== 'running';
}

export function serviceAnswer(report: RunReport): Answer {
  const answer = report.status === 'finished' ? wholeRunAnswer(report) : lastStateAnswer(report);
  return {
    ...(missingSessions(report).length > 0 && { tone: 'warn' }),
    ...answer,
    more: answer.more + mesosWords(report) + observedClientSentences(report),
  };
}

const probeSentence = 'These are the gaps of Succession’s own write probe; applications can see longer ones.';

function wholeRunAnswer(report: RunReport): Answer {
  const { total, expected } = report;
  const { unavailableMs, acknowledged } = total;
  if (acknowledged === 0)
    return { text: 'Not measured', more: 'The write probe has no record.', tone: 'warn' };
  const unmeasured = unmeasuredSentences(report);
  const gaps = unavailableMs === 0 ? 'No gap in the writes' : `${duration(unavailableMs)} without writes`;
  return {
    text: unmeasured === '' ? gaps : `${gaps} while the run watched`,
    more: `${capital(gapWords(report))}. The plan expected about ${secondsWords(expected.unavailableMs)} in all.${unmeasured} ${probeSentence}`,
    ...(unavailableMs > expected.unavailableMs ? { tone: 'warn' } : {}),
  };
}

/** The ensemble at the stop, or else as the run saw it last. */
function lastStateAnswer(report: RunReport): Answer {
  const { health, healthSeenAt, total, status } = report;
  const soFar =
    total.acknowledged === 0
      ? 'The write probe has no record.'
      : `${total.unavailableMs === 0 ? 'No gap in the writes' : `${duration(total.unavailableMs)} without writes`} so far, ${gapWords(report)}.${unmeasuredSentences(report)} ${probeSentence}`;
  if (health === null) return { text: 'The members were not observed', more: soFar, tone: 'warn' };
  const members = membersWords(report, health);
  if (healthSeenAt !== undefined) {
    const more = `At the last check, at ${clock(healthSeenAt)} UTC, ${members}. ${soFar}`;
    if (status === 'running') return { text: 'The run is under way', more };
    return { text: 'It is not known whether clients could write when the run ended', more, tone: 'warn' };
  }
  const more = `${capital(members)}. ${soFar}`;
  if (health.writes === 'no') return { text: 'Clients could not write at the stop', more, tone: 'bad' };
  if (endsInGap(report)) return { text: 'No write was acknowledged at the stop', more, tone: 'bad' };
  if (health.writes === 'unknown')
    return { text: 'It is not known whether clients could write at the stop', more, tone: 'warn' };
  return health.failureTolerance === 0
    ? {
        text: 'Clients could write at the stop, but the next failure can stop all writes',
        more,
        tone: 'warn',
      }
    : { text: 'Clients could write at the stop', more };
}

/** `2 of 3 members served (the quorum is 2), zk3 led and zk1 did not serve`. */
function membersWords({ hosts }: RunReport, health: NonNullable<RunReport['health']>): string {
  const { votes, list, quorum, leaders, failureTolerance: tolerance } = health;
  const missing = hosts.filter(({ isMissing }) => isMissing).map(({ address }) => address);
  return [
    `${votes} of ${countWords(list.length, 'member')} served (the quorum is ${quorum})`,
    leaders.length === 0 ? 'no leader was seen' : `${formatList(leaders)} led`,
    ...(missing.length > 0 ? [`${formatList(missing)} did not serve`] : []),
    ...(tolerance !== null && tolerance >= 0 ? [`the ensemble tolerated ${failureWords(tolerance)}`] : []),
  ].join(', ');
}

/** A quorum can serve and refuse all writes, for example with a full disk. */
function endsInGap({ availability, endedAt }: RunReport): boolean {
  const last = availability?.gaps.at(-1);
  return last !== undefined && Date.parse(last.at) + last.tookMs >= Date.parse(endedAt);
}

/** More periods are only in the chart and in JSON. */
const maxPeriods = 3;

/** Each with a blank before it. Empty if the write probe has measured the whole run. */
function unmeasuredSentences({ total, availability }: RunReport): string {
  const periods = (availability?.absences ?? []).map(({ from, to }) => `from ${clock(from)} to ${clock(to)}`);
  const shown = periods.length > maxPeriods ? [...periods.slice(0, maxPeriods), 'later'] : periods;
  const when = total.absentMs === undefined || periods.length === 0 ? '' : ` (${formatList(shown)})`;
  return unmeasuredWords(total)
    .map((words, index) => ` ${capital(words)}${index === 0 ? when : ''}.`)
    .join('');
}

/** `in 5 gaps, at most 1.9 s at a time`. */
function gapWords({ total: { unavailableMs, longestGapMs }, availability }: RunReport): string {
  const gaps = availability?.gaps.length ?? 0;
  if (unavailableMs === 0) return `at most ${duration(longestGapMs)} between two writes`;
  return `${gaps > 0 ? `in ${countWords(gaps, 'gap')}, ` : ''}at most ${duration(longestGapMs)} at a time`;
}
