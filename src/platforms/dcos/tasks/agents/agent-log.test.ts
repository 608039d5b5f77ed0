import { expect, test } from 'vitest';
import type { AgentResult } from '../../../../engine/contract/task-data-dcos.js';
import type { StageProgress, TaskState } from '../../../../engine/journal/run-state.js';
import { knownAgents, unfinishedAfter } from './agent-log.js';

const stages = [{ number: 1 } as StageProgress];

/** A round without outputs, as after a failure. */
function round(results: Readonly<Record<string, AgentResult['result']>>): TaskState {
  const rest = { seen: '', remedy: '', isReached: true, tasks: 0, lostTasks: 0 };
  const agentResults = Object.entries(results).map(([agent, result]) => ({ agent, result, ...rest }));
  const untold = { part: null, sentence: '', agents: null, startedAt: 0, result: null, done: null };
  return {
    id: '1.agents',
    kind: 'agents',
    place: { when: 'after-stage', stage: 1 },
    agentResults,
    ...untold,
  };
}

test('a run knows the agents of its preflight and of a round that failed', () => {
  const done = { at: 0, tookMs: 0, evidence: [], ignoredBy: null, outputs: { knownAgents: ['a'] } };
  const preflight: TaskState = { ...round({}), kind: 'preflight', done };
  const tasks = [preflight, round({ b: 'failed', c: 'done', d: 'done' }), round({ d: 'done' })];
  expect(knownAgents({ tasks })).toEqual(['a', 'b', 'c', 'd']);
  expect(unfinishedAfter({ known: [], left: [] }, { tasks, stages }).known).toEqual(['a', 'b', 'c']);
});

test('an agent stays left until a later run has it done', () => {
  const before = { known: ['a', 'b'], left: ['b', 'x'] };
  expect(unfinishedAfter(before, { tasks: [], stages })).toEqual(before);
  const tasks = [round({ b: 'done', c: 'unknown' })];
  expect(unfinishedAfter(before, { tasks, stages })).toEqual({ known: ['a', 'c'], left: ['x'] });
});

test('a run that ends before its first round keeps the agents that were down, and after a change all', () => {
  const outputs = { knownAgents: ['a', 'b'], agentsLeft: [{ agent: 'b', seen: 'down' }] };
  const done = { at: 0, tookMs: 0, evidence: [], ignoredBy: null, outputs };
  const tasks: TaskState[] = [{ ...round({}), kind: 'preflight', done }];
  const none = { known: [], left: [] };
  expect(unfinishedAfter(none, { tasks, stages: [] })).toEqual({ known: [], left: ['b'] });
  expect(unfinishedAfter(none, { tasks, stages })).toEqual({ known: ['a', 'b'], left: ['b'] });
});
