import { expect, test } from 'vitest';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { done, expectEnd, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import type { RunGateMoment } from '../contract/task.js';

const trials = trialsFolder();
const none = () => [];
const alarm = {
  code: 'mesos-agents',
  label: '',
  state: 'alarm',
  seen: '',
  failureCode: 'agents',
  about: [],
  remedy: 'open the ports',
} as const;

async function trialWith(isMissing: (trial: Trial, moment: RunGateMoment) => boolean): Promise<Trial> {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.4.8');
  const conditions = async (moment: RunGateMoment) => (isMissing(trial, moment) ? [alarm] : []);
  trial.runTasks = {
    beforeRun: none,
    beforeStage: none,
    afterStage: none,
    afterRun: none,
    soakMs: 60_000,
    conditions,
  };
  return trial;
}

const hasStopped = (trial: Trial) => done(trial).some((step) => step.startsWith('stop'));

test('a condition of the run lets the new member start, and keeps the next one from its stop', async () => {
  const usual = await trialWith(() => false);
  await usual.start();
  const beforeInstall = done(usual).findIndex((step) => step.startsWith('install'));
  let isCured = false;
  const trial = await trialWith((own) => done(own).length >= beforeInstall && !isCured);
  expect(await trial.start()).toMatchObject({
    kind: 'stopped',
    failure: { code: 'agents', next: [alarm.remedy] },
  });
  expect(done(trial).at(-1)).toMatch(/^install/);
  isCured = true;
  expect((await trial.resume()).kind).toBe('finished');
  expectEnd(trial);
});

test('it does not delay a rollback', async () => {
  const trial = await trialWith(hasStopped);
  expect([(await trial.start()).kind, (await trial.rollback()).kind]).toEqual(['stopped', 'finished']);
});

test('it stops the soak', async () => {
  const trial = await trialWith((_, { isStageDone }) => isStageDone);
  expect(await trial.start()).toMatchObject({ failure: { code: 'soak', next: [alarm.remedy] } });
});
