import type { LockHolder } from '../../../src/engine/contract/cluster-lock.js';

/** The holder of the lock for `run`, as another machine would write it. */
export function holderOf(run: string, changes: Partial<LockHolder> = {}): LockHolder {
  const since = '2026-01-01T00:00:00.000Z';
  return { run, owner: 'bob@laptop', since, token: `token of ${run}`, pid: 4711, pidSpace: null, ...changes };
}
