import { expect, test } from 'vitest';
import { stateAfter } from '../../../test/support/run-model/sample-run.js';
import type { TaskState, RunState } from '../../engine/journal/run-state.js';
import { taskRows } from './task-rows.js';

const state = stateAfter(5);
const plannedTasks = {
  beforeRun: [{ kind: 'preflight', sentence: 'look at every master' }],
  stages: [
    {
      before: [{ kind: 'configure', sentence: 'generate the new configuration' }],
      after: [{ kind: 'agents', sentence: 'give the 3 agents the new list of masters' }],
    },
  ],
  afterRun: [{ kind: 'soak', sentence: 'watch the ensemble for 60 min', ms: 3_600_000 }],
};

function task(place: TaskState['place'], kind: TaskState['kind'], more: Partial<TaskState> = {}): TaskState {
  const done = { at: 2000, tookMs: 1000, evidence: [], outputs: {}, ignoredBy: null };
  const untold = { part: null, agents: null, agentResults: [], result: null };
  return { id: kind, kind, place, sentence: kind, startedAt: 1000, ...untold, done, ...more };
}

const atFirst = { when: 'before-run', stage: null } as const;
const atEnd = { when: 'after-run', stage: null } as const;

function progressOf(tasks: readonly TaskState[]): readonly string[] {
  const run: RunState = { ...state, plan: { ...state.plan, plannedTasks }, tasks };
  return taskRows(run).map(({ when, progress }) => `${when}: ${progress}`);
}

test('tasks are done, running or planned', () => {
  expect(
    progressOf([
      task(atFirst, 'preflight'),
      task({ when: 'before-stage', stage: 1 }, 'configure', { done: null }),
    ]),
  ).toEqual(['at first: done', 'before stage 1: running', 'after stage 1: planned', 'at the end: planned']);
});

function piece(number: number): TaskState {
  return task(atEnd, 'soak', { part: { number, count: 12 } });
}

test('the parts of a soak are one task', () => {
  const pieces = Array.from({ length: 12 }, (_, index) => piece(index + 1));
  expect(progressOf(pieces.slice(0, 11)).at(-1)).toBe('at the end: running');
  expect(progressOf(pieces).at(-1)).toBe('at the end: done');
});

test('the updates of several observers are one task', () => {
  const after = [{ kind: 'observers', sentence: 'give 2 observers the new server list' }];
  const plan = {
    ...state.plan,
    plannedTasks: { beforeRun: [], stages: [{ before: [], after }], afterRun: [] },
  };
  const pieces = [1, 2].map((number) =>
    task({ when: 'after-stage', stage: 1 }, 'observers', { part: { number, count: 2 } }),
  );
  const progressAfter = (count: number): readonly string[] =>
    taskRows({ ...state, plan, tasks: pieces.slice(0, count) }).map(({ progress }) => progress);
  expect([progressAfter(0), progressAfter(1), progressAfter(2)]).toEqual([
    ['planned'],
    ['running'],
    ['done'],
  ]);
});

test('tasks that the plan does not have come last', () => {
  expect(progressOf([task({ when: 'before-stage', stage: 2 }, 'configure')]).at(-1)).toBe(': done');
});
