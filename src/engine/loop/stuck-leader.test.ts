import { expect, test } from 'vitest';
import { exampleTrial, host } from '../../../test/support/run-model/model-plans.js';
import { done, expectEnd, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { recoveryPlan } from '../../planner/recovery/recovery-plan.js';
import type { Recovery } from '../../planner/recovery/recovery.js';
import { startRecovery } from '../recovery/recovery-lifecycle.js';

const trials = trialsFolder();

/** The leader of the dependent service is stuck after `steps` steps, until it has had `needed` restarts. */
async function runWith(steps: number, needed: number, start = (trial: Trial) => trial.start()) {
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
      status: async () => undefined,
      restart: async (address: string) => {
        restarts.push(`${address} after the record ${trial.records.at(-1)?.kind}`);
        return null;
      },
    },
  });
  return { end: await start(trial), restarts, trial };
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

function recover(trial: Trial) {
  const [ports, run] = trial.session();
  const recovery: Recovery = {
    source: { kind: 'best-disk', host: host(1), last: { zxid: '0x1', foundIn: 'log', at: 0 }, bytes: 1 },
    gone: [],
    survivors: [],
    leftOut: [],
    disks: [],
    leaders: [],
    highestEpoch: 1,
    takesOver: [],
    observedAt: 0,
  };
  const plan = recoveryPlan({ ...run.plan, to: run.plan.from, observers: { from: [], to: [] }, recovery });
  return startRecovery(ports, { ...run, plan });
}

test.each([
  [1, 'finished', 1],
  [3, 'stopped', 2],
])('a recovery whose leader needs %i restarts is %s after %i', async (needed, kind, count) => {
  const { end, restarts } = await runWith(0, needed, recover);
  expect([end.kind, restarts.length]).toEqual([kind, count]);
});
