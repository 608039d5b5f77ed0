// The parts of a report that differ for a recovery. It must not claim what the report of a change can: that no
// write is lost, or for how long clients could not write.

import { isFailing } from '../../engine/journal/run-state.js';
import { spell } from '../../engine/contract/next-command.js';
import { duration } from '../../model/duration.js';
import { countWords, moment } from '../../model/wording.js';
import type { Recovery, RecoveryChoice } from '../../planner/recovery/recovery.js';
import {
  comparisonWords,
  recoverySourceWords,
  transactionWords,
} from '../../planner/recovery/recovery-wording.js';
import type { ReportBody, RunReport } from '../report/report.js';
import { bootWords } from '../report/boot-words.js';
import { type Answer, type Fact, list, type Section, section } from '../text/document.js';
import { diskTable } from './recovery-document.js';
import { clientSentences, damageSentences, neverStartSentences } from './recovery-warnings.js';
import { cutSections, givenUpCountWords } from './source-details.js';
import { recoveredMastersSection } from './masters-section.js';

/** The four answers of a report. `usualToDo`: the last answer as any other run would give it. */
export function recoveryFacts(report: RunReport, recovery: Recovery, usualToDo: Answer): readonly Fact[] {
  return [
    { label: 'Change', ...changeAnswer(report) },
    { label: 'Service', ...serviceAnswer(report) },
    { label: 'Data', ...dataAnswer(report, recovery) },
    { label: 'To do', ...toDoAnswer(report, recovery, usualToDo) },
  ];
}

/** Empty for the report of another run. */
export function recoverySections(report: RunReport): readonly Section[] {
  const { recovery } = report;
  if (recovery === undefined) return [];
  const choice = choiceIn(report);
  const mesosLogs = report.tasks.findLast(({ outputs }) => outputs.mesosLogs !== undefined)?.outputs
    .mesosLogs;
  const hasReplaced = report.tasks.some(({ kind }) => kind === 'replace-data');
  return [
    ...(hasReplaced ? cutSections(recovery) : []),
    ...(choice === undefined
      ? []
      : section(
          'Disks before the recovery',
          diskTable(choice.disks, choice.source),
          list(damageSentences(choice)),
        )),
    ...(hasReplaced ? recoveredMastersSection({ mesosLogs }) : []),
    ...(hasReplaced ? section('What clients see', list(clientSentences(report, recovery))) : []),
    ...(hasReplaced ? section('What must never start again', list(neverStartSentences(recovery))) : []),
  ];
}

/** What has happened to the data, in whole sentences. */
export function recoveredDataWords(report: ReportBody, recovery: Recovery): string {
  const { text, more } = dataAnswer(report, recovery);
  return `Data: ${text}. ${more}`;
}

function choiceIn({ tasks }: ReportBody): RecoveryChoice | undefined {
  return tasks.findLast(({ outputs }) => outputs.recoveryChoice !== undefined)?.outputs.recoveryChoice;
}

function changeAnswer({ status, tasks, tookMs, resumes, to }: RunReport): Answer {
  const resumed = resumes === 0 ? '' : `; resumed ${countWords(resumes, 'time')}`;
  if (status === 'finished')
    return {
      text: `${countWords(to.length, 'member')} recovered`,
      more: `It took ${duration(tookMs)}${resumed}.`,
    };
  const last = tasks.at(-1);
  return {
    text: `Not finished: ${status}`,
    more: last === undefined ? '' : `Its last task was: ${last.sentence}${resumed}.`,
  };
}

function serviceAnswer({ status, stages: [stage], tasks }: RunReport): Answer {
  if (stage !== undefined) {
    const more = `All members served, and accepted writes, at ${moment(stage.startedAt)}.`;
    return status === 'finished'
      ? { text: 'Clients can write', more }
      : { text: 'The ensemble has served again', more, tone: 'warn' };
  }
  if (tasks.some(({ kind }) => kind === 'start-all'))
    return {
      text: 'Not all members have served yet',
      more: 'The run has begun to start the servers.',
      tone: 'bad',
    };
  return tasks.some(({ kind }) => kind === 'stop-all')
    ? {
        text: 'Clients cannot write',
        more: 'A server that the recovery has stopped does not start by itself.',
        tone: 'bad',
      }
    : { text: 'As before the run', more: 'No server was stopped.' };
}

function dataAnswer(report: ReportBody, recovery: Recovery): Answer {
  const { run, tasks, verifiedWrites } = report;
  const replacing = tasks.find(({ kind }) => kind === 'replace-data');
  if (replacing === undefined) return { text: 'Not changed', more: 'Each server still has its own data.' };
  const { source } = choiceIn(report) ?? recovery;
  const hasBackups = tasks.some(({ outputs }) => outputs.backups !== undefined);
  const kept = hasBackups ? ` The survivors have their former files in succession-backup/${run}.` : '';
  if (replacing.result !== 'done')
    return { text: 'Partly replaced', more: `Do not start a server by hand.${kept}`, tone: 'bad' };
  const later =
    source.cut === undefined
      ? 'Any later write is lost, and their number is unknown.'
      : `That gave up ${givenUpCountWords(source.cut)}.`;
  const lost = verifiedWrites?.lost ?? 0;
  const probe = lost === 0 ? '' : ` Of the writes since the start of the servers, ${lost} are missing.`;
  return {
    text: `${isDisputed(report) ? 'In doubt, but copied' : 'Kept'} up to transaction ${transactionWords(source.last)}`,
    more: `The data are those of ${recoverySourceWords(source)}. ${later}${endedWords(report)}${probe} ${checkedWords(report, source)}${kept}`,
    tone: lost === 0 && !isDisputed(report) ? 'warn' : 'bad',
  };
}

function endedWords({ tasks }: ReportBody): string {
  const ended = tasks.findLast(({ outputs }) => outputs.endedSessions !== undefined)?.outputs.endedSessions;
  return ended === undefined
    ? ''
    : ` The recovery has ended ${countWords(ended.sessions, 'session')}, with ${countWords(ended.ephemerals, 'ephemeral znode')}.`;
}

/** Whether the comparison after the start has failed, also if the operator has ignored that. */
function isDisputed({ tasks, failure }: ReportBody): boolean {
  return (
    failure?.code === 'compare-data' ||
    tasks.some(({ kind, result }) => kind === 'compare-data' && result === 'ignored')
  );
}

/** What was verified before the start of the servers, and what was compared after it. */
function checkedWords(report: ReportBody, { integrity }: Recovery['source']): string {
  const before = {
    whole: 'The source was read to its end, and is intact.',
    damaged: 'The source is not intact, and you have accepted that.',
    unread: 'Only the last record of the source was read.',
  }[integrity?.kind ?? 'unread'];
  if (isDisputed(report)) return `${before} After the start, the comparison of the data has failed.`;
  const comparison = report.tasks.findLast(({ kind }) => kind === 'compare-data')?.outputs.dataComparison;
  return comparison === undefined
    ? `${before} The served tree was not compared with the source.`
    : `${before} After the start, ${comparisonWords(comparison).join(', and ')}.`;
}

function toDoAnswer(
  { run, status, failure, purpose, tasks, verdict }: RunReport,
  { gone }: Recovery,
  usual: Answer,
): Answer {
  if (failure !== null || status === 'running' || status === 'stopped' || purpose !== 'apply') return usual;
  if (isFailing({ verdict })) return usual;
  if (status === 'abandoned')
    return { text: 'Check the members', more: 'The recovery was given up or replaced.', tone: 'warn' };
  if (status !== 'finished')
    return { text: 'Continue the run', more: `${spell({ kind: 'resume', run })}.`, tone: 'warn' };
  return {
    text: gone.length === 0 ? 'Check the clients' : 'Keep the lost hosts off, and check the clients',
    more: `The sections below say why.${bootWords(tasks)}`,
    tone: 'warn',
  };
}
