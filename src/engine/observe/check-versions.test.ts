// Upgrades of simulated servers.

import { expect, test } from 'vitest';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import { done, expectEnd, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { planFrom, upgradeRequest } from '../../../test/support/run-model/plan-request.js';

const trials = trialsFolder();
const upgrade = (from: string, to: string): Promise<Trial> => trials.of(planFrom(upgradeRequest(from, to)));

function versions({ cluster: { servers } }: Trial): ReadonlySet<string> {
  return new Set([...servers.servers.values()].map(({ process }) => process?.version ?? servers.version));
}

/** The command fails in the action with this number, from 0. */
async function stopAt(trial: Trial, action: number): Promise<void> {
  trial.cluster.trouble.mishap = (_, count) => (count === action ? { changes: 3, ends: 'failed' } : null);
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'action-failed' } });
  // The command runs after the stop and before the stamp.
  const { servers, actions } = trial.cluster;
  expect(servers.server(actions.at(-1)?.address ?? '')).toMatchObject({ process: null, stamp: null });
}

/** While `isWrong`, zk1 reports this version. */
function reports(trial: Trial, version: string, isWrong: () => boolean): void {
  trial.cluster.trouble.service = (seen) =>
    seen.address === 'zk1' && seen.version !== null && isWrong() ? { ...seen, version } : seen;
}

test('each member gets each version once, although the run dies at every record', async () => {
  const trial = await upgrade('3.4.14', '3.9.5');
  trial.onRecord = ({ kind }) => {
    if (['step-acted', 'step-done', 'stage-started', 'stage-done'].includes(kind)) throw new Crash();
  };
  for (let end = await trial.start(); end.kind === 'crashed';) end = await trial.resume();
  expectEnd(trial);
  expect(done(trial)).toHaveLength(12);
  expect(versions(trial)).toEqual(new Set(['3.9.5']));
});

test('a member with another version than planned prevents the run', async () => {
  const trial = await upgrade('3.8.6', '3.9.5');
  reports(trial, '3.8.4', () => true);
  expect(await trial.start()).toMatchObject({ kind: 'refused', failure: { code: 'wrong-version' } });
});

test('a member that comes back with its old version stops the run, and resume repeats its step', async () => {
  const trial = await upgrade('3.8.6', '3.9.5');
  reports(trial, '3.8.6', () => done(trial).length < 2);
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'wrong-version' } });
  expect(await trial.resume()).toEqual({ kind: 'finished' });
  expectEnd(trial);
  expect(done(trial)).toEqual(['zk1', 'zk1', 'zk3', 'zk2'].map((host) => `update ${host}`));
});

test.each([
  { action: 0, version: '3.4.14' },
  { action: 1, version: '3.4.14' },
  { action: 3, version: '3.5.10' },
  { action: 11, version: '3.8.6' },
])('a rollback after action $action returns to $version', async ({ action, version }) => {
  const trial = await upgrade('3.4.14', '3.9.5');
  await stopAt(trial, action);
  expect(await trial.rollback()).toEqual({ kind: 'finished' });
  expectEnd(trial);
  expect(versions(trial)).toEqual(new Set([version]));
  expect(trial.cluster.actions.at(-1)).toMatchObject({ whileStopped: 'install {version}' });
});

test('there is no way back to 3.4 after the step of the leader, but the run can continue', async () => {
  const trial = await upgrade('3.4.14', '3.6.4');
  await stopAt(trial, 2);
  expect(await trial.rollback()).toMatchObject({ kind: 'refused', failure: { code: 'no-way-back' } });
  expect(await trial.resume()).toEqual({ kind: 'finished' });
  expect(versions(trial)).toEqual(new Set(['3.6.4']));
});

test('there is no way back to 3.4 after 3.5 has led, also if 3.4 leads again', async () => {
  const trial = await upgrade('3.4.14', '3.6.4');
  await stopAt(trial, 1);
  for (const leader of ['zk1', 'zk2']) {
    trial.cluster.servers.service.moveLeader(leader);
    trial.cluster.servers.advance(10_000);
    expect(await trial.rollback()).toMatchObject({ kind: 'refused', failure: { code: 'no-way-back' } });
  }
});

test('a rollback to 3.4 takes no further member down after 3.5 has begun to lead', async () => {
  const trial = await upgrade('3.4.14', '3.6.4');
  await stopAt(trial, 1);
  trial.onRecord = ({ kind }) => {
    if (kind === 'step-done') throw new Crash();
  };
  expect(await trial.rollback()).toMatchObject({ kind: 'crashed' });
  trial.onRecord = () => undefined;
  trial.cluster.servers.service.moveLeader('zk1');
  trial.cluster.servers.advance(10_000);
  const actions = trial.cluster.actions.length;
  expect(await trial.resume()).toMatchObject({
    kind: 'stopped',
    failure: { code: 'no-way-back', commands: { length: 2 } },
  });
  expect(trial.cluster.actions).toHaveLength(actions);
});

test.each([
  { from: '3.6.4', end: 'finished', version: '3.6.4' },
  { from: '3.4.14', end: 'refused', version: '3.5.10' },
])('a rollback after the finished stage from $from is $end', async ({ from, end, version }) => {
  const trial = await upgrade(from, '3.9.5');
  trial.onRecord = ({ kind }) => {
    if (kind === 'stage-done') throw new Crash();
  };
  await trial.start();
  trial.onRecord = () => undefined;
  expect(await trial.rollback()).toMatchObject({ kind: end });
  expect(versions(trial)).toEqual(new Set([version]));
});
