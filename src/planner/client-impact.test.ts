import { expect, test } from 'vitest';
import { edits, planFrom, zookeeperRequest } from '../../test/support/run-model/plan-request.js';
import type { Change } from '../model/change.js';
import { disconnectionsIn, handoverOf, lastingConnectionString } from './client-impact.js';
import { derivePlan } from './derive-plan.js';
import type { PlanRequest } from './request.js';

const current = [1, 2, 3].map((id) => ({ id, address: `zk${id}` }));
const replace = (...ids: readonly number[]) => ids.map((id) => ({ old: `zk${id}`, new: `zk${id + 3}` }));
const presentIn = (hosts: readonly string[]) => hosts.filter((host) => /^zk[123]$/.test(host));
const planOf = (change: Change, more: Partial<PlanRequest> = {}) =>
  planFrom({ ...zookeeperRequest, current, leader: 'zk2', change, ...more });

test.each([{}, { reconfigure: true }, { down: ['zk1'] }])(
  'the handover comes before the last present member is interrupted: %o',
  (more) => {
    const plan = planOf(edits({ replace: replace(1, 2, 3) }), more);
    const handover = handoverOf(plan);
    const steps = plan.stages.flatMap((stage) => stage.steps);
    const interrupted = steps.findIndex(({ id }) => id === handover?.step.id);
    expect(presentIn(steps[interrupted - 1]?.serving ?? [])).toEqual([handover?.step.host]);
    expect(presentIn(handover?.lastStep.serving ?? ['zk1'])).toEqual([]);
    for (const { kind, host, serving } of steps.slice(0, interrupted))
      expect(presentIn(serving).filter((other) => other !== host || kind === 'start')).not.toEqual([]);
    expect(plan.findings[0]?.rule).toBe('all-members-leave');
    expect(plan.findings[0]?.remedy).toContain(lastingConnectionString(plan));
  },
);

test('no other plan has a handover', () => {
  const changes: readonly Change[] = [
    edits({ replace: replace(1, 2) }),
    edits({ rebuild: ['zk1', 'zk2', 'zk3'] }),
    edits({ replace: replace(1, 2), add: ['zk9'], observers: { add: [], promote: [], demote: ['zk3'] } }),
    { kind: 'restart', members: [], work: {} },
  ];
  for (const plan of changes.map((change) => planOf(change))) {
    expect(handoverOf(plan)).toBeNull();
    expect(plan.findings.map(({ rule }) => rule)).not.toContain('all-members-leave');
  }
});

test('a plan file cannot hide the warning, and its ports are used', () => {
  const plan = planOf(edits({ replace: replace(1, 2, 3) }));
  const { findings } = derivePlan({ ...plan, findings: [], clientAddresses: { zk4: '[fd00::4]:2281' } }).plan;
  expect(findings[0]?.remedy).toMatch(/zk3:2181.*,\[fd00::4\]:2281/);
});

test('a rolling restart disconnects each client at the election, and at most at each restart', () => {
  const steps = planOf({ kind: 'restart', members: [], work: {} }).stages.flatMap((stage) => stage.steps);
  expect(disconnectionsIn(steps)).toEqual({ least: 1, most: 3 });
});
