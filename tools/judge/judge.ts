// Compares the trees that members serve with the ledger, and with each other.

import type { AcknowledgedWrite, Ledger, ServedTree, ServedZnode } from './ledger.js';

/** An acknowledged write that some members do not serve. */
export interface FailedWrite {
  readonly write: AcknowledgedWrite;
  readonly members: readonly string[];
}

export interface Verdict {
  readonly acknowledged: number;
  /** Writes whose znode is missing. */
  readonly lost: readonly FailedWrite[];
  /** Writes whose znode has another value or zxid. */
  readonly wrong: readonly FailedWrite[];
  /** Paths that are not alike on all members, also those of writes that nobody has acknowledged. */
  readonly differing: readonly string[];
  /** Why a tree is unknown. */
  readonly unread: readonly string[];
}

export function judge(ledger: Ledger, trees: readonly ServedTree[]): Verdict {
  const read = trees.filter((tree) => tree.kind === 'read');
  const sets = [...ledger.acknowledged.filter(({ kind }) => kind === 'set'), ...ledger.unanswered];
  const sentSets = new Set(sets.map(({ path, value }) => `${path} ${value}`));
  const failed = (
    test: (write: AcknowledgedWrite, znode: ServedZnode | undefined) => boolean,
  ): FailedWrite[] =>
    ledger.acknowledged.flatMap((write) => {
      const members = read
        .filter(({ znodes }) => test(write, znodes[write.path]))
        .map(({ member }) => member);
      return members.length === 0 ? [] : [{ write, members }];
    });
  const paths = new Set(read.flatMap(({ znodes }) => Object.keys(znodes)));
  return {
    acknowledged: ledger.acknowledged.length,
    lost: failed((_, znode) => znode === undefined),
    wrong: failed((write, znode) => znode !== undefined && !shows(znode, write, sentSets)),
    differing: [...paths].filter(
      (path) => new Set(read.map(({ znodes }) => JSON.stringify(znodes[path]))).size > 1,
    ),
    unread:
      trees.length === 0
        ? ['no member was named']
        : trees.flatMap((tree) => (tree.kind === 'unread' ? [`${tree.member}: ${tree.reason}`] : [])),
  };
}

function shows(znode: ServedZnode, write: AcknowledgedWrite, sentSets: ReadonlySet<string>): boolean {
  if (write.kind === 'set') return znode.value === write.value && znode.mzxid === write.zxid;
  if (znode.czxid !== write.zxid) return false;
  return znode.version === 0 ? znode.value === write.value : sentSets.has(`${write.path} ${znode.value}`);
}

/** One line for each kind of fault, with an example. Empty only if there were writes, and all members serve them alike. */
export function faultsOf({ acknowledged, lost, wrong, differing, unread }: Verdict): readonly string[] {
  return [
    ...(acknowledged === 0 ? ['no write was acknowledged'] : []),
    ...lost.slice(0, 1).map((first) => `${lost.length} writes lost, such as ${example(first)}`),
    ...wrong.slice(0, 1).map((first) => `${wrong.length} writes wrong, such as ${example(first)}`),
    ...differing.slice(0, 1).map((first) => `${differing.length} znodes differ, such as ${first}`),
    ...unread.map((reason) => `not read: ${reason}`),
  ];
}

function example({ write, members }: FailedWrite): string {
  return `${write.kind} ${write.path} at ${write.zxid} on ${members.join(', ')}`;
}

/** The sum of the times in which no member acknowledged a write. */
export function pausedMs({ pauses }: Ledger): number {
  return pauses.reduce((sum, { lengthMs }) => sum + lengthMs, 0);
}
