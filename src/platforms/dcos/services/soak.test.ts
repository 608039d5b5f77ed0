import { describe, expect, test } from 'vitest';
import { testTask } from '../../../../test/support/dcos/task-context.js';
import type { TaskContext } from '../../../engine/contract/task.js';
import { soakTasks } from './soak.js';

describe('the soak', () => {
  test('has pieces of 5 minutes, and none for 0 ms', async () => {
    expect(soakTasks(0)).toEqual([]);
    const watched: number[] = [];
    const { context, said } = testTask();
    const watching: TaskContext = {
      ...context,
      watchEnsemble: async (ms) => {
        watched.push(ms);
        // A short break in the last piece.
        const calm = { kind: 'held', longestBreakMs: 0, elections: 0 } as const;
        return ms === 100_000 ? { ...calm, longestBreakMs: 2400, elections: 1 } : calm;
      },
    };
    const evidence: string[] = [];
    for (const task of soakTasks(700_000)) {
      expect((await task.check(watching)).kind).toBe('to-do');
      expect((await task.perform(watching)).kind).toBe('done');
      const after = await task.check(watching);
      if (after.kind === 'done') evidence.push(...after.evidence);
    }
    expect(evidence).toEqual([
      expect.stringContaining('5 min'),
      expect.stringContaining('5 min'),
      expect.stringMatching(/2 min; .*3 s .*elections: 1$/),
    ]);
    expect(watched).toEqual([300_000, 300_000, 100_000]);
    expect(said).toEqual([700_000, 400_000, 100_000].map((until) => ({ kind: 'soak', until })));
  });

  test('fails when a condition of the ensemble fails', async () => {
    const failure = {
      code: 'member-down',
      responsible: 'cluster',
      message: 'one is down',
      seen: [],
      expected: '',
      next: ['look'],
    } as const;
    const { context } = testTask();
    const [task] = soakTasks(1000);
    const outcome = await task?.perform({
      ...context,
      watchEnsemble: async () => ({ kind: 'failed', failure }),
    });
    expect(outcome).toMatchObject({ kind: 'failed', reason: 'one is down', remedy: 'look' });
  });
});
