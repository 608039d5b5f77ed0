// How a recovery changes the tree that the ensemble has now, grouped by path so that it fits a screen. Pure.

import * as z from 'zod';

const count = z.int().min(0);

/** The znodes at and below `path`, without those of other groups. `change`: another value, or another access list. */
const changeGroupSchema = z.object({ path: z.string(), vanish: count, return: count, change: count });
export type ChangeGroup = Readonly<z.infer<typeof changeGroupSchema>>;

export const treeChangesSchema = z.discriminatedUnion('kind', [
  /** `host`: its files have the present tree. Ephemeral znodes, ZooKeeper's own and Succession's own do not count. */
  z.object({ kind: z.literal('compared'), host: z.string(), groups: z.array(changeGroupSchema).readonly() }),
  z.object({ kind: z.literal('not-compared'), reason: z.string() }),
]);
export type TreeChanges = Readonly<z.infer<typeof treeChangesSchema>>;

/** The root has the empty path. */
export interface ChangedZnode {
  readonly path: string;
  readonly kind: 'vanish' | 'return' | 'change';
}

const maxGroups = 12;

interface Subtree {
  readonly path: string;
  readonly znodes: readonly ChangedZnode[];
}

/**
 * Divides the groups nearest to the root first, as long as all fit. A subtree that vanishes or returns as a whole stays
 * one group. If the first division has too many parts, the smallest ones stay together.
 */
export function groupChanges(
  znodes: readonly ChangedZnode[],
  most: number = maxGroups,
): readonly ChangeGroup[] {
  const finished: Subtree[] = [];
  const open = znodes.length === 0 ? [] : [narrowed('', znodes)];
  for (let group = open.shift(); group !== undefined; group = open.shift()) {
    const { path } = group;
    const own = group.znodes.filter((znode) => znode.path === path);
    const children = own.some(({ kind }) => kind !== 'change') ? [] : childrenOf(group);
    const room = most - finished.length - open.length;
    const fits = children.length + own.length <= room;
    const divided = fits ? children : children.slice(0, room === most ? most - 1 : 0);
    const rest =
      divided.length === 0
        ? group.znodes
        : [own, ...children.slice(divided.length).map((one) => one.znodes)].flat();
    if (rest.length > 0) finished.push({ path, znodes: rest });
    open.push(...divided.map((child) => narrowed(child.path, child.znodes)));
    open.sort((a, b) => depthOf(a.path) - depthOf(b.path));
  }
  return finished.map(counted).toSorted((a, b) => (a.path < b.path ? -1 : 1));
}

function depthOf(path: string): number {
  return path.split('/').length;
}

/** The largest first. */
function childrenOf({ path, znodes }: Subtree): readonly Subtree[] {
  const children = new Map<string, ChangedZnode[]>();
  for (const znode of znodes.filter((one) => one.path !== path)) {
    const end = znode.path.indexOf('/', path.length + 1);
    const child = end < 0 ? znode.path : znode.path.slice(0, end);
    if (children.get(child)?.push(znode) === undefined) children.set(child, [znode]);
  }
  return [...children]
    .map(([child, below]) => ({ path: child, znodes: below }))
    .sort((a, b) => b.znodes.length - a.znodes.length || (a.path < b.path ? -1 : 1));
}

/** The same znodes under the longest path that has all of them. */
function narrowed(top: string, znodes: readonly ChangedZnode[]): Subtree {
  let path = znodes[0]?.path ?? top;
  for (const znode of znodes)
    while (znode.path !== path && !znode.path.startsWith(`${path}/`) && path !== '')
      path = path.slice(0, Math.max(0, path.lastIndexOf('/')));
  return { path, znodes };
}

function counted({ path, znodes }: Subtree): ChangeGroup {
  const counts = { vanish: 0, return: 0, change: 0 };
  for (const { kind } of znodes) counts[kind] += 1;
  return { path: path === '' ? '/' : path, ...counts };
}
