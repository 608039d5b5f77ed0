// Divides the writes of a restore into transactions. Pure.

import { type MultiPart, multiPartBytes } from '../../clients/zookeeper/multi.js';
import { invariant } from '../../model/invariant.js';
import { passingChild } from '../../planner/restore/restore-plan.js';
import { openAcl } from '../storage/formats/transaction-format.js';
import { isInSubtree } from '../storage/tree/read-znodes.js';
import type { ZnodeWork } from './plan-changes.js';
import { clientPath } from './wanted-znodes.js';

/** `znode`: an index into the work. `version`: the one that the first of the `times` writes expects. */
export type BatchWrite = { readonly znode: number } & (
  | { readonly kind: 'create' }
  | { readonly kind: 'set'; readonly version: number; readonly times: number }
  | { readonly kind: 'count'; readonly times: number }
);

/** The writes of one transaction. */
export type Batch = readonly BatchWrite[];

/** `limitBytes`: what the servers accept for the writes of one transaction. `keptBytes`: what 500 in a row may have together. */
export interface BatchLimits {
  readonly limitBytes: number;
  readonly keptBytes: number;
}

/** A server keeps so many transactions in its heap, whatever their size (`ZKDatabase.commitLogCount`). */
const keptTransactions = 500;
/** The answer to a larger transaction could be too long for our client. */
const maxSingleBytes = 4 * 1024 ** 2;
/** Other clients wait while a server applies a transaction. So if one is not enough, the parts are small. */
const [minPartBytes, maxPartBytes] = [1024, 96 * 1024];

const noValue = Buffer.alloc(0);

/** The size of all writes, and of the largest one. `tooLarge`: the znodes with a write above `limitBytes`. */
export function sizeOfWork(
  work: readonly ZnodeWork[],
  limitBytes: number,
): { readonly bytes: number; readonly largestBytes: number; readonly tooLarge: readonly string[] } {
  let [bytes, largestBytes] = [0, 0];
  const tooLarge = new Set<string>();
  for (const { path, times, eachBytes, lastBytes } of stepsOf(work)) {
    bytes += (times - 1) * eachBytes + lastBytes;
    largestBytes = Math.max(largestBytes, lastBytes);
    if (lastBytes > limitBytes) tooLarge.add(clientPath(path));
  }
  return { bytes, largestBytes, tooLarge: [...tooLarge] };
}

/**
 * `bytes`: the size of all transactions. A large value can't be divided, so empty transactions push earlier ones out of
 * the servers' heaps before it comes. Each write must fit into `limitBytes`.
 */
export function planBatches(
  work: readonly ZnodeWork[],
  { limitBytes, keptBytes: allowedBytes }: BatchLimits,
): { readonly batches: readonly Batch[]; readonly bytes: number } {
  const { bytes } = sizeOfWork(work, limitBytes);
  const keptBytes = Math.max(allowedBytes, minPartBytes * keptTransactions);
  const smallBytes = bytes <= keptBytes ? maxPartBytes : Math.floor(keptBytes / keptTransactions);
  const isSingle = bytes <= Math.min(limitBytes, maxSingleBytes, keptBytes);
  const partBytes = isSingle ? bytes : Math.min(smallBytes, maxPartBytes, limitBytes);
  const batches: BatchWrite[][] = [];
  const sizes: number[] = [];
  let [room, kept, total] = [0, 0, 0];
  const isHeapFull = (): boolean => kept > 0 && kept + room > keptBytes;
  const begin = (): void => {
    batches.push([]);
    kept -= sizes.at(-keptTransactions) ?? 0;
    sizes.push(0);
  };
  for (const { write, times, eachBytes, lastBytes } of stepsOf(work))
    for (let done = 0; done < times;) {
      if (room < lastBytes) {
        // Each transaction of a repeated `set` has the value once, so it should do more than that.
        const further = times - done > 1 ? partBytes / 2 : 0;
        room = Math.min(limitBytes, Math.max(partBytes, lastBytes + further));
        do begin();
        while (isHeapFull());
      }
      const now = Math.min(times - done, 1 + Math.floor((room - lastBytes) / eachBytes));
      const added = (now - 1) * eachBytes + lastBytes;
      batches.at(-1)?.push(write(done, now));
      sizes.push((sizes.pop() ?? 0) + added);
      [room, kept, total, done] = [room - added, kept + added, total + added, done + now];
    }
  return { batches, bytes: total };
}

/** The requests for a write. Only the last `set` has the value: no client can read the empty ones before it. */
export function partsOfWrite(
  write: BatchWrite,
  { path: stored, value, acl, life }: ZnodeWork,
): readonly MultiPart[] {
  const path = clientPath(stored);
  switch (write.kind) {
    case 'create':
      return [{ kind: 'create', path, value, acl, life }];
    case 'set': {
      const { version, times } = write;
      const last = { kind: 'set', path, value, version: version + times - 1 } as const;
      const empty = { kind: 'set', path, value: noValue, version: -1 } as const;
      if (times === 1) return [last];
      return [{ ...empty, version }, ...Array.from({ length: times - 2 }, () => empty), last];
    }
    case 'count': {
      const child = `${stored}/${passingChild}`;
      const pair = [
        { kind: 'create', path: child, value: noValue, acl: openAcl, life: { kind: 'persistent' } },
        { kind: 'delete', path: child, version: 0 },
      ] as const;
      return Array.from({ length: write.times }, () => pair).flat();
    }
  }
}

export function workOfWrite(work: readonly ZnodeWork[], { znode }: BatchWrite): ZnodeWork {
  const found = work[znode];
  invariant(found !== undefined, `a restore with ${work.length} znodes has the znode ${znode}`);
  return found;
}

/** Equal writes that can go into several transactions. In each, the last one takes `lastBytes`. */
interface Repeated {
  readonly path: string;
  readonly write: (done: number, times: number) => BatchWrite;
  readonly times: number;
  readonly eachBytes: number;
  readonly lastBytes: number;
}

/**
 * A counter is raised before the children come, so that a client gets none of their names meanwhile. That of a container
 * is raised after them, because a server deletes an empty container that has had a child.
 */
function* stepsOf(work: readonly ZnodeWork[]): Generator<Repeated> {
  const containers: Repeated[] = [];
  for (const [znode, one] of work.entries()) {
    const { path, present, sets, counts, life } = one;
    const repeated = (times: number, write: Repeated['write']): Repeated => {
      const once = write(0, 1);
      const lastBytes = partsOfWrite(once, one).reduce((sum, part) => sum + multiPartBytes(part), 0);
      const valueBytes = once.kind === 'count' ? 0 : (one.value?.length ?? 0);
      return { path, write, times, eachBytes: lastBytes - valueBytes, lastBytes };
    };
    for (
      let last = containers.at(-1);
      last !== undefined && !isInSubtree(path, last.path);
      last = containers.at(-1)
    )
      yield* containers.splice(-1);
    if (present === null) yield repeated(1, () => ({ kind: 'create', znode }));
    if (sets > 0)
      yield repeated(sets, (done, times) => ({
        kind: 'set',
        znode,
        version: (present?.version ?? 0) + done,
        times,
      }));
    if (counts === 0) continue;
    const counting = repeated(counts, (_, times) => ({ kind: 'count', znode, times }));
    if (life.kind === 'container') containers.push(counting);
    else yield counting;
  }
  yield* containers.toReversed();
}
