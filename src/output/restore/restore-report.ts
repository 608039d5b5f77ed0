// What the report of a restore says.

import { spell } from '../../engine/contract/next-command.js';
import { compact } from '../../model/compact.js';
import { duration } from '../../model/duration.js';
import { capital, countWords, formatList } from '../../model/wording.js';
import { applicationAdvice } from '../../planner/recovery/applications.js';
import { restoreSourceWords } from '../../planner/restore/restore-plan.js';
import type { ClientWrite, Restore } from '../../planner/restore/restore.js';
import type { RunReport } from '../report/report.js';
import { type Answer, type Fact, paragraph, type Section, section, verbatim } from '../text/document.js';
import { type Extent, leftSections, named } from './restore-lists.js';

function restoreOutputs({ tasks }: RunReport): RunReport['tasks'][number]['outputs'] {
  return tasks.reduce((all, { outputs }) => ({ ...all, ...outputs }), {});
}

/** `toDo`: the answer that each report has. */
export function restoreFacts(report: RunReport, restore: Restore, toDo: Answer): readonly Fact[] {
  const { status, tookMs, resumes } = report;
  const { restored } = restoreOutputs(report);
  const conflicts = restored?.clientWrites.length ?? 0;
  const acls = restored?.overwrittenAcls ?? 0;
  const change: Answer =
    restored === undefined
      ? {
          text: `${capital(status)}: not all znodes are written`,
          more: 'Counters can still be low, so keep the clients stopped that create sequential znodes.',
          tone: 'warn',
        }
      : {
          text: `${restored.created} of ${countWords(restore.creates, 'missing znode')} created, ${restored.overwritten} overwritten${acls === 0 ? '' : `, ${countWords(acls, 'access list')} set`}`,
          more: `From ${restoreSourceWords(restore)}, in ${duration(tookMs)}${resumes === 0 ? '' : `; resumed ${countWords(resumes, 'time')}`}. Times and zxids are new.`,
        };
  const clients: Answer = {
    text: `Clients have written ${countWords(conflicts, 'znode')} meanwhile`,
    more: 'The run has left their writes as they are.',
    tone: 'warn',
  };
  const low = restored?.lowNumbers?.length ?? 0;
  const ofLow: Answer = {
    text: `Clients have given ${countWords(low, 'sequential znode')} a number that was used before`,
    more: 'A consumer can skip them, or take them for former items.',
    tone: 'bad',
  };
  return [
    { label: 'Change', ...change },
    { label: 'Service', ...serviceAnswer(report) },
    ...(low > 0 ? [{ label: 'Data', ...ofLow }] : conflicts === 0 ? [] : [{ label: 'Data', ...clients }]),
    { label: 'To do', ...restoreToDo(report, restore, toDo) },
  ];
}

function serviceAnswer(report: RunReport): Answer {
  const { memberTrouble, resumes, clusterFile } = report;
  const { members } = restoreOutputs(report).restored ?? {};
  if (memberTrouble !== undefined)
    return { text: memberTrouble, more: 'The run has written nothing since.', tone: 'bad' };
  if (members === undefined)
    return {
      text: 'Not recorded',
      more: `See which members serve with ${spell({ kind: 'status' }, clusterFile)}.`,
    };
  const { served, unseen, waitedMs, withUncheckedSnapshot: unchecked } = members;
  const more = compact([
    resumes > 0 && 'That is since the last resume.',
    unseen.length > 0 && `${formatList(unseen)} did not serve us when the writes began.`,
    waitedMs >= 1000 && `The run has waited ${duration(waitedMs)} for members that were behind.`,
    unchecked.length > 0 &&
      `The newest snapshot of ${formatList(unchecked)} was not checked, and can lack a part of the restore (ZOOKEEPER-3127). After the next start there, run ${spell({ kind: 'status', isDeep: true }, clusterFile)}.`,
  ]);
  return {
    text: `${formatList(served)} served while the run wrote`,
    more: more.join(' '),
    ...(unseen.length + unchecked.length > 0 && { tone: 'warn' }),
  };
}

function restoreToDo({ status, run }: RunReport, { applications = [] }: Restore, usual: Answer): Answer {
  const advice = applications.flatMap((application) => applicationAdvice(application, 'restore').after);
  switch (status) {
    case 'finished':
      return {
        text: 'Check the application',
        more: advice.join(' ') || 'It can need a restart: see `succession help undo-a-deletion`.',
      };
    case 'abandoned':
      return {
        text: 'Check the subtree',
        more: `It can lack znodes, and have low versions and counters: repeat the restore. Unless you have typed it already, ${spell({ kind: 'abandon', run })} removes what this run has left.`,
        tone: 'warn',
      };
    case 'paused':
    case 'interrupted':
    case 'running':
    case 'stopped':
      return usual;
  }
}

const clientWords: Readonly<Record<ClientWrite['kind'], string>> = {
  created: 'created',
  changed: 'changed',
  deleted: 'deleted, so nothing more was written below it',
  closed: 'refuses our children, so nothing more was written below it',
};

export function restoreSections(report: RunReport, restore: Restore, extent: Extent): readonly Section[] {
  const { restored, restoreWayBack } = restoreOutputs(report);
  const byClients = (restored?.clientWrites ?? []).map(({ path, kind }) => `${path}: ${clientWords[kind]}`);
  return [
    ...named('Created by clients while a counter was low', restored?.lowNumbers ?? [], extent),
    ...named('Written by clients meanwhile', byClients, extent),
    ...leftSections(restore, extent),
    ...leftoverSection(report, restore),
    ...(restoreWayBack === undefined ||
    (restored !== undefined && restored.overwritten + (restored.overwrittenAcls ?? 0) === 0)
      ? []
      : section(
          'To bring the overwritten values back',
          verbatim([restoreWayBack]),
          paragraph('That file has values of znodes. Delete it when you no longer need it.'),
        )),
  ];
}

function leftoverSection({ status, run }: RunReport, { temporaryAcls }: Restore): readonly Section[] {
  if (status === 'finished' || status === 'abandoned' || status === 'running') return [];
  const ofAcls =
    temporaryAcls === 0
      ? ''
      : `, and the access lists of up to ${countWords(temporaryAcls, 'znode')} have its login`;
  return section(
    'Left by the unfinished run',
    paragraph(
      `Its folder has the values of the znodes${ofAcls}. ${temporaryAcls === 0 ? '' : 'Without that login, no further restore can finish the subtree. '}If you will not resume it, remove that:`,
    ),
    verbatim([spell({ kind: 'abandon', run })]),
  );
}
