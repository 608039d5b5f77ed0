// The hosts on the command line of `init`, and the user in front of them.

import { itemPlace } from '../../model/address-sets/address-list.js';
import { listItems } from '../../model/address-sets/list-items.js';
import { parseHost } from '../../model/address-sets/typed-host.js';
import type { AddressKind } from '../../model/address.js';
import type { Address } from '../../model/ensemble.js';
import { allOf } from '../../model/fault.js';
import { formatList } from '../../model/wording.js';
import { badInput, valueOf } from '../../operations/problem.js';

export interface NamedHosts {
  /** Each once: a connection string can name several ports of one host. */
  readonly addresses: readonly Address[];
  readonly sshUser: string | undefined;
  /** Ports other than ZooKeeper's usual one. The operator can have meant the port of SSH. */
  readonly unusualPorts: readonly number[];
}

/** Throws bad input for a word that is no host, and for two different users. `sshUser`: of `--ssh-user`. */
export function namedHosts(
  words: readonly string[],
  kind: AddressKind,
  place: string,
  sshUser: string | undefined,
): NamedHosts {
  const items = listItems(words.join('\n'));
  const hosts = valueOf(allOf(items.map((item, index) => parseHost(item, kind, itemPlace(place, index)))));
  const users = [...new Set([sshUser, ...hosts.map(({ user }) => user)].flatMap((user) => user ?? []))];
  if (users.length > 1)
    throw badInput(
      `The command names the users ${formatList(users)}, but one user logs in to all hosts.`,
      '  Name one user. For a different user on each host, name none, and write them into your SSH configuration.',
    );
  return {
    addresses: [...new Set(hosts.map(({ address }) => address))],
    sshUser: users[0],
    unusualPorts: [...new Set(hosts.flatMap(({ port }) => (port === null || port === 2181 ? [] : [port])))],
  };
}
