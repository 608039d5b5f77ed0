// What the report of a restore says.

import { spell } from '../../engine/contract/next-command.js';
import { compact } from '../../model/compact.js';
import { duration } from '../../model/duration.js';
import { capital, countWords, formatList } from '../../model/wording.js';
import { restoreSourceWords } from '../../planner/restore/restore-plan.js';
import type { ClientWrite, Restore } from '../../planner/restore/restore.js';
import type { RunReport } from '../report/report.js';
import { said, type ReportTopic, type TopicAnswer } from '../report/weights.js';
import { paragraph, type Section, section, verbatim } from '../text/document.js';
import { type Extent, leftSections, named } from './restore-lists.js';

function restoreOutputs({ tasks }: RunReport): RunReport['tasks'][number]['outputs'] {
  return tasks.reduce((all, { outputs }) => ({ ...all, ...outputs }), {});
}

export function restoreTopics(report: RunReport, restore: Restore): readonly ReportTopic[] {
  const { restored } = restoreOutputs(report);
  const [conflicts, low] = [restored?.clientWrites.length ?? 0, restored?.lowNumbers?.length ?? 0];
  const ofClients: ReportTopic = {
    label: 'Data',
    kind: 'warning',
    text: `Clients have written ${countWords(conflicts, 'znode')} meanwhile`,
    statements: [said('warning', 'The run has left their writes as they are.')],
    tone: 'warn',
  };
  const ofLow: ReportTopic = {
    label: 'Data',
    kind: 'warning',
    text: `Clients have given ${countWords(low, 'sequential znode')} a number that was used before`,
    statements: [said('warning', 'A consumer can skip them, or take them for former items.')],
    tone: 'bad',
  };
  return [
    { label: 'Change', ...changeAnswer(report, restore) },
    { label: 'Service', ...serviceAnswer(report) },
    ...(low > 0 ? [ofLow] : conflicts === 0 ? [] : [ofClients]),
  ];
}

function changeAnswer(report: RunReport, restore: Restore): TopicAnswer {
  const { status, tookMs, resumes } = report;
  const { restored } = restoreOutputs(report);
  if (restored === undefined)
    return {
      kind: 'unfinished',
      text: `${capital(status)}: not all znodes are written`,
      statements: [
        said(
          'warning',
          'Sequence counters can still be too low. If a client creates sequential znodes, keep it stopped.',
        ),
      ],
      tone: 'warn',
    };
  const acls = restored.overwrittenAcls ?? 0;
  const deeds = compact([
    restore.creates > 0 && `${restored.created} of ${countWords(restore.creates, 'missing znode')} created`,
    restored.overwritten > 0 && `${countWords(restored.overwritten, 'value')} overwritten`,
    acls > 0 && `${countWords(acls, 'access list')} set`,
  ]);
  return {
    kind: 'result',
    text: deeds.join(', ') || 'No znode created or overwritten',
    statements: compact([
      said('result', `They come from ${restoreSourceWords(restore)}.`),
      said('course', `It took ${duration(tookMs)}.`),
      resumes > 0 && said('course', `The run was resumed ${countWords(resumes, 'time')}.`),
      said('caveat', 'Times and zxids are new.'),
    ]),
  };
}

function serviceAnswer(report: RunReport): TopicAnswer {
  const { memberTrouble, resumes, clusterFile } = report;
  const { members } = restoreOutputs(report).restored ?? {};
  if (memberTrouble !== undefined)
    return {
      kind: 'service-at-stop',
      text: memberTrouble,
      statements: [said('warning', 'The run has written nothing since.')],
      tone: 'bad',
    };
  if (members === undefined)
    return {
      kind: 'not-observed',
      text: 'Not recorded',
      statements: [
        said('not-observed', `See which members serve with ${spell({ kind: 'status' }, clusterFile)}.`),
      ],
    };
  const { served, unseen, waitedMs, withUncheckedSnapshot: unchecked } = members;
  return {
    kind: 'service-at-stop',
    text: `${formatList(served)} served while the run wrote${resumes > 0 ? ', since its last resume' : ''}`,
    statements: compact([
      unseen.length > 0 && said('warning', `${formatList(unseen)} did not serve us when the writes began.`),
      waitedMs >= 1000 &&
        said('course', `The run has waited ${duration(waitedMs)} for members that were behind.`),
      unchecked.length > 0 &&
        said(
          'not-observed',
          `The newest snapshot of ${formatList(unchecked)} was not checked, and can lack a part of the restore (ZOOKEEPER-3127). After the next start there, run ${spell({ kind: 'status', isDeep: true }, clusterFile)}.`,
        ),
    ]),
    ...(unseen.length + unchecked.length > 0 && { tone: 'warn' }),
  };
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
      : `, and the access lists of up to ${countWords(temporaryAcls, 'znode')} have the run’s login`;
  return section(
    'Left by the unfinished run',
    paragraph(
      `The folder of the run has a copy of the values to restore${ofAcls}. ${temporaryAcls === 0 ? '' : 'Without that login, no further restore can finish the subtree. '}Only if you will not resume the run, remove these leftovers:`,
    ),
    verbatim([spell({ kind: 'abandon', run })]),
  );
}
