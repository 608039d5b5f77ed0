// Decides whether members differ in a znode while clients write, and which member has a write that another one lacks. Pure.
//
// The members never answer at the same transaction. So a znode is read three times on each member, and before each
// reading all members catch up with the answers so far. If zk1 shows the same state in the first and the third reading,
// the znode had that state all the time between them, and each member must show it in the second reading.

import type { WholeStat } from '../../../clients/zookeeper/client.js';
import type { Address } from '../../../model/ensemble.js';
import { countWords, formatList } from '../../../model/wording.js';
import { zxidText } from '../../storage/disk/disk-files.js';

export interface ServedZnode extends WholeStat {
  /** That of the value. Null if the value was not read. */
  readonly checksum: string | null;
  /** Whether an ACL hides the value and the children. */
  readonly isDenied: boolean;
}

/** What one member answers. `denied`: not even the zxids may be read. */
export type ZnodeReading = ServedZnode | 'absent' | 'denied';

export type ZnodeReadings = ReadonlyMap<Address, ZnodeReading>;

/** A part of a znode that clients can change without the others. */
interface Aspect {
  /** Must be equal on all members. */
  readonly state: (znode: ServedZnode) => string;
  /** Changes with each write of this part, if `state` can return to a former value. */
  readonly history?: (znode: ServedZnode) => number;
  /** Whether `own` shows a write that `other` lacks. They differ in `state`. */
  readonly isAhead: (own: ServedZnode, other: ServedZnode) => boolean;
  readonly words: (znode: ServedZnode) => string;
}

const aspects: readonly Aspect[] = [
  {
    state: ({ czxid, ctime, owner }) => `${czxid} ${ctime} ${owner}`,
    isAhead: () => true,
    words: ({ czxid }) => `was created at ${zxidText(czxid)}`,
  },
  {
    state: ({ mzxid, mtime, version, bytes, checksum }) =>
      `${mzxid} ${mtime} ${version} ${bytes} ${checksum}`,
    isAhead: (own, other) => own.mzxid >= other.mzxid,
    words: ({ mzxid }) => `has a value from ${zxidText(mzxid)}`,
  },
  {
    state: ({ aversion }) => String(aversion),
    isAhead: (own, other) => own.aversion > other.aversion,
    words: ({ aversion }) => `has version ${aversion} of its ACL`,
  },
  // Healthy members can differ in `pzxid` and `cversion` after a start from a snapshot (ZOOKEEPER-3125).
  {
    state: ({ children }) => String(children),
    history: ({ cversion }) => cversion,
    isAhead: (own, other) => own.children > other.children || own.pzxid > other.pzxid,
    words: ({ children }) => `has ${children} ${children === 1 ? 'child' : 'children'}`,
  },
];

/** Whether one reading shows a difference. It can come from a write between the answers. */
export function seemsToDiffer(readings: ZnodeReadings): boolean {
  return aspects.some((aspect) => groupsBy(aspect, readings).length > 1);
}

export interface ZnodeDifference {
  readonly path: string;
  /** The members outside the majority, or all if there is none. */
  readonly odd: readonly Address[];
  /** Those of them that show a write which another member lacks. */
  readonly ahead: readonly Address[];
  /** `/a was created at 0x100000007 on zk1, but is missing on zk2 and zk3`. It quotes no value. */
  readonly words: string;
}

/** What three readings prove, as described at the top. A znode that a client changes all the time proves less. */
export function confirmedDifferences(
  path: string,
  [before, between, after]: readonly [ZnodeReadings, ZnodeReadings, ZnodeReadings],
): readonly ZnodeDifference[] {
  const isSteady = (aspect: Aspect, member: Address): boolean => {
    const [first, last] = [before.get(member), after.get(member)];
    // An absent znode can have come and gone.
    if (typeof first !== 'object' || typeof last !== 'object' || first.czxid !== last.czxid) return false;
    return aspect.state(first) === aspect.state(last) && aspect.history?.(first) === aspect.history?.(last);
  };
  return aspects.flatMap((aspect) => {
    const groups = groupsBy(aspect, between);
    const members = groups.flatMap((group) => group.members);
    if (groups.length < 2 || !members.some((member) => isSteady(aspect, member))) return [];
    const odd = groups.filter((group) => 2 * group.members.length <= members.length);
    const ahead = odd.filter(({ znode }) =>
      groups.some(
        ({ znode: other }) =>
          znode !== other && znode !== 'absent' && (other === 'absent' || aspect.isAhead(znode, other)),
      ),
    );
    const states = groups.map(({ znode }) => (znode === 'absent' ? 'is missing' : aspect.words(znode)));
    const clauses = groups.map(
      ({ members: hosts }, index) =>
        `${states[index] === states[index - 1] ? 'has other content at that zxid' : states[index]} on ${formatList(hosts)}`,
    );
    return {
      path,
      odd: odd.flatMap((group) => group.members),
      ahead: ahead.flatMap((group) => group.members),
      words: `${path} ${clauses.join(', but ')}`,
    };
  });
}

interface Group {
  readonly znode: ServedZnode | 'absent';
  readonly members: Address[];
}

/** The members with the same state, the smallest group first. */
function groupsBy(aspect: Aspect, readings: ZnodeReadings): readonly Group[] {
  const groups = new Map<string, Group>();
  // An ACL of the scheme `ip` can hide a value on some members only.
  const isHidden = [...readings.values()].some((one) => typeof one === 'object' && one.isDenied);
  for (const [member, znode] of readings) {
    if (znode === 'denied') continue;
    const state = znode === 'absent' ? znode : aspect.state(isHidden ? { ...znode, checksum: null } : znode);
    const group = groups.get(state) ?? { znode, members: [] };
    group.members.push(member);
    groups.set(state, group);
  }
  return [...groups.values()].toSorted((a, b) => a.members.length - b.members.length);
}

/** How one member differs from the others. `hasOwnWrite`: it shows a write that another member lacks. */
export interface OddMember {
  readonly hasOwnWrite: boolean;
  readonly seen: string;
}

/** Null if the member is with the majority in each znode. */
export function oddnessOf(member: Address, differences: readonly ZnodeDifference[]): OddMember | null {
  const own = differences.filter(({ odd }) => odd.includes(member));
  const ahead = own.filter((difference) => difference.ahead.includes(member));
  // A child says more than the number of its siblings.
  const [example] = (ahead.length > 0 ? ahead : own).toSorted((a, b) => b.path.length - a.path.length);
  if (example === undefined) return null;
  const znodes = countWords(new Set(own.map(({ path }) => path)).size, 'znode');
  const kind = ahead.length > 0 ? 'has writes that another member lacks' : 'lacks writes of the others';
  return {
    hasOwnWrite: ahead.length > 0,
    seen: `it differs in at least ${znodes}, and ${kind}: ${example.words}`,
  };
}
