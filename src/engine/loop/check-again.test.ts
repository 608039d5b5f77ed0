// A defect that appears during a run stops it before the next stage, or before the step that relies on that member.

import { expect, test } from 'vitest';
import { examined } from '../../../test/support/examination.js';
import { planFrom, zookeeperRequest, edits } from '../../../test/support/run-model/plan-request.js';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { done, expectEnd, trialsFolder } from '../../../test/support/run-model/model-run.js';
import type { ExamRequest } from '../contract/examination.js';
import { type MemberFinding, memberFinding } from '../contract/member-checks.js';
import type { HostUnknown } from '../contract/observation.js';
import type { Platform } from '../contract/platform.js';
import type { Task } from '../contract/task.js';
import type { GateProgress } from '../gate/wait-for-gate.js';
import { startRun, resumeRun } from '../lifecycle/lifecycle.js';
import { preflight } from '../observe/preflight.js';

const trials = trialsFolder();
/** The checks before a step and at the end of a run do not ask about new members. */
const isForPlan = ({ added }: ExamRequest): boolean => added !== undefined;

test('no step of the next stage is taken, and the run resumes after the repair', async () => {
  const trial = await exampleTrial(trials, 'the worked example', '3.8.0');
  const [first = expect.fail('no stage')] = trial.plan.stages;
  const [added = ''] = first.fresh;
  const depths: string[] = [];
  const examine: Platform['examine'] = async (asked) => {
    const { depth, members } = asked;
    if (!isForPlan(asked)) return examined(asked);
    depths.push(depth);
    const findings = members.includes(added)
      ? [memberFinding('disk-full', added, 'no room', 'free space')]
      : [];
    return examined(asked, findings);
  };
  const [ports, request] = trial.session();
  const end = await startRun({ ...ports, platform: { ...ports.platform, examine } }, request);
  expect(end).toMatchObject({
    kind: 'stopped',
    failure: { code: 'preflight', next: [`${added}: free space`] },
  });
  expect(depths).toEqual(['deep', 'quick']);
  expect(done(trial)).toHaveLength(first.steps.length);
  expect(await trial.resume()).toEqual({ kind: 'finished' });
  expectEnd(trial);
});

test.each([
  ['the check before the plan is recent', { ageMs: 0 }, []],
  ['the operator has read the plan for a while', { ageMs: 10_000 }, ['deep']],
  ['the backup takes a while', { ageMs: 0, backupMs: 10_000 }, ['quick']],
  ['a member has other data', { ageMs: 0, withOtherData: ['10.0.0.1'] }, ['quick']],
] as const)(
  'if %s, the members get these checks before the first stage: %j, %j',
  async (_, given, expected) => {
    const { ageMs, backupMs, withOtherData } = { backupMs: 0, withOtherData: [], ...given };
    const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
    const [ports, request] = trial.session();
    const depths: string[] = [];
    const examine: Platform['examine'] = async (asked) => {
      if (isForPlan(asked)) depths.push(asked.depth);
      return examined(asked);
    };
    const backup: Task = {
      id: 'backup',
      kind: 'backup',
      sentence: 'copy the data',
      estimateMs: backupMs,
      check: () => ports.sleep(backupMs, ports.signal).then(() => ({ kind: 'done', evidence: [] })),
      perform: () => expect.fail('it is done'),
    };
    const runTasks = {
      beforeRun: () => [backup],
      beforeStage: () => [],
      afterStage: () => [],
      afterRun: () => [],
    };
    const end = await startRun(
      { ...ports, runTasks, platform: { ...ports.platform, examine } },
      { ...request, hostCheck: { atMs: ports.elapsedMs() - ageMs, withOtherData, defects: [] } },
    );
    expect([end.kind, depths]).toEqual(['finished', expected]);
  },
);

/** A restart of three members. The last one leads. `defect` appears after the first step. */
async function restartsWith(defect: (order: readonly string[]) => MemberFinding) {
  const current = [1, 2, 3].map((id) => ({ id, address: `10.0.0.${id}` }));
  const change = { kind: 'restart', members: [], work: {} } as const;
  const trial = await trials.of(planFrom({ ...zookeeperRequest, current, leader: '10.0.0.3', change }));
  const order = trial.plan.stages.flatMap(({ steps }) => steps.map(({ host }) => host));
  const defects = [defect(order)];
  const examine: Platform['examine'] = async (asked) =>
    examined(
      asked,
      trial.cluster.actions.length === 0
        ? []
        : defects.filter(({ host }) => asked.members.includes(host ?? '')),
    );
  Object.assign(trial.cluster.platform, { examine });
  return { trial, order, defects, touched: () => trial.cluster.actions.map(({ address }) => address) };
}

test('a round of restarts does not stop a member that could not start again, also after a resume', async () => {
  const { trial, order, defects, touched } = await restartsWith(([, second = '']) =>
    memberFinding('epoch-files', second, 'currentEpoch has no number', { repair: 'rebuild', commands: [] }),
  );
  const stopped = {
    kind: 'stopped',
    failure: { code: 'preflight', seen: [expect.stringContaining('epoch-files')] },
  };
  expect(await trial.start()).toMatchObject(stopped);
  expect(await trial.resume()).toMatchObject(stopped);
  expect(touched()).toEqual(order.slice(0, 1));
  defects.pop();
  expect(await trial.resume()).toEqual({ kind: 'finished' });
});

test.each([
  ['disk-full', 'stopped', 2],
  ['program-missing', 'finished', 3],
] as const)(
  'with %s on a member that has restarted, the election of the last step is %s',
  async (code, kind, steps) => {
    const { trial, touched } = await restartsWith(([first = '']) =>
      memberFinding(code, first, 'seen', 'repair it'),
    );
    expect([(await trial.start()).kind, touched().length]).toEqual([kind, steps]);
  },
);

test('a member that is not read for the time of a gate stops the run, and a shorter silence does not', async () => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  const { host } = trial.plan.stages[0]?.steps.findLast(({ kind }) => kind === 'update') ?? expect.fail();
  const server = trial.cluster.servers.server(host);
  trial.cluster.trouble.onAction = () => void (server.lostReadings = Infinity);
  expect(await trial.start()).toMatchObject({
    kind: 'stopped',
    failure: { seen: [expect.stringContaining('(not-read)')] },
  });
  expect(trial.cluster.actions.filter(({ address }) => address === host)).toEqual([]);
  trial.cluster.trouble.onAction = () => undefined;
  server.lostReadings = 5;
  const awaited: string[] = [];
  const onProgress = ({ conditions }: GateProgress) =>
    void awaited.push(...conditions.flatMap(({ code, about }) => (code === 'members-read' ? about : [])));
  expect(await resumeRun({ ...trial.session()[0], onProgress }, trial.folder)).toEqual({ kind: 'finished' });
  expect(awaited).toContain(host);
  expectEnd(trial);
});

test.each([
  ['serves', false],
  ['is stopped', true],
])('a member that %s is not rebuilt without its answer', async (_, isStopped) => {
  const current = [1, 2, 3].map((id) => ({ id, address: `10.0.0.${id}` }));
  const down = isStopped ? ['10.0.0.1'] : [];
  const change = edits({ rebuild: ['10.0.0.1'] });
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, current, leader: '10.0.0.3', down, change, faults: 0 }),
    { down },
  );
  trial.cluster.servers.server('10.0.0.1').lostReadings = Infinity;
  expect(await trial.start()).toMatchObject({
    kind: 'refused',
    failure: { seen: [expect.stringContaining('(not-read)')] },
  });
  expect(trial.cluster.actions).toEqual([]);
});

test('a check that a platform has left out does not count as passed', async () => {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  Object.assign(trial.cluster.platform, {
    examine: async (asked: ExamRequest) => {
      const { space: _, ...verdicts } = examined(asked).verdicts;
      return { ...examined(asked), verdicts };
    },
  });
  expect((await trial.start()).kind).toBe('refused');
});

test('a host that is silent during the first checks, and then returns, is checked before the run', async () => {
  const {
    plan,
    cluster: { platform, servers },
    signal,
  } = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  Object.assign(servers.server('10.0.0.1'), { lostReadings: 1, hasHiddenDefect: true });
  const lost: HostUnknown[] = [{ kind: 'unknown', address: '10.0.0.1', obstacle: 'no-answer', reason: '' }];
  const observeHost: Platform['observeHost'] = async (host) =>
    lost.pop() ?? platform.observeHost(host, signal);
  const ports = { platform: { ...platform, observeHost }, signal, elapsedMs: () => 0 };
  expect(await preflight(ports, plan, null)).toMatchObject({
    failure: { message: expect.stringContaining('epoch-files') as string },
  });
});
