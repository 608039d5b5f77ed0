import { expect, test } from 'vitest';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import { trialsFolder } from '../../../test/support/run-model/model-run.js';
import { effectTopics, effectsIn } from '../../output/report/process-effects.js';
import type { ReportBody } from '../../output/report/report.js';
import type { Platform } from '../contract/platform.js';
import type { ProcessComparison } from '../contract/process-changes.js';

const trials = trialsFolder();

/** The files of each member ask for 200 MB, until its first restart. `start.heap`: what a restart gives. Null: it can't be read. */
async function raising(heap: string | null, isCertain = true, isPending = true) {
  const trial = await exampleTrial(trials, 'all members restarted', '3.8.0');
  const { platform, actions } = trial.cluster;
  const start = { heap };
  const heaps = new Map<string, string | null>();
  trial.onRecord = (record) => {
    if (record.kind === 'step-intent') heaps.set(record.step.host, start.heap);
  };
  const change = {
    subject: 'option',
    name: 'heap',
    running: '96 MB',
    asked: '200 MB',
    source: 'java.env',
    isCertain,
  } as const;
  const processOf = (host: string): ProcessComparison => {
    const isFormer = !heaps.has(host) && isPending;
    const value = heaps.has(host) ? heaps.get(host) : '96 MB';
    return {
      options: value ? { heap: value } : null,
      values: {},
      hasNewFiles: isFormer,
      pending: isFormer ? [change] : [],
      unread: [],
      obstacles: [],
    };
  };
  const inner = platform.examine.bind(platform);
  const examine: Platform['examine'] = async (request, signal) => ({
    ...(await inner(request, signal)),
    processes: new Map(request.members.map((host) => [host, processOf(host)])),
  });
  Object.assign(platform, { examine });
  const results = async () =>
    effectsIn((await trial.state()).processes ?? []).effects?.values.map(
      ({ before, after, result }) => `${before} ${after} ${result}`,
    );
  return { trial, start, results, restarted: () => actions.map(({ address }) => address) };
}

test('the report has the heap of each member before and after', async () => {
  const { trial, results } = await raising('200 MB');
  expect((await trial.start()).kind).toBe('finished');
  expect(await results()).toEqual(Array(3).fill('96 MB 200 MB in-force'));
});

test('a heap that is not in force stops the run at the first member, which each resume restarts again', async () => {
  const { trial, start, results, restarted } = await raising('96 MB');
  const stop = { kind: 'stopped', failure: { code: 'checks', ignoredAs: 'settings' } };
  expect(await trial.start()).toMatchObject(stop);
  expect(await trial.resume()).toMatchObject(stop);
  const [first] = restarted();
  expect([restarted(), await results()]).toEqual([[first, first], ['96 MB 96 MB not-in-force']]);
  expect(trial.cluster.actions[1]).toMatchObject({ isRepeated: true });
  start.heap = '200 MB';
  expect((await trial.resume()).kind).toBe('finished');
  expect([restarted().length, await results()]).toEqual([5, Array(3).fill('96 MB 200 MB in-force')]);
});

/** Ends the first process after the restart of the first member, and before the reading of its process. */
async function interrupted(heapAfterCorrection: string) {
  const rig = await raising(heapAfterCorrection);
  const { onRecord } = rig.trial;
  rig.trial.onRecord = (record, state) => {
    onRecord(record, state);
    if (record.kind === 'step-acted' && state.resumes === 0) throw new Crash();
  };
  await rig.trial.start();
  rig.start.heap = '200 MB';
  return rig;
}

test.each(['150 MB', '96 MB'])(
  'a member whose files were corrected to %s before a resume is not judged by their former text',
  async (heap) => {
    const { trial, restarted } = await interrupted(heap);
    expect((await trial.resume()).kind).toBe('finished');
    const { effects } = effectsIn((await trial.state()).processes ?? []);
    expect(effects?.values.filter(({ result }) => result !== 'in-force')).toEqual([]);
    expect(effects?.notCompared).toEqual([
      {
        host: restarted()[0],
        lacks: 'heap',
        seen: expect.stringContaining('java.env set the heap to 200 MB') as unknown,
      },
    ]);
    expect(effectTopics({ effects } as ReportBody)).toMatchObject([{ text: 'Not confirmed', tone: 'warn' }]);
  },
);

test('a change that is in force after a resume is confirmed', async () => {
  const { trial, results } = await interrupted('200 MB');
  expect((await trial.resume()).kind).toBe('finished');
  expect(await results()).toEqual(Array(3).fill('96 MB 200 MB in-force'));
  const report = effectsIn((await trial.state()).processes ?? []);
  expect(report.effects?.notCompared).toEqual([]);
  expect(effectTopics(report as ReportBody)).toMatchObject([{ text: 'In force' }]);
});

test('after a resume, a heap that is not in force stops the run at the next member', async () => {
  const { trial, start, restarted } = await interrupted('96 MB');
  start.heap = '96 MB';
  expect(await trial.resume()).toMatchObject({ kind: 'stopped', failure: { ignoredAs: 'settings' } });
  expect(new Set(restarted()).size).toBe(2);
});

test('after a stop for a heap, the run can be rolled back', async () => {
  const { trial } = await raising('96 MB');
  expect([(await trial.start()).kind, (await trial.rollback()).kind]).toEqual(['stopped', 'finished']);
});

test.each([
  ['a change that is not certain', '96 MB', false, '96 MB 96 MB not-in-force'],
  ['a process that is not read', null, true, '96 MB null not-read'],
])('%s is reported, and stops nothing', async (_, heap, isCertain, result) => {
  const { trial, results } = await raising(heap, isCertain);
  expect((await trial.start()).kind).toBe('finished');
  expect(await results()).toEqual(Array(3).fill(result));
});

test('a restart with nothing pending leaves no record that an earlier release would refuse', async () => {
  const { trial } = await raising('96 MB', true, false);
  expect((await trial.start()).kind).toBe('finished');
  expect(trial.records.filter(({ kind }) => kind === 'process-read')).toEqual([]);
});
