// The answers that every reader of a report needs first: what was changed, could clients write, were writes lost, who must act.

import { spell } from '../../engine/contract/next-command.js';
import { capital, countWords, formatList } from '../../model/wording.js';
import { duration } from '../../model/duration.js';
import { hasPods } from '../../planner/work/stage-work.js';
import { clientWords } from '../plan/wording.js';
import { formerWords } from '../../engine/contract/connected-clients.js';
import { isSoakRequest } from '../../engine/journal/soak-state.js';
import { responsibleWords } from '../status/failure-text.js';
import type { Answer, Fact } from '../text/document.js';
import { sessionDoubt } from './client-facts.js';
import type { RunReport } from './report.js';
import { isCutShort, serviceAnswer } from './service-answer.js';
import { bootWords } from './boot-words.js';
import { recoveryFacts } from '../recovery/recovery-report.js';
import { formerMachineSentences, hostKeySentences } from '../plan/move-wording.js';

/** Four answers. One that needs attention has a tone. */
export function reportFacts(report: RunReport): readonly Fact[] {
  if (report.recovery !== undefined) return recoveryFacts(report, report.recovery, toDoAnswer(report));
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

function dataAnswer({ verifiedWrites, total, keptDisks = [] }: RunReport): Answer {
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
  const lookedUp = `${countWords(acknowledged, 'write')} of the run’s own probe looked up on ${countWords(members.length, 'member')}.`;
  if (keptDisks.length > 0 && total.acknowledged <= acknowledged) {
    const hosts = formatList([...new Set(keptDisks.map(({ host }) => host))]);
    const isCertain = keptDisks.some(({ history }) => history === 'other');
    return {
      text: isCertain ? 'Earlier writes are not served' : 'No write of the probe lost',
      more: `The kept files of ${hosts} ${isCertain ? 'have them' : 'can have earlier writes that are not served'}. ${lookedUp}`,
      ...(isCertain && { tone: 'warn' }),
    };
  }
  if (total.acknowledged <= acknowledged) return { text: 'No write lost', more: lookedUp };
  return {
    text: 'Verified only in part',
    more: `${lookedUp} ${total.acknowledged - acknowledged} earlier ones were not, as after --force or in a copy of the run. Check your own data.`,
  };
}

function toDoAnswer(report: RunReport): Answer {
  const { run, status, failure, tasks } = report;
  if (failure !== null)
    return {
      text: `${failure.responsible === 'operator' ? 'The operator' : capital(responsibleWords[failure.responsible])} must act`,
      more: `${capital(failure.message)}.`,
      tone: 'bad',
    };
  switch (status) {
    case 'running':
      return { text: 'Nothing', more: `The run continues. Watch it with ${spell({ kind: 'watch', run })}.` };
    // A terminal prints the failure itself, below the report.
    case 'stopped':
      return {
        text: 'Correct the cause',
        more: 'The failure and the next commands are below.',
        tone: 'warn',
      };
    case 'paused':
    case 'interrupted':
      return {
        text: 'Continue the run',
        more: `${spell({ kind: 'resume', run })}, or ${spell({ kind: 'rollback', run })}.`,
        tone: 'warn',
      };
    case 'abandoned':
      return {
        text: 'Check the members',
        more: 'The run was abandoned between two ensembles.',
        tone: 'warn',
      };
    case 'finished':
      break;
  }
  const ignored = tasks.filter((task) => task.ignoredBy !== null);
  const usual = withSessionDoubt(report, withChartToRestore(report, toDoAfterChange(report)));
  const { members = [], commands = [] } = report.lost ?? {};
  if (commands.length > 0)
    return {
      text: 'Make the ensemble whole',
      more: `The run has gone on without ${formatList(members.map(({ address }) => address))}. The commands are at the end of this report. ${usual.more}`,
      tone: 'warn',
    };
  if (ignored.length === 0) return usual;
  const checks = ignored.map((task) => `${capital(task.sentence)} (ignored by ${task.ignoredBy ?? ''}).`);
  return {
    text: `Repair ${countWords(ignored.length, 'ignored check')}`,
    more: [...checks, usual.more].join(' '),
    tone: 'warn',
  };
}

const asBefore = 'Clients connect as before.';

function withSessionDoubt(report: RunReport, usual: Answer): Answer {
  const doubt = report.purpose === 'apply' && report.recovery === undefined ? sessionDoubt(report) : null;
  if (doubt === null) return usual;
  const [text, more] = [
    'Check your applications',
    usual.more.replace(asBefore, 'Their connection strings stay valid.'),
  ];
  return usual.text === 'Nothing'
    ? { text, more: `${doubt} ${more}`, tone: 'warn' }
    : { text: usual.text, more: `${usual.more.replace(` ${asBefore}`, '')} ${text}. ${doubt}`, tone: 'warn' };
}

/** In this order, because a chart can write its usual list in another form. `RollingUpdate` would then restart all pods. */
function withChartToRestore(report: RunReport, usual: Answer): Answer {
  const isResize = report.stages.some(({ from, ensemble }) => from.length !== ensemble.length);
  if (report.purpose !== 'apply' || !hasPods(report) || !isResize) return usual;
  const steps = [
    'Keep the present replicas.',
    '1. If the chart derives its server list from them, take your list out of its values, and upgrade it, still with OnDelete.',
    `2. If ${spell({ kind: 'status' })} then reports a newer template, run ${spell({ kind: 'restart' })}.`,
    '3. Restore your usual update strategy.',
  ];
  return {
    text: usual.text === 'Nothing' ? 'Restore the chart' : 'Restore the chart, and update connection strings',
    more: [...steps, usual.more].join(' '),
  };
}

function toDoAfterChange({ purpose, tasks, hosts, stages, settings, undoes }: RunReport): Answer {
  if (purpose !== 'apply') return { text: 'Nothing', more: `The ${purpose} changed no cluster.` };
  const moves = stages.flatMap(({ move, endedAt }) => (endedAt === null ? [] : (move ?? [])));
  const keys = hostKeySentences(moves);
  if (keys.length > 0)
    return {
      text: 'Update known_hosts',
      more: [...keys, ...formerMachineSentences(moves), asBefore].join(' '),
    };
  const version = stages.at(-1)?.upgrade?.to;
  if (version !== undefined)
    return {
      text: 'Update your configuration management',
      more: `If a tool manages the hosts, give it ZooKeeper ${version} and the present zoo.cfg. ${asBefore}`,
    };
  if (undoes === undefined && tasks.some(({ kind }) => kind === 'write-key'))
    return {
      text: 'Leave zoo.cfg to the servers',
      more: `They write it now, and keep their list in dynamicConfigFile. Your configuration management must not write it again. ${asBefore}`,
    };
  if (settings !== undefined && undoes === undefined)
    return {
      text: 'Keep the new settings',
      more: `If your configuration management, or zookeeper.settings in the cluster file, has these keys, change them there too. Otherwise the former values can return. ${asBefore}`,
    };
  const addresses = (isMatch: (host: RunReport['hosts'][number]) => boolean): readonly string[] =>
    hosts.filter(isMatch).map(({ address }) => address);
  const removed = addresses(({ idBefore, idAfter }) => idBefore !== null && idAfter === null);
  const clients = clientWords(
    addresses(({ idBefore, idAfter }) => idBefore === null && idAfter !== null),
    removed,
  );
  const boot = bootWords(tasks);
  if (clients === null) return { text: 'Nothing', more: `${asBefore}${boot}` };
  const disks =
    removed.length === 0 ? '' : ' Keep the disks of removed hosts until all clients have the new string.';
  return { text: 'Update connection strings', more: clients + formerClientsWords(tasks) + disks + boot };
}

/** ` 2 clients were connected to zk2: 10.0.1.7 and 10.0.1.8. 10.0.1.8 is connected to no member now.` */
function formerClientsWords(tasks: RunReport['tasks']): string {
  const former = tasks.findLast(({ outputs }) => outputs.formerClients !== undefined)?.outputs.formerClients;
  return (former ?? [])
    .filter(({ clients }) => clients.length > 0)
    .map((server) => ` ${capital(formerWords(server))}.`)
    .join('');
}
