// The answer of a report to the question who must do what.

import { formerWords } from '../../engine/contract/connected-clients.js';
import { spell } from '../../engine/contract/next-command.js';
import { securePortKey } from '../../model/settings/client-tls.js';
import { firstOf, formatList, countWords, capital } from '../../model/wording.js';
import { hasPods } from '../../planner/work/stage-work.js';
import { settingsIn } from '../../servers/member/zoo-cfg/properties.js';
import { hostKeySentences, formerMachineSentences } from '../plan/move-wording.js';
import { clientWords } from '../plan/wording.js';
import { responsibleWords } from '../status/failure-text.js';
import type { Answer } from '../text/document.js';
import { bootWords } from './boot-words.js';
import { sessionDoubt } from './client-facts.js';
import { withOperatorStart } from './paused-operator.js';
import { effectToDo } from './process-effects.js';
import type { RunReport } from './report.js';

export function toDoAnswer(report: RunReport): Answer {
  const { run, status, failure } = report;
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
        more: `${spell({ kind: 'resume', run })}${report.canRollBack === false ? '' : `, or ${spell({ kind: 'rollback', run })}`}.`,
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
  const usual = withOperatorStart(report, toDoBesideDefects(report));
  return withDefects(report, withAgents(report, withUpgradeNotes(report, usual)));
}

function withUpgradeNotes({ upgradeNotes, purpose }: RunReport, other: Answer): Answer {
  if (upgradeNotes === undefined || purpose !== 'apply') return other;
  return {
    text: `Check ${countWords(upgradeNotes.length, 'change')} of ZooKeeper. ${other.text}`,
    more: other.more,
    points: upgradeNotes,
    tone: other.tone ?? 'warn',
  };
}

function withAgents({ tasks, clusterFile }: RunReport, other: Answer): Answer {
  const left = tasks.findLast(({ outputs }) => outputs.agentsLeft !== undefined)?.outputs.agentsLeft ?? [];
  if (left.length === 0) return other;
  const finish = `Finish ${countWords(left.length, 'agent')}`;
  const names = firstOf(
    left.map(({ agent }) => agent),
    3,
  );
  return {
    ...other,
    text: other.text === 'Nothing' ? finish : `${finish}. ${other.text}`,
    more: `Not updated or down: ${names}. ${spell({ kind: 'agents' }, clusterFile)} says why, and goes on. ${other.more}`,
    tone: 'warn',
  };
}

/** Plain `status` reads no transaction log, so it can call such a member healthy. */
function withDefects({ defects: atStart = [], verdict, clusterFile }: RunReport, other: Answer): Answer {
  const { defects: atEnd = [], failures = [] } = verdict ?? {};
  const defects = [
    ...atEnd,
    ...atStart.filter(({ code, host }) => !atEnd.some((one) => one.code === code && one.host === host)),
  ];
  if (defects.length + failures.length === 0) return other;
  const hostsOf = (some: typeof defects): string => formatList([...new Set(some.map(({ host }) => host))]);
  const repair = `Repair ${hostsOf(defects) || 'the ensemble'}`;
  const sentences = new Set(
    defects.map(({ code, seen, remedy }) => {
      const alike = defects.filter((one) => one.seen === seen && one.remedy === remedy);
      return `The run has not repaired a defect of ${hostsOf(alike)}: ${seen} (${code}). ${capital(remedy)}.`;
    }),
  );
  const failing = failures.length === 0 ? [] : [`Failing: ${failures.join('; ')}.`];
  const check = `Check with ${spell({ kind: 'status', isDeep: true }, clusterFile)}.`;
  return {
    ...other,
    text: other.text === 'Nothing' ? repair : `${repair}. ${other.text}`,
    more: [...failing, ...sentences, check, other.more].join(' '),
    tone: failing.length === 0 ? 'warn' : 'bad',
  };
}

function toDoBesideDefects(report: RunReport): Answer {
  const { tasks } = report;
  const ignored = tasks.filter((task) => task.ignoredBy !== null);
  const usual = toDoWhenFinished(report);
  const { members = [], commands = [] } = report.lost ?? {};
  if (commands.length > 0)
    return {
      text: 'Make the ensemble complete',
      more: `The run has gone on without ${formatList(members.map(({ address }) => address))}. The commands are at the end of this report. ${usual.more}`,
      tone: 'warn',
    };
  if (ignored.length === 0) return effectToDo(report) ?? usual;
  const checks = ignored.map((task) => `${capital(task.sentence)} (ignored by ${task.ignoredBy ?? ''}).`);
  return {
    text: `Repair ${countWords(ignored.length, 'ignored check')}`,
    more: [...checks, usual.more].join(' '),
    tone: 'warn',
  };
}

function toDoWhenFinished(report: RunReport): Answer {
  if (report.purpose !== 'apply')
    return { text: 'Nothing', more: `The ${report.purpose} changed no cluster.` };
  const doubt = report.recovery === undefined ? sessionDoubt(report) : null;
  const asBefore =
    doubt === null && report.upgradeNotes === undefined
      ? 'Clients connect as before.'
      : 'Connection strings stay valid.';
  const ofChange = toDoAfterChange(report, asBefore);
  const { text, more } = hasResizedPods(report)
    ? { text: 'Update the clients, then restore the chart', more: `${ofChange.more} ${chartSentences}` }
    : ofChange;
  if (doubt === null) return { text: text ?? 'Nothing', more };
  return text === null
    ? { text: 'Check your applications', more: `${doubt} ${more}`, tone: 'warn' }
    : { text, more: `${more} Check your applications. ${doubt}`, tone: 'warn' };
}

function hasResizedPods(report: RunReport): boolean {
  return hasPods(report) && report.stages.some(({ from, ensemble }) => from.length !== ensemble.length);
}

/** In this order, because a chart can write its usual list in another form. `RollingUpdate` would then restart all pods. */
const chartSentences = [
  'In the chart, keep the present replicas.',
  'If it derives its server list from them, take your list out of its values, and upgrade it, still with OnDelete.',
  `If ${spell({ kind: 'status' })} then reports a newer template, run ${spell({ kind: 'restart' })}.`,
  'Only then restore your usual update strategy.',
].join(' ');

/** `asBefore`: the sentence for clients that keep their servers. Without a task, `text` is null. */
function toDoAfterChange(
  { tasks, hosts, stages, settings, undoes }: RunReport,
  asBefore: string,
): { readonly text: string | null; readonly more: string } {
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
      more: `If your configuration management, or zookeeper.settings in the cluster file, has these keys, change them there too. Otherwise the former values can return. ${securePortSentence(settings) ?? asBefore}`,
    };
  const addresses = (isMatch: (host: RunReport['hosts'][number]) => boolean): readonly string[] =>
    hosts.filter(isMatch).map(({ address }) => address);
  const removed = addresses(({ idBefore, idAfter }) => idBefore !== null && idAfter === null);
  const clients = clientWords(
    addresses(({ idBefore, idAfter }) => idBefore === null && idAfter !== null),
    removed,
  );
  const boot = bootWords(tasks);
  if (clients === null) return { text: null, more: `${asBefore}${boot}` };
  const disks =
    removed.length === 0 ? '' : ' Keep the disks of removed hosts until all clients have the new string.';
  return { text: 'Update connection strings', more: clients + formerClientsWords(tasks) + disks + boot };
}

/** Null: the settings open no port for clients with TLS. */
function securePortSentence(settings: readonly string[]): string | null {
  const port = settingsIn(settings.join('\n')).get(securePortKey);
  return port === undefined
    ? null
    : `Clients can now move to port ${port}, with TLS. Their present port stays open.`;
}

/** ` 2 clients were connected to zk2: 10.0.1.7 and 10.0.1.8. 10.0.1.8 is connected to no member now.` */
function formerClientsWords(tasks: RunReport['tasks']): string {
  const former = tasks.findLast(({ outputs }) => outputs.formerClients !== undefined)?.outputs.formerClients;
  return (former ?? [])
    .filter(({ clients }) => clients.length > 0)
    .map((server) => ` ${capital(formerWords(server))}.`)
    .join('');
}
