import { expect, test } from 'vitest';
import { dcosRequest, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { checkPlan } from '../verify/check-plan.js';
import { workOf } from './stage-work.js';

const current = [1, 2, 3].map((id) => ({ id, address: `10.0.0.${id}` }));
const change = { kind: 'reboot', members: [], whileStopped: 'apt-get -y upgrade', limitMs: 60_000 } as const;

test.each([zookeeperRequest, dcosRequest])(
  'on $platform, each host reboots once, the leader last',
  (base) => {
    const plan = planFrom({ ...base, current, leader: '10.0.0.1', change });
    expect(plan).toMatchObject({ schema: 'succession.plan/3', proof: { verdict: 'safe' } });
    expect(plan.stages.map(workOf)).toMatchObject([{ how: { kind: 'reboot', limitMs: 60_000 } }]);
    const hosts = plan.stages.flatMap(({ steps }) => steps.map(({ host }) => host));
    expect([hosts.length, hosts.at(-1)]).toEqual([3, '10.0.0.1']);
    expect(plan.findings.map(({ rule }) => rule)).toContain('own-command');
    expect(checkPlan(plan)).toEqual([]);
  },
);

test('a file with reboots must have the version that earlier releases refuse, and no other work', () => {
  const plan = planFrom({ ...zookeeperRequest, current, change });
  expect(checkPlan({ ...plan, schema: 'succession.plan/1' })).toEqual([
    expect.stringContaining('succession.plan/3'),
  ]);
  const stages = plan.stages.map((stage) => ({ ...stage, settings: { tickTime: '3000' } }));
  expect(checkPlan({ ...plan, stages })).toEqual([expect.stringContaining('`settings`')]);
});

test('the reboot of a single server counts as time without writes', () => {
  const single = { ...zookeeperRequest, current: current.slice(0, 1) };
  expect(planFrom({ ...single, change }).expected.unavailableMs).toBeGreaterThan(120_000);
});
