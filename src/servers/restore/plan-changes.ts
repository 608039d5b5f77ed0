// Decides what a restore does to each znode. Pure.
//
// No client can set a version or a counter. So the run repeats `setData` until a znode has its version, and creates
// and deletes a child until the parent has its counter. Kafka needs the first, and a queue the second.

import type { NodeAcl } from '../../clients/zookeeper/client.js';
import type { LastingKind } from '../../clients/zookeeper/multi.js';
import type { Restore } from '../../planner/restore/restore.js';
import { parentPath } from '../storage/formats/transaction-format.js';
import type { FullZnode } from '../storage/tree/read-znodes.js';
import { isAsStrict, looksSame } from './compare-acls.js';
import { clientPath, type WantedZnode } from './wanted-znodes.js';

/** A znode of the ensemble. `mzxid`: the transaction that has last set its value. */
export type PresentZnode =
  | (Pick<FullZnode, 'value' | 'acl' | 'version' | 'counter'> & {
      readonly kind: 'read';
      readonly mzxid: bigint;
      readonly isEphemeral: boolean;
    })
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
}

type Lists = Pick<
  Restore,
  'overwrites' | 'differing' | 'otherAcls' | 'unread' | 'ephemerals' | 'beyondLimit'
>;

export interface PlannedChanges {
  /** In the order of `wanted`. */
  readonly work: readonly ZnodeWork[];
  /** The present state of the znodes that the run overwrites. */
  readonly overwritten: readonly FullZnode[];
  /** Znodes whose value from the source would get readers that it did not have. The run must not start. */
  readonly exposed: readonly string[];
  readonly facts: Lists & Pick<Restore, 'creates' | 'missing' | 'equal' | 'extraWrites' | 'maxExtraWrites'>;
}

/** They add about 100 MB to the logs of each server. */
export const maxExtraWrites = 1_000_000;

/** `wanted`: as `wantedZnodes` gives them. `present` lacks the missing ones. */
export function planChanges(
  wanted: readonly WantedZnode[],
  present: ReadonlyMap<string, PresentZnode>,
  { overwrite, limit = maxExtraWrites }: { readonly overwrite: boolean; readonly limit?: number },
): PlannedChanges {
  const lists: Record<Exclude<keyof Lists, 'beyondLimit'>, string[]> = {
    overwrites: [],
    differing: [],
    otherAcls: [],
    unread: [],
    ephemerals: [],
  };
  const [overwritten, exposed]: [FullZnode[], string[]] = [[], []];
  const newChildren = countNewChildren(wanted, present);
  const drafts: Draft[] = [];
  let equal = 0;
  for (const { path, value, acl, life, version, counter, isFiller } of wanted) {
    const now = present.get(path);
    const children = newChildren.get(path) ?? 0;
    if (isFiller && (now !== undefined || children === 0)) continue;
    if (now?.kind === 'unread') lists.unread.push(clientPath(path));
    else if (life.kind === 'ephemeral' || now?.isEphemeral === true) lists.ephemerals.push(clientPath(path));
    else if (now === undefined) {
      const least = { sets: 0, version: 0, counter: children };
      drafts.push({ path, present: null, value, acl, life: lasting(life), least, version, counter });
    } else {
      const differs = !isSameValue(now.value, value) || now.version < version;
      const sets = Number(differs && overwrite);
      if (differs) lists[overwrite ? 'overwrites' : 'differing'].push(clientPath(path));
      else equal += 1;
      if (!looksSame(now.acl, acl)) lists.otherAcls.push(clientPath(path));
      if (sets > 0)
        overwritten.push({ path, value: now.value, acl: now.acl, life, version: now.version, counter: 0 });
      if (sets > 0 && !isAsStrict(now.acl, acl)) exposed.push(clientPath(path));
      drafts.push({
        path,
        present: { version: now.version, mzxid: now.mzxid },
        value: sets > 0 ? value : null,
        acl: now.acl,
        life: lasting(life),
        least: { sets, version: now.version + sets, counter: now.counter + children },
        version: sets > 0 ? version : 0,
        // Without it, a client would later get the name of a restored child.
        counter: children > 0 ? counter : 0,
      });
    }
  }
  const { work, ...extra } = withinLimit(drafts, limit);
  const created = work.filter((one) => one.present === null);
  const facts = {
    ...lists,
    ...extra,
    creates: created.length,
    missing: topsOf(created),
    equal,
    maxExtraWrites: limit,
  };
  return { work, overwritten, exposed, facts };
}

/** `least`: what the znode gets without extra writes. `version` and `counter`: what it should get. */
interface Draft extends Omit<ZnodeWork, 'sets' | 'counts'>, Pick<FullZnode, 'version' | 'counter'> {
  readonly least: { readonly sets: number; readonly version: number; readonly counter: number };
}

function lasting(life: FullZnode['life']): LastingKind {
  if (life.kind === 'ttl') return life;
  return { kind: life.kind === 'container' ? 'container' : 'persistent' };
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
  for (const { path, life, isFiller } of wanted.toReversed())
    if (!present.has(path) && life.kind !== 'ephemeral' && (!isFiller || counts.has(path)))
      counts.set(parentPath(path), (counts.get(parentPath(path)) ?? 0) + 1);
  return counts;
}

/** The cheapest numbers come first, so that one busy znode does not cost all others theirs. */
function withinLimit(
  drafts: readonly Draft[],
  limit: number,
): Pick<PlannedChanges, 'work'> & Pick<Restore, 'beyondLimit' | 'extraWrites'> {
  const raises = drafts.flatMap((draft) =>
    (['version', 'counter'] as const).flatMap((what) => {
      // A number that has overflowed is negative.
      const [wanted, reached] = [draft[what] >>> 0, draft.least[what] >>> 0];
      const writes = (wanted - reached) * (what === 'counter' ? 2 : 1);
      return writes > 0 ? [{ path: draft.path, what, wanted, reached, writes }] : [];
    }),
  );
  const granted = { version: new Map<string, number>(), counter: new Map<string, number>() };
  const beyondLimit: Restore['beyondLimit'][number][] = [];
  let extraWrites = 0;
  for (const { writes, ...raise } of raises.sort((a, b) => a.writes - b.writes))
    if (extraWrites + writes > limit) beyondLimit.push({ ...raise, path: clientPath(raise.path) });
    else {
      extraWrites += writes;
      granted[raise.what].set(raise.path, raise.wanted - raise.reached);
    }
  const work = drafts.flatMap(({ path, present, value, acl, life, least }) => {
    const [sets, counts] = [least.sets + (granted.version.get(path) ?? 0), granted.counter.get(path) ?? 0];
    return present === null || sets + counts > 0 ? [{ path, present, value, acl, life, sets, counts }] : [];
  });
  return { work, beyondLimit, extraWrites };
}

function topsOf(created: readonly ZnodeWork[]): Restore['missing'] {
  const tops: { readonly path: string; znodes: number }[] = [];
  for (const { path } of created) {
    const top = tops.at(-1);
    if (top !== undefined && path.startsWith(`${top.path}/`)) top.znodes += 1;
    else tops.push({ path, znodes: 1 });
  }
  return tops;
}
