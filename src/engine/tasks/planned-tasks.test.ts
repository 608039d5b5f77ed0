import { expect, test } from 'vitest';
import { sortedEnsemble } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { plannedTasksOf } from './planned-tasks.js';
import type { Task } from '../contract/task.js';
import type { TaskKind } from '../contract/task-kinds.js';

function task(kind: TaskKind, sentence: string, more: Partial<Task> = {}): Task {
  return {
    id: sentence,
    kind,
    sentence,
    check: () => Promise.reject(new Error('a plan looks at nothing')),
    perform: () => Promise.reject(new Error('a plan does nothing')),
    ...more,
  };
}

const none = (): readonly Task[] => [];
const from = sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.3']);
const to = sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.4']);
const stage: Stage = {
  number: 1,
  kind: 'replace',
  method: 'restart',
  from,
  ensemble: to,
  fresh: ['10.0.0.4'],
  renumbered: [],
  fullStop: false,
  reason: '',
  steps: [],
};

test('a plan lists the tasks of its run in their places, and the parts of one task once', () => {
  const asked: (number | null)[] = [];
  const plannedTasks = plannedTasksOf(
    {
      beforeRun: () => [task('preflight', 'look at every host')],
      beforeStage: ({ number }) => [task('configure', `configure ${number}`)],
      afterStage: (_, next) => {
        asked.push(next?.length ?? null);
        return [];
      },
      afterRun: () => [
        task('dns', 'a, b'),
        task('observers', 'update', { part: { number: 1, count: 2 } }),
        task('observers', 'update', { part: { number: 2, count: 2 } }),
      ],
      soakMs: 360_000,
      afterSoak: () => [task('checks', 'check')],
    },
    [stage, { ...stage, number: 2, from: to, ensemble: from }],
  );
  expect(asked).toEqual([3, null]);
  expect(plannedTasks).toEqual({
    beforeRun: [{ kind: 'preflight', sentence: 'look at every host' }],
    stages: [
      { before: [{ kind: 'configure', sentence: 'configure 1' }], after: [] },
      { before: [{ kind: 'configure', sentence: 'configure 2' }], after: [] },
    ],
    afterRun: [
      { kind: 'dns', sentence: 'a, b' },
      { kind: 'observers', sentence: 'update' },
      { kind: 'soak', sentence: 'watch the ensemble for 6 min', ms: 360_000 },
      { kind: 'checks', sentence: 'check' },
    ],
  });
});

test('a plan lists the quiet time of each stage with its duration', () => {
  const plannedTasks = plannedTasksOf(
    { beforeRun: none, beforeStage: none, afterStage: none, afterRun: none, settleMs: 900_000 },
    [stage],
  );
  expect(plannedTasks.stages[0]?.after).toMatchObject([{ kind: 'settle', ms: 900_000 }]);
});
