// Runs that restart members and change no server list.

import { expect, test } from 'vitest';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import {
  examples,
  exampleTrial,
  host,
  planFor,
  versions,
} from '../../../test/support/run-model/model-plans.js';
import {
  afterAction,
  done,
  expectEnd,
  type Trial,
  trialsFolder,
} from '../../../test/support/run-model/model-run.js';
import { planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';

const trials = trialsFolder();
const members = [host(1), host(2), host(3)];

/** When the process of each member started. */
function starts({ cluster }: Trial): readonly (number | undefined)[] {
  return members.map((address) => cluster.servers.server(address).process?.startedAt);
}

test.each(versions)('on %s each member restarts once, the leader last', async (version) => {
  const trial = await exampleTrial(trials, 'all members restarted', version);
  const before = starts(trial);
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expectEnd(trial);
  expect(done(trial)).toEqual([host(1), host(3), host(2)].map((address) => `update ${address}`));
  expect(starts(trial).filter((at, index) => at === before[index])).toEqual([]);
});

test('if another member leads meanwhile, the new leader is last', async () => {
  const trial = await exampleTrial(trials, 'all members restarted', '3.8.0');
  afterAction(trial, `update ${host(1)}`, () => trial.cluster.servers.service.moveLeader(host(3)));
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(done(trial)).toEqual([host(1), host(2), host(3)].map((address) => `update ${address}`));
});

test('a member that does not come back stops the run, and no other member restarts', async () => {
  const trial = await exampleTrial(trials, 'all members restarted', '3.8.0');
  trial.cluster.trouble.afterAction = ({ address }) => trial.cluster.servers.halt(address);
  expect(await trial.start()).toMatchObject({ kind: 'stopped' });
  expect(new Set(trial.cluster.actions.map(({ address }) => address))).toEqual(new Set([host(1)]));
});

test('a rollback starts the stopped member and restarts no other one', async () => {
  const trial = await exampleTrial(trials, 'all members restarted', '3.8.0');
  trial.cluster.trouble.mishap = (_, count) => (count === 1 ? { changes: 2, ends: 'failed' } : null);
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'action-failed' } });
  expect(trial.cluster.servers.server(host(3)).process).toBeNull();
  expect(await trial.rollback()).toEqual({ kind: 'finished' });
  expectEnd(trial);
  expect(done(trial)).toEqual([`update ${host(1)}`, `update ${host(3)}`, `start ${host(3)}`]);
});

test.each([
  { settings: { tickTime: '3000' } },
  { newConfiguration: { replaces: 'former', digest: '', changes: [] } },
])('a rollback restores each member that has restarted with %o', async (change) => {
  const plan = planFor('all members restarted', '3.8.0');
  const stages = plan.stages.map((stage) => ({ ...stage, ...change }));
  const trial = await trials.of({ ...plan, stages });
  trial.cluster.trouble.mishap = (_, count) => (count === 1 ? { changes: 2, ends: 'failed' } : null);
  expect(await trial.start()).toMatchObject({ kind: 'stopped' });
  expect(await trial.rollback()).toEqual({ kind: 'finished' });
  expectEnd(trial);
  const restores = `${trial.folder.run}/1`;
  expect(trial.cluster.actions.slice(2)).toMatchObject([
    { kind: 'restart', address: host(3), change: { kind: 'restore', savedBy: restores } },
    { kind: 'restart', address: host(1), change: { kind: 'restore', savedBy: restores } },
  ]);
});

test.each([
  { named: [], actions: [`update ${host(3)}`, `update ${host(1)}`, `update ${host(2)}`] },
  { named: [host(1)], actions: [`start ${host(3)}`, `update ${host(1)}`] },
])('a member that is down starts first, as the plan says: $named', async ({ named, actions }) => {
  const down = [host(3)];
  const change = { kind: 'restart', members: named, work: {} } as const;
  const plan = planFrom({ ...zookeeperRequest, ...examples['all members restarted'], change, down });
  const trial = await trials.of(plan, { down });
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expectEnd(trial);
  expect(done(trial)).toEqual(actions);
});

test('a replacement also starts a member that is down', async () => {
  const down = [host(1)];
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, ...examples['one of three replaced'], down }),
    { down },
  );
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expectEnd(trial);
});

test('a member that is down and has no data is not started', async () => {
  const down = [host(3)];
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, ...examples['all members restarted'], down }),
    { down },
  );
  trial.cluster.servers.server(host(3)).hasFiles = false;
  expect(await trial.start()).toMatchObject({ kind: 'refused', failure: { code: 'member-down' } });
});

test('a member that was down and fails again after its start stops the run', async () => {
  const down = [host(3)];
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, ...examples['all members restarted'], down }),
    { down },
  );
  afterAction(trial, `update ${host(1)}`, () => trial.cluster.servers.halt(host(3)));
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'member-down' } });
  expect(done(trial)).toHaveLength(2);
});

test('a run that dies after a restart does not repeat it', async () => {
  const trial = await exampleTrial(trials, 'all members restarted', '3.8.0');
  trial.onRecord = ({ kind }) => {
    if (kind === 'step-acted') throw new Crash();
  };
  for (let end = await trial.start(); end.kind === 'crashed';) end = await trial.resume();
  expectEnd(trial);
  expect(done(trial)).toHaveLength(3);
});
