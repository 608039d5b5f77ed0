import { expect, test } from 'vitest';
import { exampleTrial, host } from '../../../test/support/run-model/model-plans.js';
import { done, expectEnd, trialsFolder } from '../../../test/support/run-model/model-run.js';

const trials = trialsFolder();

/** The leader of the dependent service is stuck after `steps` steps, until it has had `needed` restarts. */
async function runWith(steps: number, needed: number) {
  const trial = await exampleTrial(trials, 'three to five', '3.4.8');
  const restarts: string[] = [];
  const stuck = { code: 'mesos-leader', label: '', state: 'wait', seen: '', failureCode: null, about: [] };
  Object.assign(trial.cluster.platform, {
    furtherConditions: async () =>
      done(trial).length === steps && restarts.length < needed
        ? [{ ...stuck, stuckLeader: host(1), remedy: 'restart Mesos' }]
        : [],
    dependent: {
      runsEverywhere: () => true,
      restart: async (address: string) => {
        restarts.push(`${address} after the record ${trial.records.at(-1)?.kind}`);
        return null;
      },
    },
  });
  return { end: await trial.start(), restarts, trial };
}

test('a leader that a step has left stuck is restarted, and the journal says so first', async () => {
  const { end, restarts, trial } = await runWith(3, 1);
  expect([end.kind, restarts]).toEqual(['finished', [`${host(1)} after the record mesos-restart`]]);
  expectEnd(trial);
});

test('after two restarts without effect, the run takes no further step and names the remedy', async () => {
  const { end, restarts, trial } = await runWith(3, 3);
  expect(end).toMatchObject({
    kind: 'stopped',
    failure: { next: expect.arrayContaining(['restart Mesos']) as unknown },
  });
  expect([restarts.length, done(trial).length]).toEqual([2, 3]);
  expect((await trial.resume()).kind).toBe('finished');
});

test('before the first step, nothing is restarted', async () => {
  const { restarts, trial } = await runWith(0, 1);
  expect([restarts, done(trial)]).toEqual([[], []]);
});
