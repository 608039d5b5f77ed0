import { expect, test } from 'vitest';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import type { Change } from '../../model/change.js';
import { checkPlan } from '../verify/check-plan.js';
import { firstRestartFindings } from './first-restarts.js';

const request = { ...zookeeperRequest, current: ensemble(3), leader: host(2), restartFirst: [host(3)] };

test.each<Change>([
  edits({ replace: [{ old: host(1), new: host(25) }] }),
  { kind: 'restart', members: [host(2)], work: {} },
  { kind: 'restart', members: [], work: { settings: { syncLimit: '7' } } },
])('a member without its vote restarts before %j, in a plan that earlier releases refuse', (change) => {
  const plan = planFrom({ ...request, change });
  expect(plan.schema).toBe('succession.plan/5');
  expect(plan.stages[0]?.steps).toMatchObject([{ kind: 'restart', host: host(3) }]);
  expect(plan.stages).toHaveLength(2);
  expect(checkPlan(plan)).toEqual([]);
  expect(checkPlan({ ...plan, schema: 'succession.plan/1' })).not.toEqual([]);
});

test.each([
  ['3.4.6', [], ['zk1', 'zk2'], 'succession.plan/1'],
  ['3.8.4', ['zk1'], ['zk1'], 'succession.plan/5'],
  ['3.8.4', [], undefined, 'succession.plan/1'],
])(
  'on %s with %j caching names, %j restart for a new machine zk3',
  (zookeeper, cachingNames, restarts, schema) => {
    const current = [1, 2, 3].map((id) => ({ id, address: `zk${id}` }));
    const lost = { down: ['zk3'], gone: ['zk3'], change: edits({ rebuild: ['zk3'] }) };
    const plan = planFrom({ ...zookeeperRequest, ...lost, zookeeper, current, leader: 'zk2', cachingNames });
    expect([plan.stages[0]?.restarts, plan.schema]).toEqual([restarts, schema]);
    expect(checkPlan(plan)).toEqual([]);
  },
);

test('a plan without a stage of restarts does not say that members restart first', () => {
  const current = [1, 2, 3].map((id) => ({ id, address: `zk${id}` }));
  const lost = { down: ['zk3'], gone: ['zk3'], change: edits({ rebuild: ['zk3'] }) };
  const rebuild = { ...zookeeperRequest, ...lost, current, leader: 'zk2' };
  const [finding] = firstRestartFindings({ ...rebuild, cachingNames: ['zk1'] }, planFrom(rebuild).stages);
  expect(finding?.message).toContain('You must restart them');
});
