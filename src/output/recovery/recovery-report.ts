// The parts of a report that differ for a recovery. It must not claim what the report of a change can: that no
// write is lost, or for how long clients could not write.

import { compact } from '../../model/compact.js';
import { duration } from '../../model/duration.js';
import { countWords, moment } from '../../model/wording.js';
import type { Recovery, RecoveryChoice } from '../../planner/recovery/recovery.js';
import {
  comparisonWords,
  recoverySourceWords,
  transactionWords,
} from '../../planner/recovery/recovery-wording.js';
import type { ReportBody, RunReport } from '../report/report.js';
import { said, type ReportStatement, type ReportTopic, type TopicAnswer } from '../report/weights.js';
import { list, type Section, section } from '../text/document.js';
import { diskTable } from './recovery-document.js';
import { clientReasonSentences, damageSentences, neverStartSentences } from './recovery-warnings.js';
import { countCaveat, cutSections, givenUpCountWords } from './source-details.js';
import { recoveredMastersSection } from './masters-section.js';

export function recoveryTopics(report: RunReport, recovery: Recovery): readonly ReportTopic[] {
  return [
    { label: 'Change', ...changeAnswer(report) },
    { label: 'Service', ...serviceAnswer(report) },
    { label: 'Data', ...dataAnswer(report, recovery) },
  ];
}

/** Empty for the report of another run. The short form has only losses and dangers: the summary says what clients need. */
export function recoverySections(report: RunReport, extent: 'short' | 'full' = 'full'): readonly Section[] {
  const { recovery } = report;
  if (recovery === undefined) return [];
  const choice = choiceIn(report);
  const mesosLogs = report.tasks.findLast(({ outputs }) => outputs.mesosLogs !== undefined)?.outputs
    .mesosLogs;
  const isFull = extent === 'full';
  const hasReplaced = report.tasks.some(({ kind }) => kind === 'replace-data');
  return [
    ...(hasReplaced ? section('What must never start again', list(neverStartSentences(recovery))) : []),
    ...(hasReplaced ? recoveredMastersSection({ mesosLogs }, extent) : []),
    ...(hasReplaced && isFull ? section('What clients see', list(clientReasonSentences(recovery))) : []),
    ...(hasReplaced && isFull ? cutSections(recovery) : []),
    ...(choice === undefined
      ? []
      : section(
          'Disks before the recovery',
          ...(isFull ? [diskTable(choice.disks, choice.source)] : []),
          list(damageSentences(choice)),
        )),
  ];
}

/** What has happened to the data, in whole sentences. */
export function recoveredDataWords(report: ReportBody, recovery: Recovery): string {
  const { text, statements } = dataAnswer(report, recovery);
  return [`Data: ${text}.`, ...statements.map((statement) => statement.text)].join(' ');
}

function choiceIn({ tasks }: ReportBody): RecoveryChoice | undefined {
  return tasks.findLast(({ outputs }) => outputs.recoveryChoice !== undefined)?.outputs.recoveryChoice;
}

function changeAnswer({ status, tasks, tookMs, resumes, to }: RunReport): TopicAnswer {
  const resumed =
    resumes === 0 ? [] : [said('course', `The run was resumed ${countWords(resumes, 'time')}.`)];
  if (status === 'finished')
    return {
      kind: 'as-planned',
      text: `${countWords(to.length, 'member')} recovered`,
      statements: [said('course', `It took ${duration(tookMs)}.`), ...resumed],
    };
  const last = tasks.slice(-1).map(({ sentence }) => said('unfinished', `Its last task was: ${sentence}.`));
  return { kind: 'unfinished', text: `Not finished: ${status}`, statements: [...last, ...resumed] };
}

function serviceAnswer({ status, stages: [stage], tasks }: RunReport): TopicAnswer {
  const kind = 'service-at-stop';
  if (stage !== undefined) {
    const since = `All members served, and accepted writes, at ${moment(stage.startedAt)}.`;
    return status === 'finished'
      ? { kind, text: 'Clients can write', statements: [said('method', since)] }
      : { kind, text: 'The ensemble has served again', statements: [said(kind, since)], tone: 'warn' };
  }
  if (tasks.some((task) => task.kind === 'start-all'))
    return {
      kind,
      text: 'Not all members have served yet',
      statements: [said(kind, 'The run has begun to start the servers.')],
      tone: 'bad',
    };
  return tasks.some((task) => task.kind === 'stop-all')
    ? {
        kind,
        text: 'Clients cannot write',
        statements: [said('warning', 'A server that the recovery has stopped does not start by itself.')],
        tone: 'bad',
      }
    : { kind, text: 'As before the run', statements: [said(kind, 'No server was stopped.')] };
}

function dataAnswer(report: ReportBody, recovery: Recovery): TopicAnswer {
  const { run, tasks, verifiedWrites } = report;
  const replacing = tasks.find(({ kind }) => kind === 'replace-data');
  if (replacing === undefined)
    return {
      kind: 'data-kept',
      text: 'Not changed',
      statements: [said('data-kept', 'Each server still has its own data.')],
    };
  const { source } = choiceIn(report) ?? recovery;
  const kept = tasks.some(({ outputs }) => outputs.backups !== undefined)
    ? [said('figure', `The survivors have their former files in succession-backup/${run}.`)]
    : [];
  if (replacing.result !== 'done')
    return {
      kind: 'unfinished',
      text: 'Partly replaced',
      statements: [said('warning', 'Do not start a server by hand.'), ...kept],
      tone: 'bad',
    };
  const lost = verifiedWrites?.lost ?? 0;
  const ended = tasks.findLast(({ outputs }) => outputs.endedSessions !== undefined)?.outputs.endedSessions;
  return {
    kind: 'accepted-loss',
    text: `${isDisputed(report) ? 'In doubt, but copied' : 'Kept'} up to transaction ${transactionWords(source.last)}`,
    statements: compact([
      // The title names the source of the plan.
      said(
        recoverySourceWords(source) === recoverySourceWords(recovery.source) ? 'as-planned' : 'warning',
        `The data are those of ${recoverySourceWords(source)}.`,
      ),
      said(
        'accepted-loss',
        source.cut === undefined
          ? 'Any later write is lost. It is not known how many there were.'
          : `The recovery gave up ${givenUpCountWords(source.cut)}.`,
      ),
      source.cut !== undefined && said('caveat', countCaveat),
      ended !== undefined &&
        said(
          'accepted-loss',
          `The recovery has ended ${countWords(ended.sessions, 'session')}, with ${countWords(ended.ephemerals, 'ephemeral znode')}.`,
        ),
      lost > 0 && said('lost-writes', `Of the writes since the start of the servers, ${lost} are missing.`),
      integrityStatement(source),
      ...comparisonStatements(report),
      ...kept,
    ]),
    tone: lost === 0 && !isDisputed(report) ? 'warn' : 'bad',
  };
}

/** Whether the comparison after the start has failed, also if the operator has ignored that. */
function isDisputed({ tasks, failure }: ReportBody): boolean {
  return (
    failure?.code === 'compare-data' ||
    tasks.some(({ kind, result }) => kind === 'compare-data' && result === 'ignored')
  );
}

/** What was verified before the start of the servers. */
function integrityStatement({ integrity }: Recovery['source']): ReportStatement {
  return {
    whole: said('method', 'The source was read to its end, and is intact.'),
    damaged: said('accepted-loss', 'The source is not intact, and you have accepted that.'),
    unread: said('not-observed', 'Only the last record of the source was read.'),
  }[integrity?.kind ?? 'unread'];
}

function comparisonStatements(report: ReportBody): readonly ReportStatement[] {
  if (isDisputed(report)) return [said('warning', 'After the start, the comparison of the data has failed.')];
  const comparison = report.tasks.findLast(({ kind }) => kind === 'compare-data')?.outputs.dataComparison;
  const notCompared = said('not-observed', 'The served tree was not compared with the source.');
  if (comparison === undefined) return [notCompared];
  const { withSource, betweenServers } = comparison;
  const isUsual = withSource.kind !== 'differs' && betweenServers !== 'nothing';
  return [
    ...(isUsual && withSource.kind === 'not-compared' ? [notCompared] : []),
    said(isUsual ? 'method' : 'warning', `After the start, ${comparisonWords(comparison).join(', and ')}.`),
  ];
}
