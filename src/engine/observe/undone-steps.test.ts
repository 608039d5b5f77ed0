import { expect, test } from 'vitest';
import { exampleTrial, host } from '../../../test/support/run-model/model-plans.js';
import { afterAction, done, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';

const trials = trialsFolder();
const replacement = (): Promise<Trial> => exampleTrial(trials, 'one of three replaced', '3.8.0');
const stop = { kind: 'stopped', failure: { code: 'unexpected-configuration' } };

function revive({ cluster: { servers }, plan }: Trial): void {
  servers.configure(host(2), plan.from);
  servers.setAtBoot(host(2), 'on');
  servers.boot(host(2));
}

test('the run stops at an undone fence, and no new member has got the id', async () => {
  const trial = await replacement();
  afterAction(trial, 'fence 10.0.0.2', () => revive(trial));
  expect(await trial.start()).toMatchObject(stop);
  expect(done(trial).at(-1)).toBe('fence 10.0.0.2');

  // A program that checks every 30 s undoes the second fence too.
  afterAction(trial, 'fence 10.0.0.2', () => revive(trial), 30_000);
  expect((await trial.resume()).kind).toBe('stopped');
  expect(done(trial)).not.toContain('install 10.0.0.25');

  expect(await trial.resume()).toMatchObject({ kind: 'finished' });
  expect(trial.breaches).toEqual([]);
});

test('the run stops when a member has its old server list again', async () => {
  const trial = await replacement();
  afterAction(trial, 'update 10.0.0.3', () => trial.cluster.servers.configure(host(1), trial.plan.from));
  const end = await trial.start();
  expect(end).toMatchObject(stop);
  expect('failure' in end && end.failure.message).toContain('undone update 10.0.0.1');
});
