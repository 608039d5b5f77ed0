// Replaces short names in a change by the names that the cluster uses, and says what else of a host is not used.

import { listItems } from '../../model/address-sets/list-items.js';
import { fullName, longerNames } from '../../model/address-sets/short-names.js';
import { hostParts } from '../../model/address-sets/typed-host.js';
import type { Address } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { valueOf } from '../problem.js';
import type { ChangeRequest } from './change-request.js';

/** The hosts that a short name can stand for. */
export interface KnownNames {
  /** For an option that needs a member or an observer. */
  readonly servers: readonly Address[];
  /** For a new host. Empty where any host can be new: there, a short name is a name of its own. */
  readonly spares: readonly Address[];
}

/** The names in a cluster file. */
export function namesOf({ ensemble, hosts }: Pick<LiveCluster, 'ensemble' | 'hosts'>): KnownNames {
  const servers = [...ensemble.map(({ address }) => address), ...hosts.listed];
  return { servers, spares: hosts.others === 'allowed' ? [] : servers };
}

/** The request with full names. Throws bad input for a short name that fits several hosts. */
export function withFullNames(request: ChangeRequest, { servers, spares }: KnownNames): ChangeRequest {
  const present = (items: readonly string[], option: string): readonly string[] =>
    items.map((item) => withFullName(item, servers, option));
  const fresh = (items: readonly string[], option: string): readonly string[] =>
    items.map((item) => withFullName(item, spares, option));
  const { target, leader, restart, reboot } = request;
  const wanted = target === undefined ? [] : listItems(target);
  // Who writes the full name of one member means a new host by a short name.
  const hasFullNames = wanted.some((item) => nameIn(item).includes('.') && servers.includes(nameIn(item)));
  return {
    ...request,
    target: target === undefined ? undefined : (hasFullNames ? fresh : present)(wanted, '--target').join(),
    replace: replacementsWithFullNames(request.replace, { servers, spares }),
    move: replacementsWithFullNames(request.move, { servers, spares }, '--move'),
    remove: present(request.remove, '--remove'),
    rebuild: present(request.rebuild, '--rebuild'),
    restart: restart === 'all' ? restart : present(restart, '--restart'),
    reboot: reboot === 'all' ? reboot : present(reboot, '--reboot'),
    promote: present(request.promote, '--promote'),
    demote: present(request.demote, '--demote'),
    down: present(request.down, '--down'),
    gone: present(request.gone, '--gone'),
    leader: leader === undefined ? undefined : withFullName(leader, servers, '--leader'),
    add: fresh(request.add, '--add'),
    addObserver: fresh(request.addObserver, '--add-observer'),
    spare: fresh(request.spare, '--spare'),
  };
}

/** Items `OLD=NEW` with full names. */
export function replacementsWithFullNames(
  items: readonly string[],
  { servers, spares }: KnownNames,
  option = '--replace',
): readonly string[] {
  return items.map((item) => {
    const [old = '', added = '', ...rest] = item.split('=');
    // `zk2=zk2` names one host twice, and must not replace zk2.example.net by its own short name.
    if (!item.includes('=') || rest.length > 0 || nameIn(old) === nameIn(added)) return item;
    return `${withFullName(old, servers, option)}=${withFullName(added, spares, option)}`;
  });
}

function nameIn(item: string): string {
  return hostParts(item).address.toLowerCase();
}

/** An item that is no short name stays as it is, so that its parser reports its faults. */
function withFullName(item: string, known: readonly Address[], option: string): string {
  const { address } = hostParts(item);
  const full = valueOf(fullName(address.toLowerCase(), known, option));
  const start = item.indexOf(address, Math.max(item.lastIndexOf('@'), item.indexOf('=')) + 1);
  return full === address.toLowerCase()
    ? item
    : `${item.slice(0, start)}${full}${item.slice(start + address.length)}`;
}

/** The items that name hosts which are not among `servers`. */
function newItems(request: ChangeRequest, servers: readonly Address[]): readonly string[] {
  return [
    ...request.replace.flatMap((item) => item.split('=').slice(1)),
    ...request.add,
    ...request.addObserver,
    ...request.spare,
    ...(request.target === undefined ? [] : listItems(request.target)),
  ].filter((item) => !servers.includes(nameIn(item)));
}

/** A sentence for each new host with a short name, if all members have long ones. `request` has full names. */
export function shortNameNotes(request: ChangeRequest, members: readonly Address[]): readonly string[] {
  if (!members.every((address) => /\.[a-z]/.test(address))) return [];
  return newItems(request, members)
    .map(nameIn)
    .filter((name) => /^[\w-]+$/.test(name))
    .map((name) => {
      const same = longerNames(name, members);
      return same.length > 0
        ? `The plan takes ${name} for a new host, and not for the member ${formatList(same)}.`
        : `${name} goes into the server list with this short name. All members must be able to resolve it.`;
    });
}

/** A sentence for each user or port in the request that the run on this cluster does not follow. */
export function unusedPartNotes(
  request: ChangeRequest,
  { ensemble, reach }: Pick<LiveCluster, 'ensemble' | 'reach'>,
  file: string,
): readonly string[] {
  const members = ensemble.map(({ address }) => address);
  return newItems(request, members).flatMap((item) => {
    const { user, port } = hostParts(item);
    const name = nameIn(item);
    return [
      ...(user === null
        ? []
        : [
            `The user in ${item} is not used. ssh.user in ${file}, or your SSH configuration, names the user.`,
          ]),
      ...(port === null || port === reach.clientPort(name)
        ? []
        : [
            `The port in ${item} is not used. ${name} gets the client port ${reach.clientPort(name)}, as ${file} or the members say.`,
          ]),
    ];
  });
}
