// Divides the writes of a restore into transactions. Pure.

import { type MultiPart, multiPartBytes } from '../../clients/zookeeper/multi.js';
import { invariant } from '../../model/invariant.js';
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

/** The answer to a larger transaction could be too long for our client. */
const maxSingleBytes = 4 * 1024 ** 2;
/** Other clients wait while a server applies a transaction. So if one is not enough, the parts are small. */
const usualPartBytes = 96 * 1024;

/** The child that raises a counter. One transaction creates and deletes it, so no client can read it. */
export const passingChild = 'succession-restore-child';
const noValue = Buffer.alloc(0);

/** `limitBytes`: what the servers accept for the writes of one transaction. `tooLarge`: these znodes fit into none. */
export function planBatches(
  work: readonly ZnodeWork[],
  limitBytes: number,
): { readonly batches: readonly Batch[]; readonly tooLarge: readonly string[] } {
  const steps = stepsOf(work);
  const tooLarge = steps.filter(({ lastBytes }) => lastBytes > limitBytes);
  if (tooLarge.length > 0)
    return { batches: [], tooLarge: [...new Set(tooLarge.map(({ path }) => clientPath(path)))] };
  const bytes = steps.reduce(
    (sum, { times, eachBytes, lastBytes }) => sum + (times - 1) * eachBytes + lastBytes,
    0,
  );
  const partBytes =
    bytes <= Math.min(limitBytes, maxSingleBytes) ? bytes : Math.min(usualPartBytes, limitBytes);
  const batches: BatchWrite[][] = [];
  let room = 0;
  for (const { write, times, eachBytes, lastBytes } of steps)
    for (let done = 0; done < times;) {
      if (room < lastBytes) {
        batches.push([]);
        room = Math.min(limitBytes, Math.max(partBytes, lastBytes + partBytes / 2));
      }
      const now = Math.min(times - done, 1 + Math.floor((room - lastBytes) / eachBytes));
      batches.at(-1)?.push(write(done, now));
      room -= (now - 1) * eachBytes + lastBytes;
      done += now;
    }
  return { batches, tooLarge: [] };
}

/** The requests for a write. Only the last `set` has the value: no client sees the empty ones before it. */
export function partsOfWrite(
  write: BatchWrite,
  { path: stored, value, acl, life }: ZnodeWork,
): readonly MultiPart[] {
  const path = clientPath(stored);
  switch (write.kind) {
    case 'create':
      return [{ kind: 'create', path, value, acl, life }];
    case 'set':
      return Array.from({ length: write.times }, (_, index) => ({
        kind: 'set',
        path,
        value: index === write.times - 1 ? value : noValue,
        version: write.version + index,
      }));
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
function stepsOf(work: readonly ZnodeWork[]): readonly Repeated[] {
  const steps: Repeated[] = [];
  const containers: Repeated[] = [];
  for (const [znode, one] of work.entries()) {
    const { path, present, sets, counts, life } = one;
    const repeated = (times: number, write: Repeated['write']): Repeated => {
      const parts = partsOfWrite(write(0, 1), { ...one, value: noValue });
      const eachBytes = parts.reduce((sum, part) => sum + multiPartBytes(part), 0);
      const valueBytes = write(0, 1).kind === 'count' ? 0 : (one.value?.length ?? 0);
      return { path, write, times, eachBytes, lastBytes: eachBytes + valueBytes };
    };
    for (
      let last = containers.at(-1);
      last !== undefined && !isInSubtree(path, last.path);
      last = containers.at(-1)
    )
      steps.push(...containers.splice(-1));
    if (present === null) steps.push(repeated(1, () => ({ kind: 'create', znode })));
    if (sets > 0)
      steps.push(
        repeated(sets, (done, times) => ({
          kind: 'set',
          znode,
          version: (present?.version ?? 0) + done,
          times,
        })),
      );
    if (counts > 0)
      (life.kind === 'container' ? containers : steps).push(
        repeated(counts, (_, times) => ({ kind: 'count', znode, times })),
      );
  }
  return [...steps, ...containers.toReversed()];
}
