import { expect, test } from 'vitest';
import { type SimulatedAgent, SimulatedAgents } from '../../../../../test/support/dcos/simulated-agents.js';

/** The tasks `ending` of the first agent fail during its update. */
async function roundWith(
  ending: string[],
  first: Partial<SimulatedAgent>,
  second: Partial<SimulatedAgent> = {},
) {
  const fleet = new SimulatedAgents(2);
  const onUpdate = (agent: SimulatedAgent) => void Object.assign(agent, { tasks: ['db.1'], failed: ending });
  fleet.set(0, { tasks: [...ending, 'db.1'], onUpdate, ...first });
  fleet.set(1, second);
  await fleet.round();
  return { ...fleet.results[0], tookMs: fleet.nowMs };
}

const failed = ['loop.1', 'loop.2'];

test.each([
  ['this agent', { failed }, {}],
  ['another agent', {}, { failed }],
])('an app that was failing on %s is named, and costs no wait', async (_, first, second) => {
  const end = await roundWith(['loop.3', 'loop.4'], first, second);
  expect(end).toMatchObject({ result: 'done', tasks: 1, lostTasks: 0, tookMs: 120_000 });
  expect(end.seen).toContain('loop.3 (TASK_FAILED)');
});

test.each<[string, Partial<SimulatedAgent>]>([
  ['only another app was failing', { failed: ['web.1', 'web.2'] }],
  ['the app has failed once', { failed: ['loop.1'] }],
  ['it has failed long ago', { failed, ages: { 'loop.1': 9000, 'loop.2': 9000 } }],
  ['these tasks of it were steady', { failed, ages: { 'loop.3': 900, 'loop.4': 900 } }],
])('tasks count as lost if %s', async (_, first) => {
  const end = await roundWith(['loop.3', 'loop.4'], first);
  expect(end).toMatchObject({ result: 'failed', lostTasks: 2 });
  expect(end.seen).toContain('loop.3 (TASK_FAILED)');
});
