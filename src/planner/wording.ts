import { missingFrom } from '../model/change.js';
import { compareVersions } from '../model/change/upgrade.js';
import { type Address, describeEnsemble, type Ensemble, idOf, noObservers } from '../model/ensemble.js';
import { formatList } from '../model/wording.js';
import type { ObserverChange, Stage } from './plan.js';

/** `replace 10.10.0.158 by 10.10.0.230, id 2`. */
export function stageChange({
  kind,
  from,
  ensemble,
  fresh,
  fullStop,
  observers,
  admits = [],
  restarts = [],
  settings,
  upgrade,
}: Stage): string {
  const gone = missingFrom(ensemble, from);
  // In a rollback, members return with their own disks.
  const added = fresh.length > 0 ? fresh : missingFrom(from, ensemble);
  const ids = (hosts: readonly string[], where: typeof from): string =>
    `${hosts.length === 1 ? 'id' : 'ids'} ${formatList(hosts.map((host) => String(idOf(where, host))))}`;
  if (kind === 'admit') return `let the members accept ${formatList(admits.map(({ address }) => address))}`;
  if (kind === 'replace')
    return `replace ${formatList(gone)} by ${formatList(added)}, ${ids(added, ensemble)}`;
  if (upgrade !== undefined && upgrade.from !== upgrade.to)
    return `${compareVersions(upgrade.from, upgrade.to) < 0 ? 'upgrade' : 'go back'} from ZooKeeper ${upgrade.from} to ${upgrade.to}${newSettingWords(settings)}`;
  // Only a rollback has such a stage.
  if (kind === 'restart' && restarts.length === 0) return 'end the restarts, so that all members serve';
  if (kind === 'restart') return `restart ${formatList(restarts)}${newSettingWords(settings)}`;
  if (kind === 'rebuild') return `rebuild ${formatList(fresh)}, ${ids(fresh, ensemble)}`;
  if (kind === 'grow') return `add ${formatList(added)}, ${ids(added, ensemble)}`;
  if (kind === 'shrink') return `remove ${formatList(gone)}, ${ids(gone, from)}`;
  if (kind === 'observers') return observerWords(observers).join(' and ');
  return `renumber${fullStop ? ' with a full stop' : ''}`;
}

/** ` with tickTime=3000`; empty without settings. */
export function newSettingWords(settings: Stage['settings'] = {}): string {
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}`);
  return lines.length === 0 ? '' : ` with ${formatList(lines)}`;
}

/** `the observers 4:zk4,5:zk5`, `no observers`. */
export function observerListWords(observers: Ensemble): string {
  return observers.length === 0 ? 'no observers' : `the observers ${describeEnsemble(observers)}`;
}

/** `rebuild the observer zk5`, `add the observer zk6`, `remove the observer zk4`. */
export function observerWords({ from, to, rebuilt = [] }: ObserverChange = noObservers): readonly string[] {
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
