// Compares access lists. Pure.

import type { NodeAcl } from '../../clients/zookeeper/client.js';

/** `ZooDefs.Perms`. Who has `admin` can give themselves `read`. */
const [read, admin] = [1, 16];

/** Equal for lists with the same entries. */
export function aclKeyOf(acl: NodeAcl): string {
  return JSON.stringify(acl.map(({ permissions, scheme, id }) => `${permissions} ${scheme}:${id}`).sort());
}

/** Without the right `admin`, a server shows the login `app:HASH` as `app:x`. */
function hasHiddenHash(acl: NodeAcl): boolean {
  return acl.some(({ scheme, id }) => scheme === 'digest' && id.endsWith(':x'));
}

/** A hidden hash counts as equal. */
export function looksSame(present: NodeAcl, former: NodeAcl): boolean {
  const isHidden = hasHiddenHash(present);
  const asShown = (entry: NodeAcl[number]): NodeAcl[number] =>
    isHidden && entry.scheme === 'digest' ? { ...entry, id: entry.id.replace(/:.*/s, ':x') } : entry;
  return aclKeyOf(present) === aclKeyOf(former.map(asShown));
}

/** Whether `present` lets nobody read whom `former` did not. False if the server has hidden a hash in it from us. */
export function isAsStrict(present: NodeAcl, former: NodeAcl): boolean {
  const before = readersOf(former);
  return before.includes('world:anyone') || readersOf(present).every((reader) => before.includes(reader));
}

function readersOf(acl: NodeAcl): readonly string[] {
  return acl
    .filter(({ permissions }) => (permissions & (read | admin)) !== 0)
    .map(({ scheme, id }) => `${scheme}:${id}`);
}
