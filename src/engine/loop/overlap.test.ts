import { describe, expect, test } from 'vitest';
import { ensemble, exampleTrial, host } from '../../../test/support/run-model/model-plans.js';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import {
  afterAction,
  done,
  expectEnd,
  type Trial,
  trialsFolder,
} from '../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import type { RunTasks, Task } from '../contract/task.js';
import { beginsWithCopy } from './overlap.js';

const trials = trialsFolder();
const holdMs = 20_000;

/** Two replacements. The first one causes an election. */
async function twoStages(): Promise<Trial> {
  const replace = [1, 2].map((id) => ({ old: host(id), new: host(10 * id + 5) }));
  const request = { ...zookeeperRequest, current: ensemble(3), leader: host(3), zookeeper: '3.8.0' };
  return trials.of(planFrom({ ...request, change: edits({ replace }) }), { settings: { holdMs } });
}

/** When the records of a kind were written, in ms. */
function timesOf({ records }: Trial, kind: string, step = ''): readonly number[] {
  return records
    .filter((record) => record.kind === kind && (record.kind !== 'step-intent' || record.step.kind === step))
    .map(({ at }) => Date.parse(at));
}

/** From the last action of the first stage until the second such step, in ms. */
function delayOf(trial: Trial, step: string): number {
  const [endMs = 0] = timesOf(trial, 'stage-done');
  const actedMs = timesOf(trial, 'step-acted').findLast((at) => at < endMs) ?? 0;
  return (timesOf(trial, 'step-intent', step)[1] ?? Number.NaN) - actedMs;
}

function task(kind: Task['kind'], look: Task['check']): Task {
  return {
    id: kind,
    kind,
    sentence: kind,
    check: look,
    perform: async () => ({ kind: 'done', evidence: [] }),
  };
}

const noTasks: RunTasks = {
  beforeRun: () => [],
  beforeStage: () => [],
  afterStage: () => [],
  afterRun: () => [],
};

describe('the hold at the end of a stage', () => {
  test('runs while the next member copies the data, and is complete before the next stop', async () => {
    const trial = await twoStages();
    const copyMs = holdMs / 2;
    const { servers, trouble } = trial.cluster;
    trouble.service = (seen) => {
      const copyEndMs = (timesOf(trial, 'step-intent', 'seed')[1] ?? 0) + copyMs;
      return seen.mode === 'observer' && servers.now < copyEndMs ? { ...seen, mode: null } : seen;
    };
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(delayOf(trial, 'seed')).toBeLessThan(holdMs / 2);
    expect(delayOf(trial, 'stop')).toBeGreaterThanOrEqual(holdMs);
    expect(delayOf(trial, 'stop')).toBeLessThan(holdMs + copyMs);
    expectEnd(trial);
  });

  test('finds a member that dies meanwhile, and no second one stops', async () => {
    const trial = await twoStages();
    const [first, second] = trial.plan.stages.map(({ fresh }) => fresh[0] ?? '');
    afterAction(trial, `seed ${second}`, () => trial.cluster.servers.halt(first ?? ''), holdMs * 0.75);
    expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'member-down' } });
    expect(done(trial).at(-1)).toBe(`seed ${second}`);
    // As without the overlap, a rollback brings the member back that the dead one has replaced.
    expect(await trial.rollback()).toEqual({ kind: 'finished' });
    expectEnd(trial, trial.plan.from);
  });

  test('comes before the seed of a member that is rebuilt', () => {
    const request = { ...zookeeperRequest, current: ensemble(3), leader: host(3) };
    const [stage] = planFrom({ ...request, change: edits({ rebuild: [host(2)] }) }).stages;
    expect(stage?.steps[0]?.kind).toBe('seed');
    expect(beginsWithCopy(stage)).toBe(false);
  });

  test.each(['resume', 'rollback'] as const)(
    'a rollback journals the removal of the next seed first; after its death, %s continues',
    async (way) => {
      const trial = await twoStages();
      const { servers, trouble } = trial.cluster;
      const [first = '', second = ''] = trial.plan.stages.map(({ fresh }) => fresh[0] ?? '');
      afterAction(trial, `seed ${second}`, () => servers.halt(first), holdMs * 0.75);
      await trial.start();
      trouble.onAction = () => {
        trouble.onAction = () => undefined;
        throw new Crash();
      };
      expect(await trial.rollback()).toEqual({ kind: 'crashed' });
      expect(trial.records.at(-1)).toMatchObject({ kind: 'seeds-given-up', hosts: [second] });
      if (way === 'resume') servers.boot(first);
      expect(await trial[way]()).toEqual({ kind: 'finished' });
      expectEnd(trial, way === 'resume' ? trial.plan.to : trial.plan.from);
    },
  );

  test('a rollback that has lost the lock removes no seed', async () => {
    const trial = await twoStages();
    const { servers, held } = trial.cluster;
    const [first = '', second = ''] = trial.plan.stages.map(({ fresh }) => fresh[0] ?? '');
    afterAction(trial, `seed ${second}`, () => servers.halt(first), holdMs * 0.75);
    await trial.start();
    trial.onRecord = ({ kind }) => {
      if (kind === 'seeds-given-up' && held.by !== null) held.by = { ...held.by, token: 'another' };
    };
    expect(await trial.rollback()).toMatchObject({ kind: 'lock-lost' });
    expect(done(trial).at(-1)).toBe(`seed ${second}`);
  });

  test('comes before tasks that change other servers', async () => {
    const trial = await twoStages();
    const observers = task('observers', async () => ({ kind: 'done', evidence: [] }));
    trial.runTasks = { ...noTasks, afterStage: () => [observers] };
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(delayOf(trial, 'seed')).toBeGreaterThanOrEqual(holdMs);
  });
});

/** A run with these tasks after its first stage. Returns when each look began. */
async function looksOf(
  kinds: readonly Task['kind'][],
  isReady: (kind: string, looks: number) => boolean = () => true,
  disturb: (trial: Trial) => void = () => undefined,
): Promise<readonly string[]> {
  const trial = await twoStages();
  const looks: string[] = [];
  const after = kinds.map((kind) =>
    task(kind, async () => {
      if (looks.length === 0) disturb(trial);
      looks.push(`${kind} ${timesOf(trial, 'stage-done').length === 0 ? 'during' : 'after'} the hold`);
      return { kind: isReady(kind, looks.length) ? 'done' : 'to-do', evidence: [] };
    }),
  );
  trial.runTasks = { ...noTasks, afterStage: ({ number }) => (number === 1 ? after : []) };
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(timesOf(trial, 'task-done')).toHaveLength(kinds.length);
  expect(delayOf(trial, 'seed')).toBeGreaterThanOrEqual(holdMs);
  return looks;
}

const breakOnce = ({ cluster: { servers, trouble } }: Trial): void => {
  const endMs = servers.now + 2500;
  trouble.service = (seen) =>
    servers.now < endMs && seen.mode === 'follower' ? { ...seen, mode: null } : seen;
};

describe('the checks after a stage', () => {
  test('look during its hold, up to the first task that changes servers', async () => {
    expect(await looksOf(['certificates', 'decommission', 'checks'])).toEqual([
      'certificates during the hold',
      'decommission after the hold',
      'checks after the hold',
    ]);
  });

  test('look again if one of them has not passed', async () => {
    expect(await looksOf(['certificates', 'checks'], (_, looks) => looks > 1)).toEqual([
      'certificates during the hold',
      'checks during the hold',
      'certificates after the hold',
      'checks after the hold',
    ]);
  });

  test('look again if the hold breaks', async () => {
    expect(await looksOf(['checks'], () => true, breakOnce)).toEqual([
      'checks during the hold',
      'checks during the hold',
    ]);
  });
});

test.each([
  ['configure', true],
  ['download', true],
  ['observers', false],
] as const)('the first gate holds during the task %s: %s', async (kind, overlaps) => {
  const { plan } = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const trial = await trials.of(plan, { settings: { holdMs } });
  const quick = task(kind, async () => ({ kind: 'done', evidence: [] }));
  trial.runTasks = { ...noTasks, beforeStage: () => [quick] };
  expect(await trial.start()).toEqual({ kind: 'finished' });
  const [startMs = 0, taskMs = 0, stepMs = 0] = ['run-started', 'task-done', 'stage-started'].map(
    (one) => timesOf(trial, one)[0],
  );
  expect(stepMs - startMs).toBeGreaterThanOrEqual(holdMs);
  expect(stepMs - taskMs < holdMs).toBe(overlaps);
});

test.each([
  ['waits for the end of a burst', holdMs * 1.5, holdMs * 1.5],
  ['comes after a further hold if the load stays', Infinity, holdMs * 2],
])('the stop of a leader %s', async (_, burstMs, expectedMs) => {
  const change = edits({ remove: [host(5)] });
  const plan = planFrom({
    ...zookeeperRequest,
    current: ensemble(5),
    leader: host(5),
    change,
    zookeeper: '3.8.0',
  });
  const elects = plan.stages[0]?.steps.findIndex(({ elections }) => elections > 0) ?? -1;
  const trial = await trials.of(plan, { settings: { holdMs } });
  const { servers, trouble } = trial.cluster;
  const startMs = servers.now;
  trouble.service = (seen) => ({ ...seen, outstanding: servers.now - startMs < burstMs ? 500 : 0 });
  expect(await trial.start()).toEqual({ kind: 'finished' });
  const intent = trial.records.filter(({ kind }) => kind === 'step-intent')[elects];
  expect(Date.parse(intent?.at ?? '') - startMs).toBeGreaterThanOrEqual(expectedMs);
  expect(Date.parse(intent?.at ?? '') - startMs).toBeLessThan(expectedMs + holdMs);
});

test('the first hold of a restart runs beside the backup, and is complete before the first stop', async () => {
  const request = { ...zookeeperRequest, current: ensemble(3), leader: host(3) };
  const plan = planFrom({ ...request, change: { kind: 'restart', members: [], work: {} } });
  const trial = await trials.of(plan, { settings: { holdMs } });
  trial.runTasks = {
    ...noTasks,
    beforeRun: () => [task('backup', async () => ({ kind: 'done', evidence: [] }))],
  };
  expect(await trial.start()).toEqual({ kind: 'finished' });
  const [startMs = 0, taskMs = 0, stepMs = 0] = ['run-started', 'task-done', 'step-intent'].map(
    (one) => timesOf(trial, one, 'restart')[0],
  );
  expect(stepMs - startMs).toBeGreaterThanOrEqual(holdMs);
  expect(stepMs - taskMs).toBeLessThan(holdMs);
});

test.each([
  ['runs while the new member copies', false],
  ['begins again if a voter is away during the copy', true],
])('the first hold of a replacement %s', async (_, isAway) => {
  const trial = await twoStages();
  trial.runTasks = {
    ...noTasks,
    beforeRun: () => [task('backup', async () => ({ kind: 'done', evidence: [] }))],
  };
  const { servers, trouble } = trial.cluster;
  const copyEndMs = () => (timesOf(trial, 'step-intent', 'seed')[0] ?? Infinity) + 1.5 * holdMs;
  trouble.service = (seen) => {
    const leftMs = copyEndMs() - servers.now;
    const isSilent = seen.mode === 'observer' || (isAway && seen.address === host(2) && leftMs < 1000);
    return leftMs > 0 && isSilent ? { ...seen, mode: null } : seen;
  };
  expect(await trial.start()).toEqual({ kind: 'finished' });
  const waitedMs = (timesOf(trial, 'step-intent', 'stop')[0] ?? 0) - copyEndMs();
  expect(Math.floor(waitedMs / holdMs)).toBe(isAway ? 1 : 0);
});

test('no time before the end of the action that starts a seed counts for the hold', async () => {
  const trial = await twoStages();
  trial.runTasks = {
    ...noTasks,
    beforeRun: () => [task('backup', async () => ({ kind: 'done', evidence: [] }))],
  };
  expect(await trial.start()).toEqual({ kind: 'finished' });
  const [[seededMs = 0], [stopMs = 0]] = [
    timesOf(trial, 'step-acted'),
    timesOf(trial, 'step-intent', 'stop'),
  ];
  expect(stopMs - seededMs).toBeGreaterThanOrEqual(holdMs);
});
