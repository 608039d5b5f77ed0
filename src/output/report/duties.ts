// What a finished run leaves to the operator, the most urgent first.

import { formerWords } from '../../engine/contract/connected-clients.js';
import { spell } from '../../engine/contract/next-command.js';
import { compact } from '../../model/compact.js';
import { securePortKey } from '../../model/settings/client-tls.js';
import { capital, countWords, firstOf, formatList } from '../../model/wording.js';
import { applicationAdvice } from '../../planner/recovery/applications.js';
import { hasPods } from '../../planner/work/stage-work.js';
import { settingsIn } from '../../servers/member/zoo-cfg/properties.js';
import { formerMachineSentences, hostKeySentences } from '../plan/move-wording.js';
import { clientWords } from '../plan/wording.js';
import { clientDutySentences } from '../recovery/recovery-warnings.js';
import type { Fact } from '../text/document.js';
import { bootSentences } from './boot-words.js';
import { sessionDoubt } from './client-facts.js';
import { notInForceWords } from './process-effects.js';
import type { RunReport } from './report.js';
import { serverListLines } from './server-list-values.js';

/** One job for the operator. `text`: an imperative without a full stop. `lines`: how and why, in whole sentences. */
export interface Duty extends Pick<Fact, 'text' | 'tone'> {
  readonly lines: readonly string[];
}

export function dutiesOf(report: RunReport): readonly Duty[] {
  return possibleDuties(report).filter((duty) => duty !== null);
}

function possibleDuties(report: RunReport): readonly (Duty | null)[] {
  const { restore, recovery, purpose } = report;
  if (restore !== undefined) {
    const advice = (restore.applications ?? []).flatMap((one) => applicationAdvice(one, 'restore').after);
    const lines =
      advice.length > 0 ? advice : ['It may need a restart: see `succession help undo-a-deletion`.'];
    return [{ text: 'Check the application', lines }];
  }
  const repairs = [
    defects(report),
    keptDisks(report),
    agents(report),
    lostByMesos(report),
    missingMembers(report),
    ignoredChecks(report),
  ];
  if (purpose !== 'apply') return [...repairs, valuesNotInForce(report)];
  if (recovery !== undefined) {
    const text = 'Restart the clients that cache, lock or elect leaders';
    const clients: Duty = { text, lines: clientDutySentences(report, recovery), tone: 'warn' };
    const lost = { text: `Keep ${formatList(recovery.gone)} off`, lines: [] };
    return [...repairs, recovery.gone.length === 0 ? null : lost, clients, boot(report)];
  }
  return [
    ...repairs,
    valuesNotInForce(report),
    upgradeNotes(report),
    applications(report),
    afterChange(report),
    boot(report),
  ];
}

/** Plain `status` reads no transaction log, so it can call such a member healthy. */
function defects({ defects: atStart = [], verdict, clusterFile }: RunReport): Duty | null {
  const { defects: atEnd = [], failures = [] } = verdict ?? {};
  const all = [
    ...atEnd,
    ...atStart.filter(({ code, host }) => !atEnd.some((one) => one.code === code && one.host === host)),
  ];
  if (all.length + failures.length === 0) return null;
  const hostsOf = (some: typeof all): string => formatList([...new Set(some.map(({ host }) => host))]);
  const sentences = new Set(
    all.map(({ code, seen, remedy }) => {
      const alike = all.filter((one) => one.seen === seen && one.remedy === remedy);
      return `The run has not repaired a defect of ${hostsOf(alike)}: ${seen} (${code}). ${capital(remedy)}.`;
    }),
  );
  return {
    text: `Repair ${hostsOf(all) || 'the ensemble'}`,
    lines: [
      ...failures.map((failure) => `Failing: ${failure}.`),
      ...sentences,
      `Check with ${spell({ kind: 'status', isDeep: true }, clusterFile)}.`,
    ],
    tone: failures.length === 0 ? 'warn' : 'bad',
  };
}

function keptDisks({ keptDisks: disks = [] }: RunReport): Duty | null {
  if (disks.length === 0) return null;
  const hosts = formatList([...new Set(disks.map(({ host }) => host))]);
  const lines = [`If you need the writes that only ${hosts} had, see “Kept disks” below.`];
  return { text: 'Check your data', lines, tone: 'warn' };
}

function lostByMesos({ tasks, agentNotes = [] }: RunReport): Duty | null {
  const after = tasks.findLast(({ outputs }) => outputs.mesosAfter !== undefined)?.outputs.mesosAfter;
  const { agents: gone = [], frameworks = [] } = after?.missing ?? {};
  const lines = compact([
    gone.length + frameworks.length > 0 && 'Find out why the agents or frameworks above are not back.',
    agentNotes.some(({ lostTasks }) => lostTasks > 0) && 'See whether the lost tasks have started again.',
  ]);
  return lines.length === 0 ? null : { text: 'Check Mesos', lines, tone: 'warn' };
}

/** `succession agents` names the others. */
const maxAgents = 10;

function agents({ tasks, clusterFile }: RunReport): Duty | null {
  const left = tasks.findLast(({ outputs }) => outputs.agentsLeft !== undefined)?.outputs.agentsLeft ?? [];
  if (left.length === 0) return null;
  const reasons = [...Map.groupBy(left, ({ seen }) => seen)].map(
    ([seen, alike]) =>
      `${firstOf(
        alike.map(({ agent }) => agent),
        maxAgents,
      )}: ${seen}`,
  );
  return {
    text: `Finish ${countWords(left.length, 'agent')}`,
    lines: [...reasons, `Finish them later: ${spell({ kind: 'agents' }, clusterFile)}`],
    tone: 'warn',
  };
}

function missingMembers({ lost }: RunReport): Duty | null {
  if (lost === undefined || lost.commands.length === 0) return null;
  const hosts = formatList(lost.members.map(({ address }) => address));
  return {
    text: 'Make the ensemble complete',
    lines: [`The run has gone on without ${hosts}. The commands are below.`],
    tone: 'warn',
  };
}

function ignoredChecks({ tasks }: RunReport): Duty | null {
  const lines = tasks.flatMap(({ sentence, ignoredBy }) =>
    ignoredBy === null ? [] : `This task failed, and was ignored by ${ignoredBy}: ${sentence}.`,
  );
  return lines.length === 0
    ? null
    : { text: `Repair ${countWords(lines.length, 'ignored check')}`, lines, tone: 'warn' };
}

function valuesNotInForce(report: RunReport): Duty | null {
  const missing = notInForceWords(report);
  if (missing === '') return null;
  const lines = [`Find out why the start does not give the value of the files: ${missing}.`];
  return { text: 'Check what is not in force', lines, tone: 'warn' };
}

function upgradeNotes({ upgradeNotes: lines }: RunReport): Duty | null {
  return lines === undefined
    ? null
    : { text: `Check ${countWords(lines.length, 'change')} of ZooKeeper`, lines, tone: 'warn' };
}

function applications(report: RunReport): Duty | null {
  const doubt = sessionDoubt(report);
  return doubt === null ? null : { text: 'Check your applications', lines: [doubt], tone: 'warn' };
}

function boot({ tasks }: RunReport): Duty | null {
  const lines = bootSentences(tasks);
  return lines.length === 0 ? null : { text: 'Make ZooKeeper start after a reboot', lines, tone: 'warn' };
}

/** What follows from the kind of change. */
function afterChange(report: RunReport): Duty | null {
  const { tasks, stages, settings, undoes } = report;
  const moves = stages.flatMap(({ move, endedAt }) => (endedAt === null ? [] : (move ?? [])));
  const keys = hostKeySentences(moves);
  if (keys.length > 0)
    return { text: 'Update known_hosts', lines: [...keys, ...formerMachineSentences(moves)] };
  const version = stages.at(-1)?.upgrade?.to;
  if (version !== undefined)
    return {
      text: 'Update your configuration management',
      lines: [`If a tool manages the hosts, give it ZooKeeper ${version} and the present zoo.cfg.`],
    };
  if (undoes === undefined && tasks.some(({ kind }) => kind === 'write-key'))
    return {
      text: 'Leave zoo.cfg to the servers',
      lines: [
        'They write it now, and keep their list in dynamicConfigFile. Your configuration management must not write it again.',
      ],
    };
  if (settings !== undefined && undoes === undefined) return newSettings(settings);
  return newMembers(report);
}

function newSettings(settings: readonly string[]): Duty {
  const port = settingsIn(settings.join('\n')).get(securePortKey);
  return {
    text: 'Keep the new settings',
    lines: compact([
      'If your configuration management, or zookeeper.settings in the cluster file, has these keys, change them there too. Otherwise the former values can return.',
      port !== undefined && `Clients can now move to port ${port}, with TLS. Their present port stays open.`,
    ]),
  };
}

function newMembers(report: RunReport): Duty | null {
  const { tasks, hosts, stages, undoes } = report;
  const addresses = (isMatch: (host: RunReport['hosts'][number]) => boolean): readonly string[] =>
    hosts.filter(isMatch).map(({ address }) => address);
  const clients = clientWords(
    addresses(({ idBefore, idAfter }) => idBefore === null && idAfter !== null),
    addresses(({ idBefore, idAfter }) => idBefore !== null && idAfter === null),
  );
  // Otherwise the next run of a configuration management brings the former server list back.
  const ofList = serverListLines(tasks).length === 0 ? [] : [serverListSentence];
  const lines = clients === null ? ofList : [clients, ...lostClients(tasks), ...ofList];
  if (hasPods(report) && stages.some(({ from, ensemble }) => from.length !== ensemble.length))
    return { text: 'Update the clients, then restore the chart', lines: [...lines, ...chartSentences] };
  if (clients !== null) return { text: 'Update connection strings', lines };
  return lines.length === 0 || undoes !== undefined ? null : { text: 'Keep the new server list', lines };
}

const serverListSentence = 'If a tool writes zoo.cfg, give it the new server list.';

/** In this order, because a chart can write its usual list in another form. `RollingUpdate` would then restart all pods. */
const chartSentences = [
  'In the chart, keep the present replicas.',
  'If it derives its server list from them, take your list out of its values, and upgrade it, still with OnDelete.',
  `If ${spell({ kind: 'status' })} then reports a newer template, run ${spell({ kind: 'restart' })}.`,
  'Only then restore your usual update strategy.',
];

/** The clients of removed members, unless all of them were seen on other members. */
function lostClients(tasks: RunReport['tasks']): readonly string[] {
  const former = tasks.findLast(({ outputs }) => outputs.formerClients !== undefined)?.outputs.formerClients;
  return (former ?? [])
    .filter(({ clients, lost }) => clients.length > 0 && lost?.length !== 0)
    .map((server) => `${capital(formerWords(server))}.`);
}
