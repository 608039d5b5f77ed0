// The clock of the operator's machine is set during a run.

import { expect, test } from 'vitest';
import { exampleTrial, host } from '../../../test/support/run-model/model-plans.js';
import { expectEnd, trialsFolder } from '../../../test/support/run-model/model-run.js';

const trials = trialsFolder();

const dayMs = 86_400_000;

test.each([
  ['back', -dayMs],
  ['forward', dayMs],
])('a clock that is set %s by a day neither ends a gate nor holds one', async (_, byMs) => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const { servers, trouble } = trial.cluster;
  // Half a second after each step: while its gate waits.
  trouble.afterAction = () => servers.later(500, () => (trial.clockSetMs += byMs));
  const beganMs = servers.now;
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expectEnd(trial);
  expect(servers.now - beganMs).toBeLessThan(60_000);
  const { stages, deviations, tookMs } = await trial.state();
  expect(tookMs).toBeLessThan(60_000);
  expect(tookMs).toBeGreaterThanOrEqual(stages[0]?.tookMs ?? Infinity);
  expect(stages[0]?.tookMs).toBeGreaterThan(5000);
  expect(deviations).toEqual([]);
  for (const { done } of stages.flatMap((stage) => stage.steps)) {
    expect(done?.tookMs).toBeGreaterThanOrEqual(0);
    expect(done?.tookMs).toBeLessThan(30_000);
  }
});

test('a clock that is set back does not change the limit of repetitions', async () => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  trial.cluster.trouble.afterAction = ({ kind }) => {
    trial.clockSetMs -= dayMs;
    if (kind === 'install' || kind === 'start') trial.cluster.servers.halt(host(25));
  };
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'action-failed' } });
  expect(trial.cluster.actions.filter(({ kind }) => kind === 'start')).toHaveLength(3);
});
