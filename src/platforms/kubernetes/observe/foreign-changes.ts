// Notices what somebody else does to the StatefulSet and its pods while one process of a run works on them.

import type { Address } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import type { SetView } from '../api/read-set.js';

export interface ForeignChanges {
  /** What has changed since the first view, as a clause. Null: nothing. */
  readonly in: (view: SetView) => string | null;
  /** From now on, the run itself can end these pods. */
  readonly lend: (pods: readonly Address[]) => void;
  /** The run has done its work on these pods. Those in the next view must stay. */
  readonly takeBack: (pods: readonly Address[]) => void;
}

export function foreignChanges(): ForeignChanges {
  let generation: number | undefined;
  const uids = new Map<Address, string>();
  const lent = new Set<Address>();
  return {
    in: ({ set, pods }) => {
      generation ??= set.metadata.generation;
      const living = new Map(
        [...pods].flatMap(([address, { metadata }]) =>
          metadata.deletionTimestamp === undefined ? [[address, metadata.uid] as const] : [],
        ),
      );
      for (const [address, uid] of living)
        if (!lent.has(address) && !uids.has(address)) uids.set(address, uid);
      if (set.metadata.generation !== generation) return 'the StatefulSet was changed during the run';
      const ended = [...uids].flatMap(([address, uid]) => (living.get(address) === uid ? [] : [address]));
      return ended.length === 0 ? null : `somebody else has deleted ${formatList(ended)} during the run`;
    },
    lend: (pods) => {
      for (const pod of pods) {
        lent.add(pod);
        uids.delete(pod);
      }
    },
    takeBack: (pods) => {
      for (const pod of pods) lent.delete(pod);
    },
  };
}
