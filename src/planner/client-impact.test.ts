import { expect, test } from 'vitest';
import { edits, planFrom, zookeeperRequest } from '../../test/support/run-model/plan-request.js';
import type { Change } from '../model/change.js';
import { expectedGapMs, disconnectionsIn, handoverOf, lastingConnectionString } from './client-impact.js';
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
    edits({ replace: replace(1) }),
    edits({ rebuild: ['zk1', 'zk2', 'zk3'] }),
    { kind: 'restart', members: [], work: {} },
  ];
  for (const plan of changes.map((change) => planOf(change))) {
    expect(handoverOf(plan)).toBeNull();
    expect(plan.findings.map(({ rule }) => rule)).not.toContain('all-members-leave');
  }
});

test('a member that stays as an observer is away only for a while', () => {
  const plan = planOf(
    edits({ replace: replace(1, 2), add: ['zk9'], observers: { add: [], promote: [], demote: ['zk3'] } }),
  );
  expect(handoverOf(plan)?.isFinal).toBe(false);
  expect(plan.findings.map(({ rule }) => rule)).not.toContain('all-members-leave');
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

test('two of three are replaced: the restart of the third is a warning, and counts for the clients', () => {
  const plan = {
    ...planOf(edits({ replace: replace(1, 3) })),
    size: { nodes: 1_000_000, bytes: 400_000_000, sessions: 100 },
  };
  expect(handoverOf(plan)).toMatchObject({
    isFinal: false,
    stage: { number: 2 },
    step: { kind: 'update', host: 'zk2' },
  });
  expect(plan.findings[0]?.rule).toBe('only-known-member');
  expect(plan.findings[0]?.remedy).toContain(lastingConnectionString(plan));
  expect(expectedGapMs(plan)).toBeGreaterThan(12_000);
  expect(handoverOf(planOf(edits({ replace: replace(1, 3) }), { reconfigure: true }))).toBeNull();
});

test('a member from a recent run is not known to the clients', () => {
  const plan = planOf(edits({ replace: replace(1) }));
  expect(handoverOf({ ...plan, recentMembers: ['zk3'] })).toMatchObject({
    isFinal: false,
    step: { host: 'zk2' },
  });
});

test('four of five are replaced: the fifth restarts while the fourth still serves', () => {
  const five = [1, 2, 3, 4, 5].map((id) => ({ id, address: `zk${id}` }));
  const change = edits({ replace: [2, 3, 4, 5].map((id) => ({ old: `zk${id}`, new: `zk${id + 4}` })) });
  const plan = planOf(change, { current: five, leader: 'zk5' });
  expect(plan.stages.at(-1)?.steps.find(({ kind }) => kind !== 'seed')).toMatchObject({
    kind: 'update',
    host: 'zk1',
  });
  expect(handoverOf(plan)).toBeNull();
});

test('the only pod that clients know is away until the others find its new address', () => {
  const plan = planOf(edits({ replace: replace(1, 3) }));
  expect(expectedGapMs(plan)).toBeLessThan(5000);
  expect(expectedGapMs({ ...plan, platform: 'kubernetes' })).toBeGreaterThan(30_000);
});
