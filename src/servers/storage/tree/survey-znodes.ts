// Finds the znodes and sessions that a newer ZooKeeper treats in another way. Read-only.

import type { Evidence, SessionSize, ZnodeSurvey } from '../../../model/change/release-evidence.js';
import { type DiskContent, partBytes } from '../disk/disk-content.js';
import type { DiskFiles } from '../disk/disk-files.js';
import { countingOpen, type ReadingOptions, readingProgress } from '../disk/read-disk.js';
import { type AclEntry, parentPath } from '../formats/transaction-format.js';
import { type FullZnode, isInSubtree, readZnodes } from './read-znodes.js';

type Trait = Exclude<keyof ZnodeSurvey, 'largestSession'>;

/** `ownNode`: the top of Succession's own znodes, which no application uses. Never throws because of a host or a file. */
export async function surveyZnodes(
  disk: DiskFiles,
  { needed, damage }: Pick<DiskContent, 'needed' | 'damage'>,
  { ownNode, say }: Pick<ReadingOptions, 'say'> & { readonly ownNode?: string },
): Promise<Evidence<ZnodeSurvey>> {
  // A running server writes during the reading, so its logs can seem short.
  // With `unproved`, all files are valid, and the server would load just this tree. Example: no snapshot, and logs from epoch 2 on.
  if (damage !== null && damage.kind !== 'short' && damage.kind !== 'unproved')
    return { kind: 'unknown', reason: damage.reason };
  const sessions = new Map<bigint, SessionSize>();
  const tops = new Map<Trait, Set<string>>();
  const open = countingOpen(
    disk,
    readingProgress(`${disk.name}: read the znodes in`, partBytes(needed), say),
  );
  const end = await readZnodes(open, needed, {
    wants: (path) => ownNode === undefined || !isInSubtree(path, ownNode),
    keep: () => null,
    visit: (znode, session) => {
      if (znode.life.kind === 'ephemeral') sessions.set(session, withPath(sessions.get(session), znode.path));
      for (const trait of traitsOf(znode)) {
        const paths = tops.get(trait) ?? new Set();
        if (!hasAncestorIn(paths, znode.path)) tops.set(trait, paths.add(znode.path));
      }
    },
  });
  if (end.kind === 'unknown') return end;
  const pathsOf = (trait: Trait): readonly string[] => shortestTops(tops.get(trait) ?? new Set());
  const value = {
    largestSession: sessions
      .values()
      .reduce<SessionSize | null>((most, one) => (one.bytes > (most?.bytes ?? 0) ? one : most), null),
    writeOnly: pathsOf('writeOnly'),
    unreadable: pathsOf('unreadable'),
    closed: pathsOf('closed'),
    withHashes: pathsOf('withHashes'),
    withTimeToLive: pathsOf('withTimeToLive'),
    unusedContainers: pathsOf('unusedContainers'),
  };
  return { kind: 'read', value };
}

/** `TxnHeader`, the length of the list in `CloseSessionTxn`, and `TxnDigest`. */
const emptyCloseBytes = 32 + 4 + 12;

function withPath(size: SessionSize | undefined, path: string): SessionSize {
  const { bytes, znodes, path: first } = size ?? { bytes: emptyCloseBytes, znodes: 0, path };
  return { bytes: bytes + 4 + Buffer.byteLength(path), znodes: znodes + 1, path: first };
}

function traitsOf({ acl, life, counter }: FullZnode<null>): readonly Trait[] {
  const ofAcl = aclTraits(acl);
  if (life.kind === 'ttl') return [...ofAcl, 'withTimeToLive'];
  return life.kind === 'container' && counter === 0 ? [...ofAcl, 'unusedContainers'] : ofAcl;
}

/** `ZooDefs.Perms`. `change`: write, create and delete. */
const rights = { read: 1, change: 2 | 4 | 8, admin: 16 } as const;

/** `ZooKeeperServer.checkACL` allows everything if the list is empty. */
function aclTraits(acl: readonly AclEntry[]): readonly Trait[] {
  const rightsOf = ({ scheme, id }: Pick<AclEntry, 'scheme' | 'id'>): number =>
    acl.reduce((all, one) => (one.scheme === scheme && one.id === id ? all | one.permissions : all), 0);
  const ofAll = rightsOf({ scheme: 'world', id: 'anyone' });
  const mayAdminister = (ofAll & rights.admin) !== 0;
  if (acl.length === 0 || (ofAll & rights.read) !== 0)
    return !mayAdminister && acl.some(({ scheme }) => scheme === 'digest') ? ['withHashes'] : [];
  const isWriteOnly = acl
    .map(rightsOf)
    .some((own) => (own & rights.read) === 0 && (own & rights.change) !== 0);
  return [isWriteOnly ? 'writeOnly' : 'unreadable', ...(mayAdminister ? [] : ['closed' as const])];
}

/** The root does not count, so that a closed root hides no application. */
function hasAncestorIn(paths: ReadonlySet<string>, path: string): boolean {
  for (let above = parentPath(path); above !== ''; above = parentPath(above))
    if (paths.has(above)) return true;
  return false;
}

/** The logs can create a znode before the snapshot shows its ancestors. */
function shortestTops(paths: ReadonlySet<string>): readonly string[] {
  return [...paths]
    .filter((path) => !hasAncestorIn(paths, path))
    .sort((a, b) => a.length - b.length || (a < b ? -1 : 1))
    .map((path) => path || '/');
}
