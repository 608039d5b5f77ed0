import type { TimedZxid } from '../formats/log-format.js';

export interface NotContained {
  /**
   * - `other-history`: the disk has acknowledged writes that are not served.
   * - `unconfirmed`: it has writes that are not served, but a crash of the leader can have left them.
   * - `unknown`: the files do not tell.
   * - `unread`: a disk or the leader could not be asked.
   */
  readonly kind: 'other-history' | 'unconfirmed' | 'unknown' | 'unread';
  /** A clause about the disk, which it calls "it". */
  readonly reason: string;
  /** The last transaction of the part in question. Null: the disk shows none. */
  readonly last: TimedZxid | null;
  /** The value of `recover --before` that chooses this part. Null: it is the newest part of the disk. */
  readonly before: string | null;
  /** A sign of another history that is no proof, as a clause like `reason`. Null: there is none, or `kind` says more. */
  readonly suspicion: string | null;
}

export type HistoryComparison = { readonly kind: 'contained' } | NotContained;

export function notContained(
  kind: NotContained['kind'],
  reason: string,
  last: TimedZxid | null = null,
): NotContained {
  return { kind, reason, last, before: null, suspicion: null };
}
