import { expect, test } from 'vitest';
import { edits, planFrom, moveRequest } from '../../../test/support/run-model/plan-request.js';
import { betweenMachines, coversLateMembers } from '../../proof/zookeeper/moved-member.js';
import { makePlan } from '../plan-change.js';
import type { Plan } from '../plan.js';
import { playSteps } from '../predict/predict.js';
import type { PlanRequest } from '../request.js';
import { provedSchedule } from '../schedule/proved-schedule.js';
import { checkPlan } from '../verify/check-plan.js';
import { prepareStages, proveStage, type StageTask } from '../verify/verify-plan.js';

const members = (size: number) =>
  Array.from({ length: size }, (_, index) => ({ id: index + 1, address: `zk${index + 1}` }));

function firstTask(plan: Plan): StageTask {
  const [prepared] = prepareStages(plan);
  return prepared?.kind === 'task' ? prepared.task : expect.fail('the stage can’t be proved');
}

const rulesOf = (given: PlanRequest): readonly string[] => {
  const result = makePlan(given);
  return 'plan' in result ? result.plan.findings.map(({ rule }) => rule) : [];
};

test.each([3, 5])('all of %i members move with one election, the leader last', (size) => {
  const plan = planFrom(
    moveRequest(
      members(size).map(({ id }) => id),
      { current: members(size) },
    ),
  );
  expect(plan).toMatchObject({
    schema: 'succession.plan/6',
    proof: { verdict: 'safe' },
    expected: { elections: 1 },
  });
  expect(plan.stages.at(-1)?.move?.member).toBe('zk2');
  expect(
    plan.stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind === 'update' || kind === 'restart'),
  ).toEqual([]);
  expect(checkPlan(plan)).toEqual([]);
});

test.each([1, 2, 3])('the rest of the move of zk%i is proved after each of its steps', (id) => {
  const { stageState, stage } = firstTask(planFrom(moveRequest([id])));
  for (const index of [2, 3]) {
    const { end } = playSteps(stageState, stage.steps.slice(0, index));
    const rest = provedSchedule({ ...end, seeds: [] }, 1);
    expect(rest).toMatchObject({ kind: 'proved', proof: { verdict: 'safe' } });
    expect(rest.kind === 'proved' && rest.steps.map(({ kind }) => kind)).toEqual(
      stage.steps.slice(index).map(({ kind }) => kind),
    );
  }
});

test('the proof refutes a move that leaves the old machine able to start', () => {
  const task = firstTask(planFrom(moveRequest([1])));
  const steps = task.stage.steps.filter(({ kind }) => kind !== 'fence' && kind !== 'move');
  expect(proveStage({ ...task, stage: { ...task.stage, steps } }, { faults: 1 }).verdict).toBe('unsafe');
});

test.each(['3.4.13', '3.5.4'] as const)(
  'with the rules of %s, a member that sees the move late has no further way to a quorum',
  (family) => {
    for (const from of [3, 4, 5, 7].map(members))
      for (const { address } of from)
        expect(
          coversLateMembers(betweenMachines({ from, to: from, fresh: [address], family }, address)),
        ).toBe(true);
  },
);

test('members that keep the old address restart before the next member moves', () => {
  const plan = planFrom(moveRequest([1], {}, { stale: ['zk3'] }));
  expect(plan.stages.map(({ kind, restarts }) => [kind, restarts])).toEqual([
    ['move', undefined],
    ['restart', ['zk3']],
  ]);
  expect(checkPlan({ ...plan, stages: plan.stages.slice(0, 1) }).join()).toContain('does not restart zk3');
});

test('a plan file can’t leave out the fence, or hide its version', () => {
  const plan = planFrom(moveRequest([1]));
  const stages = plan.stages.map((stage) => ({
    ...stage,
    steps: stage.steps.filter(({ kind }) => kind !== 'fence'),
  }));
  expect(checkPlan({ ...plan, stages }).join()).toContain('are not seed, stop, fence, move and install');
  expect(checkPlan({ ...plan, schema: 'succession.plan/1' }).join()).toContain('succession.plan/6');
});

test.each([
  ['reconfiguration', moveRequest([1], { reconfigure: true })],
  ['Kerberos between the servers', moveRequest([1], { quorumKerberos: true })],
  ['two members', moveRequest([1], { current: members(2) })],
  ['a lost machine', moveRequest([1], { down: ['zk1'], gone: ['zk1'] })],
  [
    'a higher id on 3.4 that never resolves again',
    moveRequest([1], { zookeeper: '3.4.6' }, { stale: ['zk2', 'zk3'] }),
  ],
])('no member moves with %s', (_, given) => {
  expect(makePlan(given).kind).toBe('unreachable');
  expect(rulesOf(given)).toContain('no-move');
});

test('a long or unknown time to live is a warning', () => {
  expect(
    [5000, 300_000, null].map((ttlMs) => rulesOf(moveRequest([1], {}, { ttlMs })).includes('name-ttl')),
  ).toEqual([false, true, true]);
});

const hasHint = (old: string, more: Partial<PlanRequest> = {}): boolean =>
  rulesOf({ ...moveRequest([]), change: edits({ replace: [{ old, new: 'zk4' }] }), ...more }).includes(
    'avoidable-election',
  );

test('only a replacement with an election that could be avoided has the hint', () => {
  expect([
    hasHint('zk1'),
    hasHint('zk1', { reconfigure: true }),
    hasHint('zk1', { zookeeper: '3.4.6' }),
  ]).toEqual([true, false, false]);
});
