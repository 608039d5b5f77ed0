import { expect, test } from 'vitest';
import { planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { halfDoneResize } from '../../model/change/replicas.js';
import { proveScript } from '../../proof/prove-script.js';
import { makePlan } from '../plan-change.js';
import { playSteps } from '../predict/predict.js';
import type { PlanRequest } from '../request.js';
import { scriptOf } from '../schedule/proved-schedule.js';
import { stateAtStart } from '../stage-state.js';
import { longestWriteGapMs, planTimeline } from '../timeline/timeline.js';
import { checkPlan } from '../verify/check-plan.js';

const pods = (length: number) => Array.from({ length }, (_, n) => ({ id: n + 1, address: `zk-${n}` }));

const resize = (from: number, count: number, more: Partial<PlanRequest> = {}): PlanRequest => ({
  ...zookeeperRequest,
  platform: 'kubernetes',
  idPolicy: 'explicit',
  zookeeper: '3.9.3',
  current: pods(from),
  leader: 'zk-0',
  change: { kind: 'replicas', count },
  ...more,
});

test.each([
  [1, 3, 'zk-0', 'install zk-1,update zk-0,install zk-2', 1],
  [3, 5, 'zk-0', 'install zk-3,update zk-1,update zk-2,update zk-0,install zk-4', 0],
  [5, 3, 'zk-0', 'stop zk-4,update zk-1,update zk-2,update zk-0,stop zk-3', 0],
  [5, 3, 'zk-3', 'stop zk-4,restart zk-3,update zk-0,update zk-1,update zk-2,stop zk-3', 0],
])('from %i to %i under %s, only the last pod comes or goes', (from, to, leader, order, outages) => {
  const plan = planFrom(resize(from, to, { leader }));
  const steps = plan.stages.flatMap((stage) => stage.steps).filter(({ kind }) => kind !== 'fence');
  expect(steps.map(({ kind, host }) => `${kind} ${host}`).join()).toBe(order);
  expect(steps.filter(({ failureTolerance }) => failureTolerance < 0)).toHaveLength(outages);
  expect(plan).toMatchObject({
    schema: 'succession.plan/8',
    proof: { verdict: 'safe', faults: 1 },
    to: pods(to),
  });
  expect(checkPlan(plan)).toEqual([]);
});

test('the plan names each change of the chart', () => {
  const { message } = planFrom(resize(5, 3)).findings.find(({ rule }) => rule === 'chart-changes') ?? {};
  expect(message?.match(/replicas: \d, and zk-0 to zk-\d/g)).toEqual([
    'replicas: 4, and zk-0 to zk-4',
    'replicas: 4, and zk-0 to zk-2',
    'replicas: 3, and zk-0 to zk-2',
  ]);
});

test.each([
  [3, 5, 'zk-0', ['stop 3 4', 'install 4 4', 'install 5 4']],
  [5, 3, 'zk-0', ['stop 4 4', 'stop 3 4', 'stop 3 2']],
  [2, 1, 'zk-1', ['stop 2 0', 'stop 1 0 outage']],
])('the full stop from %i to %i under %s holds the pods that stay', (from, to, leader, expected) => {
  const plan = planFrom(resize(from, to, { leader, zookeeper: '3.4.10' }));
  const { message = '' } = plan.findings.find(({ rule }) => rule === 'chart-changes') ?? {};
  const changes = [...message.matchAll(/To (\w+) zk-\d(, [^:]+)?: replicas: (\d), .*?(\d) in the/g)];
  expect(
    changes.map(
      ([, kind, outage, replicas, last]) => `${kind} ${replicas} ${last}${outage ? ' outage' : ''}`,
    ),
  ).toEqual(expected);
});

test('the pause of a full stop includes the starts of new pods', () => {
  const change = { kind: 'restart', members: ['zk-0'], work: {} } as const;
  const plan = planFrom({ ...resize(3, 3, { zookeeper: '3.4.10' }), change });
  expect(longestWriteGapMs(planTimeline(plan))).toBe(62_000);
});

test('a leaving leader must restart before a full stop, after which a pod leads that stays', () => {
  const request = resize(5, 3, { leader: 'zk-4', zookeeper: '3.4.10' });
  expect(JSON.stringify(makePlan(request))).toContain('succession apply --restart zk-4');
  const { stages } = planFrom({ ...request, change: { kind: 'restart', members: ['zk-4'], work: {} } });
  expect(['zk-0', 'zk-1', 'zk-2']).toContain(stages.at(-1)?.steps.at(-1)?.leader);
});

test('an order that is safe on hosts loses a write if a pod is evicted', () => {
  // Both new members run. They are no quorum until an old one has the list of five.
  const fresh = ['zk-3', 'zk-4'];
  const steps = fresh.map((host) => ({ kind: 'install', host }) as const);
  const proof = (rules: { byTemplate?: true }) => {
    const lists = { from: pods(3), to: pods(5), fresh, fullStop: false };
    const start = stateAtStart({ ...lists, family: '3.5.4', leader: 'zk-0', ...rules });
    return proveScript(scriptOf(start, playSteps(start, steps).steps), { faults: 1 }, () => true);
  };
  expect(proof({}).verdict).toBe('safe');
  expect(proof({ byTemplate: true }).refutation).toMatchObject({
    broken: 'lost-write',
    counterexample: expect.arrayContaining(['zk-0, the leader, is evicted.']) as unknown,
  });
});

test.each([{}, { byTemplate: true }] as const)(
  'the list of three is unsafe while all five run: %j',
  (rules) => {
    // zk-3 can vote for zk-0, stay outside (M.10), and then complete a quorum of the old list.
    const lists = { from: pods(5), to: pods(3), fresh: [], fullStop: false };
    const start = stateAtStart({ ...lists, family: '3.5.4', leader: 'zk-4', ...rules });
    const { steps } = playSteps(start, [{ kind: 'update', host: 'zk-0' }]);
    expect(proveScript(scriptOf(start, steps), { faults: 1 }, () => true).refutation).toMatchObject({
      broken: 'split-brain',
      counterexample: expect.arrayContaining([
        'zk-0 and zk-1 elect zk-0, with the new server list.',
      ]) as unknown,
    });
  },
);

test.each([
  ['a step of more than two', resize(3, 7), 'replicas'],
  [
    'ids that do not count up',
    resize(3, 5, { current: [...pods(2), { id: 7, address: 'zk-2' }] }),
    'replicas',
  ],
  ['dynamic reconfiguration', resize(3, 5, { reconfigure: true }), 'replicas'],
  ['Kerberos between the servers', resize(3, 5, { quorumKerberos: true }), 'replicas'],
  ['hosts', resize(3, 5, { platform: 'zookeeper' }), 'refused-work'],
])('%s is refused', (_, given, rule) => {
  const result = makePlan(given);
  expect('plan' in result ? result.plan : result).toMatchObject({ findings: [{ rule, severity: 'error' }] });
});

test('the refusal of a dynamic list names no option that was not typed', () => {
  const result = makePlan(resize(3, 1, { reconfigure: true }));
  const { findings } = 'plan' in result ? result.plan : result;
  const errors = findings.filter(({ severity }) => severity === 'error');
  expect(JSON.stringify(errors).match(/--[a-z]+/g)).toEqual(['--replicas']);
});

// Each digit is the length of the list of one pod.
test.each([
  [3, 5, '3535', 'update zk-2,update zk-0,install zk-4'],
  [5, 3, '3535', 'update zk-1,stop zk-3'],
  [5, 3, '3335', 'stop zk-3'],
  [3, 5, '5555', 'install zk-4'],
  [1, 3, '13', 'update zk-0,install zk-2'],
  [3, 1, '13', 'stop zk-1'],
])('a half-done change from %i to %i goes on from %s', (from, to, lists, order) => {
  const halfDone = pods(Math.max(from, to)).map(({ address }, n) => {
    const running = n < lists.length;
    const holds = lists[n] === `${to}` ? 'to' : n < from ? 'from' : 'nothing';
    return { address, running, fenced: !running, holds, installed: holds !== 'nothing' } as const;
  });
  const plan = planFrom(resize(from, to, { halfDone }));
  const steps = plan.stages.flatMap((stage) => stage.steps).filter(({ kind }) => kind !== 'fence');
  expect(steps.map(({ kind, host }) => `${kind} ${host}`).join()).toBe(order);
  expect(plan).toMatchObject({ schema: 'succession.plan/9', proof: { verdict: 'safe', faults: 1 } });
  expect(checkPlan(plan)).toEqual([]);
});

test.each([
  [[3, 5], 4, [3, 5]],
  [[5], 4, [3, 5]],
  [[4], 3, [3, 4]],
  [[1, 3], 2, [1, 3]],
  [[1, 3], 3, null],
  [[3, 5], 5, null],
  [[3, 4, 5], 4, null],
  [[3], 4, null],
])('the lists of %j on %i pods are the change %j', (lists, present, sizes) => {
  const found = halfDoneResize(lists.map(pods), pods(present));
  expect(found && [found.small.length, found.large.length]).toEqual(sizes);
});
