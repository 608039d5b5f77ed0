// Simulated runs on a release where no process may serve again after its leader has ended (ZOOKEEPER-2845).

import { describe, expect, test } from 'vitest';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import { done, expectEnd, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import type { Change } from '../../model/change.js';
import type { Plan } from '../../planner/plan.js';

const trials = trialsFolder();
const changes: Record<string, Change> = {
  restart: { kind: 'restart', members: [], work: {} },
  replace: edits({ replace: [{ old: host(1), new: host(25) }] }),
  'replace of the leader': edits({ replace: [{ old: host(3), new: host(25) }] }),
  growth: edits({ add: [host(25)] }),
  'rebuild of the leader': edits({ rebuild: [host(3)] }),
};

function planOf(job: string, zookeeper = '3.4.10'): Plan {
  const change = changes[job] ?? edits({});
  return planFrom({ ...zookeeperRequest, current: ensemble(3), leader: host(3), change, zookeeper });
}

/** A run, and the hosts whose process has served under two leaders. */
async function watchedRun(plan: Plan): Promise<{ trial: Trial; outliving: Set<string> }> {
  const trial = await trials.of(plan);
  const { servers, trouble } = trial.cluster;
  const followed = new Map<unknown, unknown>();
  const outliving = new Set<string>();
  const look = (): void => {
    const leader = servers.leader === null ? null : servers.server(servers.leader).process;
    for (const { address, process } of servers.servers.values()) {
      const serves = servers.serving.includes(address);
      if (serves && followed.has(process) && followed.get(process) !== leader) outliving.add(address);
      if (serves || followed.has(process)) followed.set(process, leader);
    }
  };
  look();
  trouble.afterAction = look;
  trial.onSleep = async () => look();
  return { trial, outliving };
}

/** Kills the process when the action of the step with this number has ended. */
function crashAfter(trial: Trial, steps: number): void {
  trial.onRecord = () => {
    if (done(trial).length < steps) return;
    trial.onRecord = () => undefined;
    throw new Crash();
  };
}

test('the watch sees the processes that outlive their leader on other releases', async () => {
  const { trial, outliving } = await watchedRun(planOf('restart', '3.4.8'));
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect([...outliving].sort()).toEqual([host(1), host(2)]);
});

const stepsOf = (plan: Plan): number[] =>
  plan.stages.flatMap((stage) => stage.steps).map((_, index) => index + 1);

function setVersion(trial: Trial, address: string, version: string): void {
  const server = trial.cluster.servers.server(address);
  server.version = version;
  Object.assign(server.process ?? {}, { version });
}

describe.each(Object.keys(changes))('a %s', (job) => {
  const plan = planOf(job);

  test.each(stepsOf(plan))('that is killed after step %i resumes by safe steps', async (step) => {
    const { trial, outliving } = await watchedRun(plan);
    crashAfter(trial, step);
    expect(await trial.start()).toEqual({ kind: 'crashed' });
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expect([...outliving]).toEqual([]);
    expect(new Set(done(trial)).size).toBe(stepsOf(plan).length);
    expectEnd(trial);
  });
});

test.each([2, 3, 4, 5])('a rebuild that is killed after step %i offers only to resume', async (step) => {
  const { trial } = await watchedRun(planOf('rebuild of the leader'));
  crashAfter(trial, step);
  await trial.start();
  expect(await trial.rollback()).toMatchObject({
    kind: 'refused',
    failure: { commands: [{ command: expect.stringContaining('succession resume') as string }] },
  });
});

describe.each(['restart', 'replace', 'replace of the leader', 'growth'])('a %s', (job) => {
  const plan = planOf(job);

  test.each(stepsOf(plan).slice(0, -1))(
    'that is killed after step %i rolls back by safe steps',
    async (step) => {
      const { trial, outliving } = await watchedRun(plan);
      crashAfter(trial, step);
      await trial.start();
      expect(await trial.rollback()).toEqual({ kind: 'finished' });
      expect([...outliving]).toEqual([]);
      expectEnd(trial, plan.from);
    },
  );
});

test('a full stop waits for the first server that it has started, which can load its data for minutes', async () => {
  const { trial } = await watchedRun(planOf('replace'));
  const { servers, trouble } = trial.cluster;
  trouble.afterAction = ({ kind, address }) => {
    if (kind !== 'switch-list' || address !== host(2)) return;
    servers.hang(address, 40_000);
    servers.later(40_000, () => servers.wake(address));
  };
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expectEnd(trial);
});

test('a pause that is requested in the outage comes when the ensemble serves again', async () => {
  const { trial } = await watchedRun(planOf('replace'));
  const { servers } = trial.cluster;
  trial.onRecord = () => {
    trial.pauseRequested ||= servers.leader === null;
  };
  expect(await trial.start()).toMatchObject({ kind: 'paused' });
  expect(servers.serving).toHaveLength(2);
});

test.each(['restart', 'replace'])('a stored %s with the former order goes on by safe steps', async (job) => {
  const { trial, outliving } = await watchedRun(planOf(job, '3.4.8'));
  crashAfter(trial, 2);
  await trial.start();
  for (const address of trial.cluster.servers.servers.keys()) setVersion(trial, address, '3.4.10');
  expect(await trial.resume()).toEqual({ kind: 'finished' });
  expect([...outliving]).toEqual([]);
  expectEnd(trial);
});

test('a rollback stops all servers before it restarts a leader whose file an interrupted step has changed', async () => {
  const { trial, outliving } = await watchedRun(planOf('growth', '3.4.8'));
  const { servers, trouble } = trial.cluster;
  trouble.onAction = () => {
    if (servers.server(host(3)).list?.length === 4) throw new Crash();
  };
  expect(await trial.start()).toEqual({ kind: 'crashed' });
  trouble.onAction = () => undefined;
  for (const address of servers.servers.keys()) setVersion(trial, address, '3.4.10');
  expect(await trial.rollback()).toEqual({ kind: 'finished' });
  expect([...outliving]).toEqual([]);
  expectEnd(trial, trial.plan.from);
});

describe('members of 3.4.10 and 3.4.13', () => {
  const versions = new Map([1, 2, 3].map((id) => [host(id), id === 2 ? '3.4.10' : '3.4.13']));
  const request = {
    ...zookeeperRequest,
    current: ensemble(3),
    leader: host(3),
    change: changes['replace'] ?? edits({}),
  };

  async function mixedRun(plan: Plan): ReturnType<typeof watchedRun> {
    const run = await watchedRun(plan);
    for (const [address, version] of versions) setVersion(run.trial, address, version);
    return run;
  }

  test.each(['3.4.10', '3.4.13'])('run a plan for %s that knows both releases', async (zookeeper) => {
    const { trial, outliving } = await mixedRun(planFrom({ ...request, zookeeper, versions }));
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect([...outliving]).toEqual([]);
  });

  test.each(['3.4.8', '3.4.10', '3.4.13'])('refuse a plan that knows only %s', async (zookeeper) => {
    const { trial } = await mixedRun(planFrom({ ...request, zookeeper }));
    expect(await trial.start()).toMatchObject({ failure: { code: 'not-as-planned' } });
    expect(done(trial)).toEqual([]);
  });
});
