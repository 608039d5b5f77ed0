// Recognizes disks that have never been part of one ensemble, although their zxids can be compared.
//
// Example: zk2 and zk3 lose their disks and are started again. They elect each other, and count their zxids from
// 0x100000001 again. zk1 has other transactions with the same zxids, and can have the only good data.

/** What a disk tells about its past. */
export interface DiskHistory {
  /** Some of its transactions. `at`: the leader's time, in ms since 1970. */
  readonly transactions: readonly { readonly zxid: bigint; readonly at: number }[];
  /** The lowest zxid in the names of its files, without the snapshots of an empty tree. */
  readonly oldest: bigint | null;
  /** The transaction that came right after an empty tree. Null if the disk does not reach back that far. */
  readonly firstOfAll: bigint | null;
  readonly hasSnapshot: boolean;
}

/** One leader gives the times of an epoch, and its clock can be corrected. The clocks of two leaders can differ more. */
const toleranceMs = { sameEpoch: 1000, otherEpoch: 600_000 };

/** Whether `a` shows that it has begun anew, or has gone another way, after `b` was written. */
export function beganAnew(a: DiskHistory, b: DiskHistory): boolean {
  if (a.firstOfAll !== null && b.oldest !== null && b.oldest < a.firstOfAll) return true;
  return a.transactions.some((own) =>
    b.transactions.some((other) => {
      if (own.zxid >= other.zxid) return own.zxid === other.zxid && own.at > other.at;
      return (
        own.at > other.at + toleranceMs[own.zxid >> 32n === other.zxid >> 32n ? 'sameEpoch' : 'otherEpoch']
      );
    }),
  );
}
