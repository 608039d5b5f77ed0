// The order of the steps and Mesos, for each replaced id and each leader of five masters.

import { describe, expect, test } from 'vitest';
import { sortedEnsemble } from '../../../../src/model/ensemble.js';
import { derivePlan } from '../../../../src/planner/derive-plan.js';
import type { Plan, Shortcut } from '../../../../src/planner/plan.js';
import { schedule } from '../../../../src/planner/schedule/schedule.js';
import { gateOfOrder } from '../../../../src/planner/shortcuts.js';
import { dependentSteps } from '../../../../src/planner/timeline/dependents.js';
import { planTimeline } from '../../../../src/planner/timeline/timeline.js';
import { prepareStages } from '../../../../src/planner/verify/verify-plan.js';
import { shortcutsOfUnknownCluster as usual } from '../../../../src/platforms/dcos/actions/shortcuts/allowed.js';
import { dcosRequest, edits, planFrom } from '../../../support/run-model/plan-request.js';

const masters = [1, 2, 3, 4, 5].map((id) => `10.0.0.${id}0`);
const pairs = masters.flatMap((old) => masters.map((leader) => ({ old, leader })));

function planOf(
  { old, leader }: (typeof pairs)[number],
  shortcuts: readonly Shortcut[] | undefined,
  isGone = false,
): Plan {
  const gone = isGone ? [old] : [];
  const change = edits({ replace: [{ old, new: old.replace(/0$/, '5') }] });
  return planFrom({
    ...dcosRequest,
    current: sortedEnsemble(masters),
    change,
    leader,
    shortcuts,
    gone,
    down: gone,
  });
}

const losesQuorum = (plan: Plan): boolean =>
  dependentSteps(plan.stages, plan).some(({ hasQuorumDuring }) => !hasQuorumDuring);

describe.each([
  { state: 'runs', isGone: false, cases: pairs, before: 18, byOrder: 13 },
  {
    state: 'is gone',
    isGone: true,
    cases: pairs.filter(({ old, leader }) => old !== leader),
    before: 10,
    byOrder: 10,
  },
])('the old master $state', ({ isGone, cases, before, byOrder }) => {
  test('with shortcuts, no plan loses the quorum of Mesos or has a slow election', () => {
    const plans = cases.map((pair) => planOf(pair, usual, isGone));
    expect(plans.filter(losesQuorum)).toEqual([]);
    for (const plan of plans) {
      expect(plan.proof.verdict).toBe('safe');
      expect(plan.expected.withoutMesosLeaderMs).toBeLessThanOrEqual(10_000);
      expect(
        Math.max(...planTimeline(plan).map(({ withoutWritesMs }) => withoutWritesMs)),
      ).toBeLessThanOrEqual(5000);
      expect(derivePlan(plan).differences).toEqual([]);
    }
  });

  test('without shortcuts, the order keeps the quorum where it can, and is never worse than that of ZooKeeper alone', () => {
    const plans = cases.map((pair) => [planOf(pair, undefined, isGone), planOf(pair, [], isGone)] as const);
    expect(plans.filter(([plan]) => losesQuorum(plan))).toHaveLength(before);
    expect(plans.filter(([, plan]) => losesQuorum(plan))).toHaveLength(byOrder);
    for (const [earlier, plan] of plans)
      expect(plan.expected.withoutMesosLeaderMs).toBeLessThanOrEqual(
        earlier.expected.withoutMesosLeaderMs ?? NaN,
      );
  });
});

test.each(masters.slice(0, 4))(
  'if %s leads Mesos, only the leader of ZooKeeper restarts after it',
  (dependentLeader) => {
    const plan = planOf({ old: '10.0.0.50', leader: '10.0.0.40' }, usual);
    const [prepared] = prepareStages(plan);
    if (prepared?.kind !== 'task') throw new Error('no stage');
    const { stageState } = prepared.task;
    const steps =
      schedule({ ...stageState, ...gateOfOrder(plan, plan.from, plan.to), dependentLeader }) ?? [];
    const updated = steps.filter(({ kind }) => kind === 'update').map(({ host }) => host);
    expect(updated.slice(updated.indexOf(dependentLeader))).toEqual([
      ...new Set([dependentLeader, '10.0.0.40']),
    ]);
    expect(steps.reduce((sum, { elections }) => sum + elections, 0)).toBe(plan.expected.elections);
  },
);

test('a plan names only the shortcuts that it uses', () => {
  const pair = { old: '10.0.0.30', leader: '10.0.0.50' };
  expect(planOf(pair, usual).shortcuts).toEqual(['early-start', 'leader-node']);
  expect(planOf(pair, usual, true).shortcuts).toEqual(['early-start', 'leader-node', 'unreachable-route']);
  const request = { ...dcosRequest, current: sortedEnsemble(masters.slice(0, 3)), shortcuts: usual };
  expect(planFrom({ ...request, change: edits({ add: masters.slice(3) }) }).shortcuts).toEqual([
    'early-start',
    'leader-node',
  ]);
  const lost = { gone: ['10.0.0.10'], down: ['10.0.0.10'], change: edits({ rebuild: ['10.0.0.10'] }) };
  expect(planFrom({ ...request, ...lost }).shortcuts).toEqual(['leader-node']);
});
