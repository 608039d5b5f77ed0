import { expect, test } from 'vitest';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { done, trialsFolder } from '../../../test/support/run-model/model-run.js';

const trials = trialsFolder();

test('no member stops if another one has failed while the run checked its lock', async () => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const { servers } = trial.cluster;
  const outgoing = trial.plan.stages[0]?.steps.find(({ kind }) => kind === 'stop')?.host;
  const other = trial.plan.from.find(({ address }) => address !== outgoing && address !== servers.leader);
  // This record follows the gate before the stop. A lock check waits 3 s for a silent member.
  trial.onRecord = ({ kind }) => {
    if (kind !== 'stage-started') return;
    servers.halt(other?.address ?? '');
    servers.advance(3000);
  };
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'member-down' } });
  expect([done(trial), trial.breaches]).toEqual([[], []]);
});
