// The answers that every reader of a report needs first: what was changed, could clients write, were writes lost, who must act.

import { capital, countWords, formatList } from '../../model/wording.js';
import { duration } from '../../model/duration.js';
import { effectOfCode, isCheckCode } from '../../engine/contract/check-codes.js';
import { comparisonSentences } from '../status/check-findings.js';
import { isSoakRequest } from '../../engine/journal/soak-state.js';
import type { Answer, Fact } from '../text/document.js';
import { activityFacts } from './mesos-activity.js';
import { effectFacts } from './process-effects.js';
import type { RunReport } from './report.js';
import { isCutShort, serviceAnswer } from './service-answer.js';
import { recoveryFacts } from '../recovery/recovery-report.js';
import { toDoAnswer } from './to-do-answer.js';
import { restoreFacts } from '../restore/restore-report.js';

/** Four answers. Before the last, there can be one about new values, and on DC/OS one about Mesos. One that needs attention has a tone. */
export function reportFacts(report: RunReport): readonly Fact[] {
  return factsOfZooKeeper(report).toSpliced(-1, 0, ...effectFacts(report), ...activityFacts(report));
}

function factsOfZooKeeper(report: RunReport): readonly Fact[] {
  if (report.recovery !== undefined) return recoveryFacts(report, report.recovery, toDoAnswer(report));
  if (report.restore !== undefined) return restoreFacts(report, report.restore, toDoAnswer(report));
  const change = { label: 'Change', ...changeAnswer(report) };
  const service = { label: 'Service', ...serviceAnswer(report) };
  return [
    // After a stop, the first question is whether the ensemble serves.
    ...(isCutShort(report) ? [service, change] : [change, service]),
    { label: 'Data', ...dataAnswer(report) },
    { label: 'To do', ...toDoAnswer(report) },
  ];
}

function changeAnswer(report: RunReport): Answer {
  const { status, stages, stagesPlanned, tookMs, resumes, deviations, unneededSteps = [] } = report;
  const done = stages.filter((stage) => stage.endedAt !== null).length;
  const steps = stages.flatMap((stage) => stage.steps).length;
  const isDone = status === 'finished';
  const version = stages.at(-1)?.upgrade?.to;
  const notes = [
    `${countWords(steps, 'step')} in ${duration(tookMs)}, one host at a time`,
    ...unneededSteps,
    ...soakNotes(report),
    ...(isDone && version !== undefined ? [`all members run ZooKeeper ${version}`] : []),
    ...(resumes === 0 ? [] : [`resumed ${countWords(resumes, 'time')}`]),
    ...(deviations.length === 0 ? [] : [`${countWords(deviations.length, 'deviation')} from the plan`]),
  ];
  return {
    text: `${isDone ? '' : `${capital(status)}: `}${done} of ${countWords(stagesPlanned, 'stage')} done`,
    more: `${notes.join('; ')}.`,
  };
}

/** For how long the soak has watched, and who ended it early. Empty before the soak. */
function soakNotes({ tasks, approvals }: RunReport): readonly string[] {
  const watchedMs = tasks.reduce((sum, { kind, tookMs }) => sum + (kind === 'soak' ? (tookMs ?? 0) : 0), 0);
  if (watchedMs === 0) return [];
  const given = approvals.find(isSoakRequest)?.given ?? null;
  const ended = given === null || given.via === 'timer' ? '' : `, which ${given.by} ended early`;
  return [`${duration(watchedMs)} of that was the soak${ended}`];
}

function unreadLogsWords(verdict: RunReport['verdict']): string {
  return verdict?.unreadLogs === undefined
    ? ''
    : ` The logs of ${formatList(verdict.unreadLogs)} were not read.`;
}

function dataAnswer({ verifiedWrites, verdict, total, keptDisks = [] }: RunReport): Answer {
  if (verifiedWrites === null)
    return {
      text: 'Not verified yet',
      more: `${countWords(total.acknowledged, 'write')} acknowledged. The run looks them up on every member at its end.`,
    };
  const { lost, acknowledged, members } = verifiedWrites;
  if (lost > 0)
    return {
      text: `${lost} of ${countWords(acknowledged, 'acknowledged write')} lost`,
      more: 'Keep every disk, also of removed members.',
      tone: 'bad',
    };
  const { dataCompared = 'nothing', znodes, defects = [] } = verdict ?? {};
  const lookedUp = `${countWords(acknowledged, 'write')} of the run’s own probe looked up on ${countWords(members.length, 'member')}. ${comparisonSentences({ dataCompared, znodes })}${unreadLogsWords(verdict)}`;
  if (defects.some(({ code }) => isCheckCode(code) && effectOfCode[code] === 'other-data'))
    return {
      text: 'Writes are missing on members',
      more: `Keep every disk, also of removed members. ${lookedUp}`,
      tone: 'bad',
    };
  const isCompared = dataCompared === 'digests' || znodes?.notCompared.length === 0;
  if (keptDisks.length > 0 && total.acknowledged <= acknowledged) {
    const hosts = formatList([...new Set(keptDisks.map(({ host }) => host))]);
    const isCertain = keptDisks.some(({ history }) => history === 'other');
    return {
      text: isCertain ? 'Earlier writes are not served' : 'No write of the probe lost',
      more: `The kept files of ${hosts} ${isCertain ? 'have them' : 'can have earlier writes that are not served'}. ${lookedUp}`,
      ...(isCertain && { tone: 'warn' }),
    };
  }
  if (total.acknowledged <= acknowledged)
    return { text: isCompared ? 'No write lost' : 'No write of the probe lost', more: lookedUp };
  return {
    text: 'Verified only in part',
    more: `${lookedUp} ${total.acknowledged - acknowledged} earlier ones were not, as after --force or in a copy of the run. Check your own data.`,
  };
}
