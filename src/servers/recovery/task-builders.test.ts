import { expect, test } from 'vitest';
import type { Outcome } from '../../engine/contract/platform.js';
import type { TaskContext } from '../../engine/contract/task.js';
import { repeatableTask } from './task-builders.js';

const journals = {
  before: [],
  during: [{ kind: 'stop-all', done: null }],
  after: [{ kind: 'stop-all', done: { outputs: {} } }],
};

test.each([
  ['before', ['unknown', 'unknown', 'done'], 'failed', 2],
  ['during', ['failed', 'done'], 'failed', 1],
  ['during', ['unknown', 'unknown', 'unknown', 'done'], 'done', 4],
  ['after', ['failed', 'done'], 'done', 2],
  ['after', ['failed', 'failed', 'done'], 'failed', 2],
  ['after', ['unknown'], 'failed', 12],
] as const)('%s the stop, the answers %j end as %s', async (when, answers, end, tries) => {
  let [nowMs, asked] = [0, 0];
  const context = {
    signal: new AbortController().signal,
    pauseRequested: () => false,
    elapsedMs: () => nowMs,
    sleep: async (ms: number) => void (nowMs += ms),
    journal: { tasks: () => journals[when] },
  } as unknown as TaskContext;
  const task = repeatableTask('keep-disks', '', async (): Promise<Outcome> => {
    const kind = answers[(asked += 1) - 1] ?? 'unknown';
    return kind === 'done' ? { kind, evidence: [] } : { kind, reason: '', remedy: '', evidence: [] };
  });
  const first = await task.perform(context);
  const last = first.kind === 'unknown' ? await task.perform(context) : first;
  expect([last.kind, asked]).toEqual([end, tries]);
});
