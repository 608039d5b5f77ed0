import { expect, test } from 'vitest';
import { exampleTrial, host } from '../../../test/support/run-model/model-plans.js';
import { done, expectEnd, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { dcosRequest, edits, planFrom } from '../../../test/support/run-model/plan-request.js';
import { sortedEnsemble } from '../../model/ensemble.js';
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

function tasksWith(isMissing: (moment: RunGateMoment) => boolean) {
  const conditions = async (moment: RunGateMoment) => (isMissing(moment) ? [alarm] : []);
  return { beforeRun: none, beforeStage: none, afterStage: none, afterRun: none, soakMs: 60_000, conditions };
}

async function trialWith(isMissing: (trial: Trial, moment: RunGateMoment) => boolean): Promise<Trial> {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.4.8');
  trial.runTasks = tasksWith((moment) => isMissing(trial, moment));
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

test('it delays no step of a rollback, but its soak sees it', async () => {
  const trial = await trialWith(hasStopped);
  expect((await trial.start()).kind).toBe('stopped');
  expect(await trial.rollback()).toMatchObject({ failure: { code: 'soak' } });
});

test('it stops the soak', async () => {
  const trial = await trialWith((_, { isStageDone }) => isStageDone);
  expect(await trial.start()).toMatchObject({ failure: { code: 'soak', next: [alarm.remedy] } });
});

test.each(['3.4.8', '3.8.0'])(
  'on %s, a rollback stops no member that only waits for an election',
  async (version) => {
    const change = edits({ replace: [{ old: host(3), new: host(4) }] });
    const trial = await trials.of(
      planFrom({
        ...dcosRequest,
        zookeeper: version,
        current: sortedEnsemble([1, 2, 3].map(host)),
        change,
        leader: host(2),
      }),
    );
    let isRollback = false;
    trial.runTasks = tasksWith(({ expectation }) => expectation.endsStage === true && !isRollback);
    expect((await trial.start()).kind).toBe('stopped');
    isRollback = true;
    const before = done(trial).length;
    // The followers need 5 s for the election after the first stop.
    let electedAt = 0;
    const { trouble, servers } = trial.cluster;
    trouble.afterAction = () => void (electedAt ||= servers.now + 5000);
    trouble.service = (seen) => (servers.now < electedAt ? { ...seen, mode: null } : seen);
    expect((await trial.rollback()).kind).toBe('finished');
    expect(
      done(trial)
        .slice(before)
        .filter((step) => step.startsWith('stop')),
    ).toEqual([`stop ${host(4)}`]);
  },
);
