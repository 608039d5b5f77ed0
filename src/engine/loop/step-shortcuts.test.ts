import { expect, test } from 'vitest';
import { dcosRequest, edits, planFrom } from '../../../test/support/run-model/plan-request.js';
import { sortedEnsemble } from '../../model/ensemble.js';
import type { Shortcut } from '../../planner/plan.js';
import { playSteps } from '../../planner/predict/predict.js';
import type { PlanRequest } from '../../planner/request.js';
import { prepareStages } from '../../planner/verify/verify-plan.js';
import { stepShortcuts } from './step-shortcuts.js';

const host = (last: number): string => `10.0.0.${last}`;
const lost = host(30);
const all: readonly Shortcut[] = ['early-start', 'leader-node', 'unreachable-route'];

/** The shortcuts of each step of a plan that replaces the lost id 3. Id 5 leads ZooKeeper, and id 1 leads Mesos. */
function shortcutsByStep(
  shortcuts: readonly Shortcut[] | undefined,
  other: Partial<PlanRequest> = {},
  dependentLeader = host(10),
) {
  const plan = planFrom({
    ...dcosRequest,
    current: sortedEnsemble([10, 20, 30, 40, 50].map(host)),
    leader: host(50),
    down: [lost],
    gone: [lost],
    change: edits({ replace: [{ old: lost, new: host(35) }] }),
    shortcuts,
    ...other,
  });
  const [prepared] = prepareStages(plan);
  if (prepared?.kind !== 'task') throw new Error('no stage');
  const { stage, stageState } = prepared.task;
  return Object.fromEntries(
    stage.steps.map((step, index) => {
      const before = playSteps(stageState, stage.steps.slice(0, index)).end;
      return [step.host, stepShortcuts(plan, stage, { ...before, dependentLeader }, step)];
    }),
  );
}

test('only the election gets routes, on the members that still list the lost one', () => {
  const withRoutes = Object.entries(shortcutsByStep(all)).filter(([, found]) =>
    found?.kinds.includes('unreachable-route'),
  );
  expect(withRoutes).toMatchObject([
    [host(50), { routes: [10, 20].map((last) => ({ member: host(last), lost })) }],
  ]);
});

test('only the step of the Mesos leader deletes a znode, and the new member never starts early', () => {
  const steps = Object.entries(shortcutsByStep(all));
  expect(steps.filter(([, found]) => found?.kinds.includes('leader-node')).map(([on]) => on)).toEqual([
    host(10),
  ]);
  expect(steps.at(-1)?.[1]?.updated.after).toEqual([10, 20, 40, 50].map(host));
});

test.each([[[]], [undefined]])('a plan with the shortcuts %j gets none', (shortcuts) => {
  expect(Object.values(shortcutsByStep(shortcuts)).filter((found) => found !== undefined)).toEqual([]);
});

test('from three to five, the plain early start waits until all five serve', () => {
  const old = [10, 20, 30].map(host);
  const growth = {
    current: sortedEnsemble(old),
    leader: host(10),
    down: [],
    gone: [],
    change: edits({ add: [40, 50].map(host) }),
  };
  const steps = shortcutsByStep(all, growth);
  expect(Object.entries(steps).filter(([, found]) => found?.kinds.includes('early-start'))).toMatchObject([
    [host(50), { updated: { before: [], after: old }, waitsForOthers: true }],
  ]);
  // The quorum of Mesos grows when the first master has the new list.
  expect(steps[host(10)]).toMatchObject({ kinds: ['leader-node'], quorum: 2 });
  expect(shortcutsByStep(all, growth, host(30))[host(30)]).toMatchObject({
    kinds: ['leader-node'],
    quorum: 3,
  });
});
