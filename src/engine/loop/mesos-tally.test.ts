import { expect, test } from 'vitest';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { trialsFolder } from '../../../test/support/run-model/model-run.js';
import type { Condition, MesosLeadership } from '../contract/expectation.js';
import { emptyTally, mesosTimesOf, restartTally, withSample } from './mesos-tally.js';

const trials = trialsFolder();

function saying(mesosLeader: MesosLeadership): readonly Condition[] {
  return [{ code: 'mesos', label: '', state: 'pass', seen: '', failureCode: null, about: [], mesosLeader }];
}

/** Samples by the second in which they were taken. */
function tallyOf(samples: Record<number, MesosLeadership>, before = emptyTally) {
  return Object.entries(samples).reduce(
    (tally, [second, leader]) => withSample(tally, saying(leader), Number(second) * 1000),
    before,
  );
}

test.each<[string, Record<number, MesosLeadership>, number, number]>([
  ['a gap within a gate', { 0: 'elected', 1: 'none', 2: 'none', 3: 'elected' }, 2000, 0],
  ['an action between two leaders', { 0: 'elected', 30: 'elected' }, 0, 30_000],
  ['an action in which the leader is lost', { 0: 'elected', 30: 'none', 31: 'elected' }, 1000, 30_000],
  ['an action without a leader before and after', { 0: 'none', 30: 'none' }, 30_000, 0],
  ['a master that does not answer', { 0: 'unknown', 1: 'unknown', 2: 'elected' }, 0, 2000],
])('%s', (_, samples, leaderlessMs, unknownMs) => {
  expect(mesosTimesOf(tallyOf(samples), 0)).toEqual({ leaderlessMs, unknownMs });
});

test('a gap that spans two steps is counted once, and whole', () => {
  const second = tallyOf({ 22: 'none', 23: 'elected' }, restartTally(tallyOf({ 0: 'none', 2: 'none' })));
  expect(mesosTimesOf(second, 21_000)).toEqual({ leaderlessMs: 21_000, unknownMs: 0 });
});

test('the part of a step before a resume is unknown', () => {
  expect(mesosTimesOf(tallyOf({ 0: 'none', 2: 'elected' }), 600_000)).toEqual({
    leaderlessMs: 2000,
    unknownMs: 598_000,
  });
});

test.each([true, false])('a run journals the times only if its gates ask Mesos: %s', async (asks) => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  if (asks) Object.assign(trial.cluster.platform, { furtherConditions: async () => saying('none') });
  expect(await trial.start()).toMatchObject({ kind: 'finished' });
  const steps = trial.records.filter((record) => record.kind === 'step-done');
  expect(steps.length).toBeGreaterThan(2);
  for (const { mesos, tookMs } of steps)
    expect(mesos && [Math.round(Math.abs(mesos.leaderlessMs - tookMs) / 1000), mesos.unknownMs]).toEqual(
      asks ? [0, 0] : undefined,
    );
});
