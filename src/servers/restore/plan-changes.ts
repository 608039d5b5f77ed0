// Decides what a restore does to each znode. Pure.
//
// No client can set a version or a counter. So the run repeats `setData` until a znode has its version, and creates
// and deletes a child until the parent has its counter. Kafka needs the first, and a queue the second.

import type { NodeAcl, WholeNode } from '../../clients/zookeeper/client.js';
import type { LastingKind } from '../../clients/zookeeper/multi.js';
import type { Restore } from '../../planner/restore/restore.js';
import { parentPath } from '../storage/formats/transaction-format.js';
import type { FullZnode } from '../storage/tree/read-znodes.js';
import { isAsStrict, looksSame } from './compare-acls.js';
import { clientPath, type SourceZnode, type WantedZnode } from './wanted-znodes.js';

/** A znode of the ensemble. `mzxid`: the transaction that has last set its value. */
export type PresentZnode =
  | (WholeNode & { readonly kind: 'read'; readonly acl: NodeAcl; readonly aclVersion: number })
  | { readonly kind: 'unread' };

/** The writes for one znode. */
export interface ZnodeWork {
  readonly path: string;
  /** Null: the run creates it. */
  readonly present: { readonly version: number; readonly mzxid: bigint } | null;
  readonly value: Buffer | null;
  readonly acl: NodeAcl;
  readonly life: LastingKind;
  /** How often the run sets its value, and how often it creates and deletes a child. */
  readonly sets: number;
  readonly counts: number;
  /** Its counter in the source. Absent in the files of 0.5.0. */
  readonly counter?: number | undefined;
  /**
   * Set if a present znode gets `acl`, which no `multi` can write. That comes `first` if the present list would give
   * the value of the source further readers. `version`: that of the present list.
   */
  readonly aclChange?: { readonly when: 'first' | 'last'; readonly version: number } | undefined;
}

type Lists = Record<
  'overwrites' | 'overwrittenAcls' | 'differing' | 'otherAcls' | 'unread' | 'ephemerals',
  string[]
>;

export interface PlannedChanges {
  /** In the order of `wanted`. */
  readonly work: readonly ZnodeWork[];
  /** The present state of the znodes that the run overwrites. */
  readonly overwritten: readonly SourceZnode[];
  /** Znodes whose value from the source would get readers that it did not have. The run must not start. */
  readonly exposed: readonly string[];
  readonly facts: Lists &
    Pick<Restore, 'creates' | 'missing' | 'equal' | 'extraWrites' | 'maxExtraWrites' | 'beyondLimit'> & {
      readonly deletedByOthers: Restore['missing'];
    };
}

/** `wanted`: as `wantedZnodes` gives them. `present` lacks the missing ones. `limit`: for the writes that raise numbers. */
export function planChanges(
  wanted: readonly WantedZnode[],
  present: ReadonlyMap<string, PresentZnode>,
  { overwrite, limit }: { readonly overwrite: boolean; readonly limit: number },
): PlannedChanges {
  const lists: Lists = {
    overwrites: [],
    overwrittenAcls: [],
    differing: [],
    otherAcls: [],
    unread: [],
    ephemerals: [],
  };
  const [overwritten, exposed, others]: [SourceZnode[], string[], WantedZnode[]] = [[], [], []];
  const newChildren = countNewChildren(wanted, present);
  const [drafts, raises]: [Draft[], Raise[]] = [[], []];
  const raise = (draft: Draft, what: Raise['what'], reached: number, to: number): boolean =>
    // A number that has overflowed is negative.
    to >>> 0 > reached >>> 0 && raises.push({ draft, what, wanted: to >>> 0, reached: reached >>> 0 }) > 0;
  let equal = 0;
  for (const znode of wanted) {
    const { path, value, acl, life, version, counter, role } = znode;
    const now = present.get(path);
    const children = newChildren.get(path) ?? 0;
    if (role === 'filler' && (now !== undefined || children === 0)) continue;
    if (role === 'bystander' && now === undefined && children === 0) {
      if (life.kind !== 'ephemeral') others.push(znode);
    } else if (now?.kind === 'unread') lists.unread.push(clientPath(path));
    else if (life.kind === 'ephemeral' || now?.isEphemeral === true) lists.ephemerals.push(clientPath(path));
    else if (now === undefined) {
      const draft = { path, present: null, value, acl, life: lasting(life), sets: 0, counts: 0, counter };
      drafts.push(draft);
      raise(draft, 'version', 0, version);
      raise(draft, 'counter', children, counter);
    } else {
      const { draft, hasOtherValue, hasOtherAcl } = changeOfPresent(znode, now, overwrite);
      const { sets, aclChange } = draft;
      if (hasOtherValue) lists[overwrite ? 'overwrites' : 'differing'].push(clientPath(path));
      if (hasOtherAcl) lists[overwrite ? 'overwrittenAcls' : 'otherAcls'].push(clientPath(path));
      if (sets > 0 || aclChange !== undefined) {
        const only = aclChange === undefined ? 'value' : sets === 0 ? 'acl' : undefined;
        const kept = sets === 0 ? null : now.value;
        overwritten.push({ path, value: kept, acl: now.acl, life, version: now.version, counter: 0, only });
      }
      if (sets > 0 && aclChange === undefined && !isAsStrict(now.acl, acl)) exposed.push(clientPath(path));
      if (sets > 0) raise(draft, 'version', now.version + sets, version);
      // A server would delete an empty container that has had a child.
      const staysEmpty = life.kind === 'container' && children + now.children === 0;
      const isLow = !staysEmpty && raise(draft, 'counter', now.counter + children, counter);
      equal += Number(!hasOtherValue && !hasOtherAcl && !isLow);
      if (sets > 0 || aclChange !== undefined || isLow) drafts.push(draft);
    }
  }
  const extra = grantWithin(raises, limit);
  const work = drafts.filter(
    (one) => one.present === null || one.sets + one.counts > 0 || one.aclChange !== undefined,
  );
  const created = work.filter((one) => one.present === null);
  const facts = {
    ...lists,
    ...extra,
    creates: created.length,
    missing: topsOf(created),
    deletedByOthers: topsOf(others),
    equal,
    maxExtraWrites: limit,
  };
  return { work, overwritten, exposed, facts };
}

/** Without the extra writes, until they are granted. */
type Draft = Omit<ZnodeWork, 'sets' | 'counts'> & { sets: number; counts: number };

interface Raise extends Omit<Restore['beyondLimit'][number], 'path'> {
  readonly draft: Draft;
}

function changeOfPresent(
  { path, value, acl, life, version, counter, only }: WantedZnode,
  now: Extract<PresentZnode, { readonly kind: 'read' }>,
  overwrite: boolean,
): { readonly draft: Draft; readonly hasOtherValue: boolean; readonly hasOtherAcl: boolean } {
  const hasOtherValue = only !== 'acl' && (!isSameValue(now.value, value) || now.version < version);
  const hasOtherAcl = only !== 'value' && !looksSame(now.acl, acl);
  const [setsValue, setsAcl] = [overwrite && hasOtherValue, overwrite && hasOtherAcl];
  const draft: Draft = {
    path,
    present: { version: now.version, mzxid: now.mzxid },
    value: setsValue ? value : null,
    acl: setsAcl ? acl : now.acl,
    life: lasting(life),
    sets: Number(setsValue),
    counts: 0,
    counter,
    aclChange: setsAcl
      ? { when: setsValue && !isAsStrict(now.acl, acl) ? 'first' : 'last', version: now.aclVersion }
      : undefined,
  };
  return { draft, hasOtherValue, hasOtherAcl };
}

const [container, persistent] = [{ kind: 'container' }, { kind: 'persistent' }] as const;

function lasting(life: FullZnode['life']): LastingKind {
  if (life.kind === 'ttl') return life;
  return life.kind === 'container' ? container : persistent;
}

export function isSameValue(a: Buffer | null, b: Buffer | null): boolean {
  return a === null || b === null ? a === b : a.equals(b);
}

/** By the path of the parent. */
function countNewChildren(
  wanted: readonly WantedZnode[],
  present: ReadonlyMap<string, PresentZnode>,
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { path, life, role } of wanted.toReversed())
    if (!present.has(path) && life.kind !== 'ephemeral' && (role === 'wanted' || counts.has(path)))
      counts.set(parentPath(path), (counts.get(parentPath(path)) ?? 0) + 1);
  return counts;
}

/** One write raises a version, and two a counter. */
export const writesToRaise = ({ what, wanted, reached }: Omit<Raise, 'draft'>): number =>
  (wanted - reached) * (what === 'counter' ? 2 : 1);

/** Changes the drafts. The cheapest numbers come first, so that one busy znode does not cost all others theirs. */
function grantWithin(raises: readonly Raise[], limit: number): Pick<Restore, 'beyondLimit' | 'extraWrites'> {
  const beyondLimit: Restore['beyondLimit'][number][] = [];
  let extraWrites = 0;
  for (const raise of raises.toSorted((a, b) => writesToRaise(a) - writesToRaise(b))) {
    const { draft, what, wanted, reached } = raise;
    if (extraWrites + writesToRaise(raise) > limit)
      beyondLimit.push({ path: clientPath(draft.path), what, wanted, reached });
    else {
      extraWrites += writesToRaise(raise);
      draft[what === 'counter' ? 'counts' : 'sets'] += wanted - reached;
    }
  }
  return { beyondLimit, extraWrites };
}

function topsOf(znodes: readonly { readonly path: string }[]): Restore['missing'] {
  const tops: { readonly path: string; znodes: number }[] = [];
  for (const { path } of znodes) {
    const top = tops.at(-1);
    if (top !== undefined && path.startsWith(`${top.path}/`)) top.znodes += 1;
    else tops.push({ path, znodes: 1 });
  }
  return tops;
}
