import fc from 'fast-check';
import { expect, test } from 'vitest';
import { anyPlan } from '../../test/support/run-model/any-plan.js';
import { edits, moveRequest, planFrom, zookeeperRequest } from '../../test/support/run-model/plan-request.js';
import type { Change } from '../model/change.js';
import { type Plan, planSchema } from './plan.js';
import { checkPlan } from './verify/check-plan.js';

const schemas = planSchema.shape.schema.options;

function expectOldestVersion(plan: Plan): void {
  const accepted = schemas.filter((schema) => checkPlan({ ...plan, schema }).length === 0);
  expect(accepted).toEqual(schemas.slice(schemas.indexOf(plan.schema)));
}

test('a plan passes with its own version and all later ones, and with no earlier one', () => {
  fc.assert(fc.property(anyPlan, expectOldestVersion), { numRuns: 40, seed: 5 });
  expectOldestVersion(planFrom(moveRequest([1], { faults: 0, restartFirst: ['zk3'] })));
});

test.each<[string, Change, number]>([
  ['kubernetes', { kind: 'restart', members: [], work: {} }, 7],
  ['kubernetes', edits({ rebuild: ['zk-1'] }), 7],
  ['kubernetes', { kind: 'replicas', count: 5 }, 8],
  ['zookeeper', { kind: 'reboot', members: [], whileStopped: null, limitMs: 60_000 }, 5],
  ['zookeeper', { kind: 'restart', members: [], work: { settings: { reconfigEnabled: 'true' } } }, 6],
])('on %s, %j with a member that must restart first has the version %i', (platform, change, version) => {
  const current = [0, 1, 2].map((ordinal) => ({ id: ordinal + 1, address: `zk-${ordinal}` }));
  const plan = planFrom({
    ...zookeeperRequest,
    platform,
    current,
    leader: 'zk-0',
    change,
    faults: 0,
    restartFirst: ['zk-2'],
  });
  expect(plan.schema).toBe(`succession.plan/${version}`);
  expectOldestVersion(plan);
});
