// Where the logs of a disk are cut.

export type TruncationPoint = FoundTruncationPoint | TargetNotFound;

export interface FoundTruncationPoint {
  readonly kind: 'found';
  /** The first transaction that is given up. */
  readonly zxid: bigint;
  /** For the plan, in whole sentences. */
  readonly notes: readonly string[];
  /** Why other logs can show a better place, in a sentence. Null: nothing suggests that. */
  readonly doubt: string | null;
}

/** The disk has no such place. `reason` is a clause. */
export interface TargetNotFound {
  readonly kind: 'miss';
  readonly reason: string;
}
