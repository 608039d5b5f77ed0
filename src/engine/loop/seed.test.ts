import { describe, expect, test } from 'vitest';
import { examined } from '../../../test/support/examination.js';
import type { Delays } from '../../lab/simulation/delays.js';
import { ensemble, host, versions } from '../../../test/support/run-model/model-plans.js';
import {
  afterAction,
  done,
  expectEnd,
  type Trial,
  trialsFolder,
} from '../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import type { ExamRequest } from '../contract/examination.js';
import type { HostProblem } from '../contract/host-problem.js';

const trials = trialsFolder();
const [outgoing, newMember] = [host(2), host(25)];

function replacement(zookeeper: string, old = outgoing): Promise<Trial> {
  const change = edits({ replace: [{ old, new: newMember }] });
  return trials.of(
    planFrom({ ...zookeeperRequest, current: ensemble(3), leader: host(3), change, zookeeper }),
  );
}

test.each(versions)('the new member copies the data before the old one stops, on %s', async (version) => {
  const trial = await replacement(version);
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(done(trial).slice(0, 2)).toEqual([`seed ${newMember}`, `stop ${outgoing}`]);
  expectEnd(trial);
});

test('a new member that copies no data stops the run while every member serves; a rollback removes it', async () => {
  const trial = await replacement('3.8.0');
  const { servers } = trial.cluster;
  servers.server(newMember).isolated = true;
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'seed-failed' } });
  expect(servers.serving).toHaveLength(3);
  expect(done(trial)).toEqual([`seed ${newMember}`]);
  expect(await trial.rollback()).toEqual({ kind: 'finished' });
  expect(servers.server(newMember)).toMatchObject({ process: null, hasFiles: false, stamp: null });
  expectEnd(trial, trial.plan.from);
});

test.each([
  ['3.8.0', '3.4.6', 'install 3.8.0 there'],
  ['3.4.14', '3.8.0', '--upgrade-to 3.8.0'],
])(
  'among members of %s, a new one of %s stops the run while every member serves',
  async (usual, version, remedy) => {
    const trial = await replacement(usual);
    const { servers, platform } = trial.cluster;
    const simulated = { ...platform };
    Object.assign(platform, {
      observeService: async (...about: Parameters<typeof platform.observeService>) => {
        const seen = await simulated.observeService(...about);
        return seen.address === newMember && seen.version !== null ? { ...seen, version } : seen;
      },
    });
    const end = await trial.start();
    expect(end).toMatchObject({ kind: 'stopped', failure: { code: 'seed-failed' } });
    expect(JSON.stringify(end)).toContain(remedy);
    expect(servers.serving).toHaveLength(3);
  },
);

test('a long copy is not cut off; one that stops ends the run when the limit of a gate has passed', async () => {
  const trial = await replacement('3.8.0');
  const { servers, platform } = trial.cluster;
  servers.server(newMember).isolated = true;
  const [startMs, copyMs] = [servers.now, 3 * trial.settings.gateLimitMs];
  Object.assign(platform.seeds ?? {}, {
    observe: async () => {
      const share = Math.min(1, (servers.now - startMs) / copyMs);
      return {
        running: true,
        receivedBytes: share * 350e6,
        totalBytes: 1000e6,
        logs: [],
        refusal: null,
        connection: { kind: 'unknown' },
      };
    },
  });
  const end = await trial.start();
  expect(end).toMatchObject({ kind: 'stopped', failure: { code: 'seed-failed' } });
  expect(JSON.stringify(end)).toMatch(
    /the copy of the data has stopped: .*350 of about 1000 MB, nothing received for/,
  );
  const stillMs = servers.now - startMs - copyMs;
  expect(stillMs).toBeGreaterThanOrEqual(trial.settings.gateLimitMs - 3000);
  expect(stillMs).toBeLessThan(trial.settings.gateLimitMs + 10_000);
});

/** Lets a copy to an empty disk take this long. */
function slowDown({ cluster: { servers, platform } }: Trial, copyMs: number): void {
  const start: Delays['start'] = (disk) => ({
    javaMs: 0,
    syncMs: disk === 'empty' ? copyMs : 0,
    settleMs: 700,
  });
  Object.assign(servers, { delays: { ...servers.delays, start } });
  let begunMs: number | null = null;
  Object.assign(platform.seeds ?? {}, {
    observe: async () => {
      begunMs ??= servers.now;
      const receivedBytes = ((servers.now - begunMs) / copyMs) * 1000e6;
      return {
        running: true,
        receivedBytes,
        totalBytes: 1000e6,
        logs: [],
        refusal: null,
        connection: { kind: 'unknown' },
      };
    },
  });
}

test('if the leader is the old member and dies late in a long copy, the run continues', async () => {
  const leader = host(3);
  const trial = await replacement('3.8.0', leader);
  const { gateLimitMs } = trial.settings;
  slowDown(trial, 3 * gateLimitMs);
  afterAction(trial, `seed ${newMember}`, () => trial.cluster.servers.halt(leader), 2 * gateLimitMs);
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(done(trial)).not.toContain(`stop ${leader}`);
  expectEnd(trial);
});

test('a member without a seed can take longer than the limit of a gate to copy the data', async () => {
  const { plan } = await replacement('3.8.0');
  const stages = plan.stages.map((stage) => ({
    ...stage,
    steps: stage.steps.filter(({ kind }) => kind !== 'seed'),
  }));
  const trial = await trials.of({ ...plan, stages });
  slowDown(trial, 3 * trial.settings.gateLimitMs);
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(done(trial)).not.toContain(`seed ${newMember}`);
  expectEnd(trial);
});

test('if the old member dies meanwhile, the run continues with the copied data', async () => {
  const trial = await replacement('3.8.0');
  afterAction(trial, `seed ${newMember}`, () => trial.cluster.servers.halt(outgoing));
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(done(trial)).not.toContain(`stop ${outgoing}`);
  expectEnd(trial);
});

/** Whether the install takes over the copy of each seed. */
function areKept({ cluster: { actions } }: Trial): readonly boolean[] {
  const stamp = actions.find((action) => action.kind === 'install')?.stamp;
  return actions
    .filter((action) => action.kind === 'seed' || action.kind === 'seed-beside')
    .map((seed) => seed.stamp === stamp);
}

describe('a member that runs until it is rebuilt', () => {
  const [follower, leader] = [host(2), host(3)];
  const rebuild = (address: string, zookeeper = '3.8.0'): Promise<Trial> => {
    const change = edits({ rebuild: [address] });
    return trials.of(planFrom({ ...zookeeperRequest, current: ensemble(3), leader, change, zookeeper }));
  };
  const steps = (...kinds: readonly string[]): readonly string[] =>
    kinds.map((kind) => `${kind} ${follower}`);

  test.each(versions)('stops after a second server has copied the data, on %s', async (version) => {
    const trial = await rebuild(follower, version);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(done(trial)).toEqual(steps('seed', 'stop', 'install'));
    expect(trial.cluster.actions[0]).toMatchObject({ kind: 'seed-beside' });
    expectEnd(trial);
  });

  test('serves on if the second server copies nothing; stopped by hand, it copies the data alone', async () => {
    const trial = await rebuild(follower);
    const { servers } = trial.cluster;
    servers.server(follower).isolated = true;
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'seed-failed' } });
    expect(servers.serving).toHaveLength(3);
    servers.server(follower).isolated = false;
    servers.halt(follower);
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expect(done(trial)).toEqual(steps('seed', 'seed', 'install'));
    expectEnd(trial);
  });

  test('can die during the copy', async () => {
    const trial = await rebuild(follower);
    afterAction(trial, `seed ${follower}`, () => trial.cluster.servers.halt(follower), 500);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(done(trial)).toEqual(steps('seed', 'install'));
    expectEnd(trial);
  });

  test.each(versions)(
    'tests its host if it leads, and keeps no copy of its own data, on %s',
    async (version) => {
      const trial = await rebuild(leader, version);
      expect(await trial.start()).toEqual({ kind: 'finished' });
      expect(done(trial)).toEqual(['seed', 'stop', 'install'].map((kind) => `${kind} ${leader}`));
      expect(areKept(trial)).toEqual([false]);
      expectEnd(trial);
    },
  );

  test('leads on if its second server ends after each start', async () => {
    const trial = await rebuild(leader);
    const { servers } = trial.cluster;
    trial.cluster.trouble.afterAction = () => {
      servers.server(leader).second = null;
    };
    expect(await trial.start()).toMatchObject({ kind: 'stopped' });
    expect(done(trial)).not.toContain(`stop ${leader}`);
    expect(servers.serving).toHaveLength(3);
  });

  test.each([
    ['gains', follower, follower, [true, false]],
    ['loses', leader, follower, [false, true]],
  ])('copies again if it %s the leadership meanwhile', async (_, member, next, kept) => {
    const trial = await rebuild(member);
    const { service } = trial.cluster.servers;
    afterAction(trial, `seed ${member}`, () => service.moveLeader(next));
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(areKept(trial)).toEqual(kept);
    expectEnd(trial);
  });

  test('copies the data of the next leader if it dies as the leader', async () => {
    const trial = await rebuild(leader);
    const { servers } = trial.cluster;
    afterAction(trial, `seed ${leader}`, () => servers.halt(leader), 500);
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(areKept(trial)).toEqual([false, true]);
    expectEnd(trial);
  });
});

describe('a new member that is not ready', () => {
  const fault = {
    host: newMember,
    seen: 'its disk is full',
    remedy: 'free space',
    kind: 'new-member-fault',
  } as const;
  const twoRuns = trialsFolder();
  const stopped = { kind: 'stopped', failure: { code: 'preflight' } };

  /** The run after its start. The hosts report `faults` until the test changes them. */
  async function stoppedBy(faults: HostProblem[]): Promise<Trial> {
    const trial = await replacement('3.8.0');
    Object.assign(trial.cluster.platform, lacking(faults));
    expect(await trial.start()).toMatchObject(stopped);
    return trial;
  }

  test('stops the run without the lock; resume checks it again', async () => {
    const faults = [fault];
    const trial = await stoppedBy(faults);
    expect(await trial.resume()).toMatchObject(stopped);
    expect(await trial.rollback()).toEqual({ kind: 'nothing-to-undo' });
    expect([done(trial), trial.cluster.held.by]).toEqual([[], null]);
    faults.pop();
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectEnd(trial);
  });

  test('resume refuses a cluster that has changed meanwhile', async () => {
    const faults = [fault];
    const trial = await stoppedBy(faults);
    faults.pop();
    trial.cluster.servers.server(newMember).hasFiles = true;
    expect(await trial.resume()).toMatchObject({ kind: 'refused', failure: { code: 'leftover-data' } });
    expect(trial.cluster.held.by).toBeNull();
  });

  test('a later run on the cluster ends the stopped one', async () => {
    const { plan } = await replacement('3.8.0');
    const [earlier, later] = [await twoRuns.of(plan), await twoRuns.of(plan)];
    Object.assign(earlier.cluster.platform, lacking([fault]));
    expect(await earlier.start()).toMatchObject(stopped);
    expect(await later.start()).toEqual({ kind: 'finished' });
    expect(await earlier.resume()).toMatchObject({ kind: 'already-over', state: { status: 'abandoned' } });
  });

  test('beside a fault of a current member, the run is refused', async () => {
    const trial = await replacement('3.8.0');
    const faults = [fault, { host: outgoing, seen: 'cron starts it', remedy: 'remove the line' }];
    Object.assign(trial.cluster.platform, lacking(faults));
    expect(await trial.start()).toMatchObject({ kind: 'refused', failure: { code: 'preflight' } });
  });
});

/** A platform whose hosts lack this for a plan. */
function lacking(problems: readonly unknown[]) {
  return {
    examine: async (asked: ExamRequest) => ({ ...examined(asked), problems: asked.plan ? problems : [] }),
  };
}
