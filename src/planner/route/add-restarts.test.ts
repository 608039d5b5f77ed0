import { describe, expect, test } from 'vitest';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { checkPlan } from '../verify/check-plan.js';
import type { PlanRequest } from '../request.js';
import { workOf } from '../work/stage-work.js';

const request = { ...zookeeperRequest, current: ensemble(3), leader: host(2), restartFirst: [host(3)] };

const replace = edits({ replace: [{ old: host(1), new: host(25) }] });
const all = { kind: 'restart', members: [] } as const;

test.each<Pick<PlanRequest, 'change'> & Partial<PlanRequest>>([
  { change: replace },
  { change: replace, reconfigure: true },
  { change: edits({ replace: [{ old: host(1), new: host(0) }] }), platform: 'dcos', idPolicy: 'sorted' },
  { change: { kind: 'restart', members: [host(2)], work: {} } },
  { change: { ...all, work: { settings: { syncLimit: '7' } } } },
  { change: { ...all, work: { settings: { sslQuorum: 'true' } } } },
  { change: { ...all, upgradeTo: ['3.9.3'], work: { whileStopped: 'install {version}' } } },
  { change: { kind: 'reboot', members: [], whileStopped: null, limitMs: 600_000 } },
])('a member without its vote restarts before %j, in a plan that earlier releases refuse', (asked) => {
  const plan = planFrom({ ...request, ...asked });
  const usual = planFrom({ ...request, ...asked, restartFirst: [] });
  expect(plan.schema).toBe('succession.plan/5');
  expect(plan.stages[0]?.steps).toMatchObject([{ kind: 'restart', host: host(3) }]);
  expect(plan.stages.slice(1).map(workOf)).toEqual(usual.stages.map(workOf));
  expect(checkPlan(plan)).toEqual([]);
  expect(checkPlan({ ...plan, schema: usual.schema })).not.toEqual([]);
});

test.each([
  ['3.4.6', [], ['zk1', 'zk2'], 'succession.plan/1'],
  ['3.5.2', [], ['zk1', 'zk2'], 'succession.plan/5'],
  ['3.5.3', [], ['zk1', 'zk2'], 'succession.plan/11'],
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

describe.each([false, true])('zk1 keeps addresses for ever, and reconfiguration is %s', (reconfigure) => {
  const current = [1, 2, 3].map((id) => ({ id, address: `zk${id}` }));
  const rebuild = { current, reconfigure, leader: 'zk2', down: ['zk3'], change: edits({ rebuild: ['zk3'] }) };

  test.each([
    ['gone', { gone: ['zk3'] }, [['zk1'], undefined]],
    ['empty', { empty: ['zk3'] }, [undefined, ['zk1']]],
    ['stopped', {}, [undefined]],
  ])('the restarts around the rebuild of a member that is %s', (_, known, restarts) => {
    const plan = planFrom({ ...zookeeperRequest, ...rebuild, ...known, cachingNames: ['zk1'] });
    expect(plan.stages.map((stage) => stage.restarts)).toEqual(restarts);
    expect(plan.schema).toBe(restarts.length === 1 ? 'succession.plan/1' : 'succession.plan/5');
    expect(checkPlan(plan)).toEqual([]);
  });
});
