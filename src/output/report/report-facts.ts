// The questions of each reader of a report: what was changed, could clients write, was anything lost, who must act.

import { effectOfCode, isCheckCode } from '../../engine/contract/check-codes.js';
import { isFailing } from '../../engine/journal/run-state.js';
import { isSoakRequest } from '../../engine/journal/soak-state.js';
import { compact } from '../../model/compact.js';
import { duration } from '../../model/duration.js';
import { capital, clock, countWords, formatList } from '../../model/wording.js';
import { recoveryTopics } from '../recovery/recovery-report.js';
import { restoreTopics } from '../restore/restore-report.js';
import { comparisonSentences } from '../status/check-findings.js';
import type { Fact } from '../text/document.js';
import { clientTopics } from './client-facts.js';
import { activityTopics, agentTopics } from './mesos-activity.js';
import { effectTopics } from './process-effects.js';
import type { RunReport } from './report.js';
import { isCutShort, serviceAnswer } from './service-answer.js';
import { toDoAnswer } from './to-do-answer.js';
import {
  isHarm,
  said,
  type ReportStatement,
  summaryOf,
  type ReportTopic,
  type TopicAnswer,
} from './weights.js';

/** The summary: the answers, with all that is unusual, and last what to do. One that needs attention has a tone. */
export function reportFacts(report: RunReport): readonly Fact[] {
  return [...summaryOf(reportTopics(report)), { label: 'To do', ...toDoAnswer(report) }];
}

/** The status. A run that has done harm has not simply finished. */
export function outcomeWords(report: RunReport): string {
  const { status, failure } = report;
  if (failure?.isPlanned === true) return 'waits for you';
  if (status !== 'finished') return status;
  if (isFailing(report)) return 'finished, but the ensemble is failing';
  return reportTopics(report).some(isHarm) ? 'finished, but with losses' : status;
}

/** All facts of the run, also the usual ones. */
export function reportTopics(report: RunReport): readonly ReportTopic[] {
  return [
    ...topicsOfZooKeeper(report),
    ...effectTopics(report),
    ...activityTopics(report),
    ...agentTopics(report),
  ];
}

function topicsOfZooKeeper(report: RunReport): readonly ReportTopic[] {
  if (report.recovery !== undefined) return recoveryTopics(report, report.recovery);
  if (report.restore !== undefined) return restoreTopics(report, report.restore);
  const change = { label: 'Change', ...changeAnswer(report) };
  const service = { label: 'Service', ...serviceAnswer(report) };
  return [
    // After a stop, the first question is whether the ensemble serves.
    ...(isCutShort(report) ? [service, change] : [change, service]),
    ...clientTopics(report),
    { label: 'Data', ...dataAnswer(report) },
  ];
}

function changeAnswer(report: RunReport): TopicAnswer {
  const { status, stages, stagesPlanned, tookMs, resumes, deviations, unneededSteps = [] } = report;
  const done = stages.filter((stage) => stage.endedAt !== null).length;
  const steps = stages.flatMap((stage) => stage.steps).length;
  const progress = `${done} of ${countWords(stagesPlanned, 'stage')} done`;
  const course = compact([
    `${countWords(steps, 'step')} in ${duration(tookMs)}, one host at a time`,
    ...soakNotes(report),
    ...unneededSteps,
    resumes > 0 && `the run was resumed ${countWords(resumes, 'time')}`,
    deviations.length > 0 && `${countWords(deviations.length, 'deviation')} from the plan`,
  ]).map((note) => said('course', `${capital(note)}.`));
  if (status !== 'finished') return { kind: 'unfinished', text: progress, statements: course };
  const version = stages.at(-1)?.upgrade?.to;
  if (version === undefined)
    return { kind: done < stagesPlanned ? 'unfinished' : 'as-planned', text: progress, statements: course };
  return { kind: 'result', text: `${progress}: all members run ZooKeeper ${version}`, statements: course };
}

/** For how long the soak has watched, and who ended it early. Empty before the soak. */
function soakNotes({ tasks, approvals }: RunReport): readonly string[] {
  const watchedMs = tasks.reduce((sum, { kind, tookMs }) => sum + (kind === 'soak' ? (tookMs ?? 0) : 0), 0);
  if (watchedMs === 0) return [];
  const given = approvals.find(isSoakRequest)?.given ?? null;
  const ended = given === null || given.via === 'timer' ? '' : `, which ${given.by} ended early`;
  return [`${duration(watchedMs)} of that was the soak${ended}`];
}

const keepDisks = said('lost-writes', 'Keep every disk, also of removed members.');

function dataAnswer(report: RunReport): TopicAnswer {
  const { verifiedWrites, total, alarms = [] } = report;
  const missedWrites = alarms.filter(({ code }) => code === 'lost-writes');
  const lacking = (verifiedWrites?.members ?? []).filter(({ lost }) => lost > 0);
  if (verifiedWrites !== null && lacking.length > 0) {
    // Two members can lack the same writes.
    const most = Math.max(...lacking.map(({ lost }) => lost));
    const hosts = formatList(lacking.map(({ address }) => address));
    const text = `${lacking.length > 1 ? 'At least ' : ''}${most} of ${countWords(verifiedWrites.acknowledged, 'acknowledged write')} lost on ${hosts}`;
    return { kind: 'lost-writes', text, statements: [keepDisks], tone: 'bad' };
  }
  const answer: TopicAnswer =
    verifiedWrites === null
      ? {
          kind: 'not-observed',
          text: 'Not verified yet',
          statements: [
            said('figure', `${countWords(total.acknowledged, 'write')} acknowledged.`),
            said('method', 'The run looks them up on every member at its end.'),
          ],
        }
      : verifiedAnswer(report, verifiedWrites);
  if (missedWrites.length === 0) return answer;
  const missed = missedWrites.map(({ at, message, seen }) =>
    said('lost-writes', `At ${clock(at)} UTC, ${message} (${seen.join('; ')}).`),
  );
  const since = verifiedWrites === null ? [] : [said('data-kept', `The last lookup: ${answer.text}.`)];
  return {
    kind: 'lost-writes',
    text: 'Acknowledged writes were missing',
    statements: [...missed, ...since, ...answer.statements.filter((one) => one !== keepDisks), keepDisks],
    tone: 'bad',
  };
}

/** The lookup has found each write that it knows. */
function verifiedAnswer(
  { verdict, total, keptDisks = [] }: RunReport,
  { acknowledged, members }: NonNullable<RunReport['verifiedWrites']>,
): TopicAnswer {
  const { dataCompared = 'nothing', znodes, defects = [], unreadLogs } = verdict ?? {};
  const isCompared = dataCompared === 'digests' || znodes?.notCompared.length === 0;
  const lookedUp: readonly ReportStatement[] = compact([
    said(
      'method',
      `${countWords(acknowledged, 'write')} of the run’s own probe looked up on ${countWords(members.length, 'member')}.`,
    ),
    said(isCompared ? 'method' : 'not-observed', comparisonSentences({ dataCompared, znodes })),
    unreadLogs !== undefined && said('not-observed', `The logs of ${formatList(unreadLogs)} were not read.`),
  ]);
  const differing = defects.filter(({ code }) => isCheckCode(code) && effectOfCode[code] === 'other-data');
  if (differing.length > 0)
    return {
      kind: 'lost-writes',
      text: 'Writes are missing on members',
      statements: [keepDisks, ...lookedUp],
      tone: 'bad',
    };
  const keepers = formatList([...new Set(keptDisks.map(({ host }) => host))]);
  const isCertain = keptDisks.some(({ history }) => history === 'other');
  const unverified = total.acknowledged - acknowledged;
  const statements = compact([
    keptDisks.length > 0 &&
      said(
        isCertain ? 'lost-writes' : 'warning',
        `The kept files of ${keepers} ${isCertain ? 'have them' : 'can have earlier writes that are not served'}.`,
      ),
    unverified > 0 &&
      said(
        'not-observed',
        `${countWords(acknowledged, 'write')} of the probe were looked up. ${unverified} earlier ones were not, as after --force or in a copy of the run. Check your own data.`,
      ),
    ...lookedUp,
  ]);
  if (isCertain) return { kind: 'lost-writes', text: 'Some earlier writes are not served', statements };
  if (unverified > 0) return { kind: 'not-observed', text: 'Verified only in part', statements };
  const isWhole = isCompared && keptDisks.length === 0;
  return { kind: 'data-kept', text: isWhole ? 'No write lost' : 'No write of the probe lost', statements };
}
