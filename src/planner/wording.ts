// What a stage does, in the words that all views and the journal use.

import { missingFrom } from '../model/change.js';
import { compareVersions } from '../model/change/upgrade.js';
import { type Address, describeEnsemble, type Ensemble, idOf } from '../model/ensemble.js';
import { countWords, formatList, secondsWords } from '../model/wording.js';
import type { Expected, ObserverChange, Stage } from './plan.js';
import { factsOf } from './work/rolling.js';
import { type RollingWork, settingsOf, workOf } from './work/stage-work.js';
import { rebuiltHosts } from './stage-state.js';
import { waitsForExhibitor } from './durations.js';
import { recoverySourceWords } from './recovery/recovery-wording.js';
import { shownSetting } from '../model/secrets.js';

/** `replace 10.10.0.158 by 10.10.0.230, id 2`. */
export function stageChange(stage: Stage): string {
  const work = workOf(stage);
  switch (work.kind) {
    case 'membership':
      return membershipWords(stage);
    case 'observers':
      return observerWords(work.observers).join(' and ');
    case 'admit':
      return `let the members accept ${formatList(work.hosts.map(({ address }) => address))}`;
    case 'recovery':
      return `give every server the data from ${recoverySourceWords(work.recovery.source)}`;
    case 'rolling':
      return rollingWords(work);
    case 'move': {
      const { member, to } = work.move;
      const where = to.host === member ? 'back to its former machine' : `to ${to.host}`;
      return `move ${member} ${where}, ${serverIdWords(stage.ensemble, [member])}`;
    }
  }
}

function membershipWords({ kind, from, ensemble, fresh, fullStop, steps }: Stage): string {
  const gone = missingFrom(ensemble, from);
  // `fresh` lacks members that return with their own disks, and those that were lost during the run.
  const joining = missingFrom(from, ensemble);
  const added = fresh.length === joining.length ? fresh : joining;
  const rebuilt = steps.flatMap((step) => (step.kind === 'install' ? [step.host] : []));
  if (kind === 'replace')
    return `replace ${formatList(gone)} by ${formatList(added)}, ${serverIdWords(ensemble, added)}`;
  if (kind === 'rebuild') {
    const hosts = fresh.length > 0 ? fresh : rebuilt;
    return `rebuild ${formatList(hosts)}, ${serverIdWords(ensemble, hosts)}`;
  }
  if (kind === 'grow') return `add ${formatList(added)}, ${serverIdWords(ensemble, added)}`;
  if (kind === 'shrink') return `remove ${formatList(gone)}, ${serverIdWords(from, gone)}`;
  return `renumber${fullStop ? ' with a full stop' : ''}`;
}

/** `id 2`, `ids 4 and 5`. */
export function serverIdWords(ensemble: Ensemble, addresses: readonly Address[]): string {
  const ids = addresses.map((address) => String(idOf(ensemble, address)));
  return `${ids.length === 1 ? 'id' : 'ids'} ${formatList(ids)}`;
}

function rollingWords({ servers, config, how }: RollingWork): string {
  const { verb, versions } = factsOf(how);
  const settings = newSettingWords(settingsOf(config));
  if (versions !== null && versions.from !== versions.to) {
    const { from, to } = versions;
    return `${compareVersions(from, to) < 0 ? 'upgrade' : 'go back'} from ZooKeeper ${from} to ${to}${settings}`;
  }
  // Only a rollback has a stage in which no server restarts.
  if (servers.length === 0) return 'end the restarts, so that all members serve';
  return `${verb} ${formatList(servers)}${settings}`;
}

/** ` with tickTime=3000`; empty without settings. */
export function newSettingWords(settings: Readonly<Record<string, string>>): string {
  const lines = Object.entries(settings).map(([key, value]) => shownSetting(key, value));
  return lines.length === 0 ? '' : ` with ${formatList(lines)}`;
}

/** `the observers 4:zk4,5:zk5`, `no observers`. */
export function observerListWords(observers: Ensemble): string {
  return observers.length === 0 ? 'no observers' : `the observers ${describeEnsemble(observers)}`;
}

/** `rebuild the observer zk5`, `add the observer zk6`, `remove the observer zk4`. */
export function observerWords({ from, to, rebuilt = [] }: ObserverChange): readonly string[] {
  return [
    ...observersWith('rebuild', rebuilt),
    ...observersWith('add', missingFrom(from, to)),
    ...observersWith('remove', missingFrom(to, from)),
  ];
}

function observersWith(verb: string, hosts: readonly Address[]): readonly string[] {
  return hosts.length === 0
    ? []
    : [`${verb} the ${hosts.length === 1 ? 'observer' : 'observers'} ${formatList(hosts)}`];
}

/** ` (70 s if Exhibitor refuses to start ZooKeeper at once)`. Empty if the time without writes is the same then. */
export function refusedNote(expected: Expected): string {
  const { ifStartRefused } = expected;
  return ifStartRefused !== undefined && waitsForExhibitor(expected)
    ? ` (${secondsWords(ifStartRefused.unavailableMs)} if Exhibitor refuses to start ZooKeeper at once)`
    : '';
}

/** `A and B wiped and rebuilt, 3 stages`. */
export function alternativeWords(stages: readonly Stage[]): string {
  const rebuilt = [...new Set(rebuiltHosts(stages))];
  const stops = stages.filter((stage) => stage.fullStop).length;
  const moved = stages.filter((stage) => !stage.fullStop).flatMap((stage) => stage.renumbered);
  const ids =
    moved.length === 1
      ? `a new id for ${formatList(moved)}`
      : `new ids for ${formatList(moved)}, one after the other`;
  return [
    ...(rebuilt.length === 0 ? [] : [`${formatList(rebuilt)} wiped and rebuilt`]),
    ...(moved.length === 0 ? [] : [ids]),
    ...(stops === 0 ? [] : [stops === 1 ? 'all servers stop once' : `all servers stop ${stops} times`]),
    countWords(stages.length, 'stage'),
  ].join(', ');
}

/** `A and B wiped and rebuilt, 3 stages, about 3 s without writes`. */
export function alternativeSummary(stages: readonly Stage[], expected: Expected): string {
  const { unavailableMs, withoutMesosLeaderMs: mesosMs } = expected;
  return [
    alternativeWords(stages),
    `about ${secondsWords(unavailableMs)} without writes${refusedNote(expected)}`,
    ...(mesosMs === undefined ? [] : [`about ${secondsWords(mesosMs)} without a leading Mesos master`]),
  ].join(', ');
}
