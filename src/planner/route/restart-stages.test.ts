import { expect, test } from 'vitest';
import { dcosRequest, planFrom, upgradeRequest } from '../../../test/support/run-model/plan-request.js';
import { coveringFamilies } from '../../proof/zookeeper/mixed-versions.js';
import { derivePlan } from '../derive-plan.js';
import { makePlan } from '../plan-change.js';
import { planSchema } from '../plan.js';
import { checkPlan } from '../verify/check-plan.js';

test('each version is one stage, with the leader last and the snapshot check off for one stage', () => {
  const plan = planFrom(upgradeRequest('3.4.14', '3.9.5'));
  expect(plan.stages.map(({ upgrade, settings }) => [upgrade?.to, settings])).toEqual([
    ['3.5.10', { 'snapshot.trust.empty': 'true' }],
    ['3.6.4', { 'snapshot.trust.empty': 'false' }],
    ['3.8.6', undefined],
    ['3.9.5', undefined],
  ]);
  for (const { steps } of plan.stages) expect(steps.map(({ elections }) => elections)).toEqual([0, 0, 1]);
  expect(plan.findings.find(({ rule }) => rule === 'upgrade-way-back')?.message).toContain(
    '3.4.14 from step 1.3',
  );
  expect(checkPlan(planSchema.parse(plan))).toEqual([]);
  expect(derivePlan(plan).differences).toEqual([]);
});

test('an upgrade that ends at 3.5 has a further restart without the command', () => {
  const [, last] = planFrom(upgradeRequest('3.4.14', '3.5.10')).stages;
  expect(last?.settings).toEqual({ 'snapshot.trust.empty': 'false' });
  expect(last?.whileStopped).toBeUndefined();
});

test('a new plan after an abandoned one still turns the snapshot check on again', () => {
  const [first] = planFrom(upgradeRequest('3.5.10', '3.9.5')).stages;
  expect(first?.settings).toEqual({ 'snapshot.trust.empty': 'false' });
});

test('a server that has the version already does not restart', () => {
  const request = { ...upgradeRequest('3.8.6', '3.9.5'), versions: new Map([['zk1', '3.9.5']]) };
  expect(planFrom(request).stages).toMatchObject([{ restarts: ['zk2', 'zk3'] }]);
  expect(makePlan(upgradeRequest('3.9.5', '3.9.5')).kind).toBe('nothing-to-do');
});

const statesOf = (from: string, to: string): number => planFrom(upgradeRequest(from, to)).proof.states;

test('a stage between two families is proved with the joining rules of both', () => {
  expect(statesOf('3.4.8', '3.4.14')).toBe(statesOf('3.4.8', '3.4.9') + statesOf('3.4.13', '3.4.14'));
});

test('these proofs cover mixed versions only while all servers have one list', () => {
  const { current: from } = upgradeRequest('', '');
  const stage = { from, to: from, fresh: [], family: '3.4.13', otherFamilies: ['3.5.4'] } as const;
  expect(coveringFamilies(stage)).toEqual(['3.4.13', '3.5.4']);
  expect(coveringFamilies({ ...stage, to: [{ id: 1, address: 'zk4' }, ...from.slice(1)] })).toBeNull();
  expect(coveringFamilies({ ...stage, to: from.slice(1) })).toBeNull();
});

test('a plan file can’t leave out a version', () => {
  const plan = planFrom(upgradeRequest('3.4.14', '3.9.5'));
  const rest = plan.stages.slice(1).map((one, index) => ({ ...one, number: index + 1 }));
  expect(checkPlan({ ...plan, stages: rest })).toHaveLength(1);
  const jump = plan.stages.slice(0, 1).map((one) => ({ ...one, upgrade: { from: '3.4.14', to: '3.9.5' } }));
  expect(checkPlan({ ...plan, stages: jump })).toHaveLength(1);
});

test.each([{ down: ['zk1'] }, { zookeeper: '3.9.6' }, { platform: dcosRequest.platform }])(
  'refuses %j',
  (change) => {
    const result = makePlan({ ...upgradeRequest('3.8.6', '3.9.5'), ...change });
    expect(result.kind === 'invalid' && result.findings.map(({ rule }) => rule)).toContain('no-upgrade');
  },
);

test.each([
  ['3.5.10', '3.6.4', 'true'],
  ['3.4.14', '3.5.10', 'false'],
])('from %s to %s, the operator can set snapshot.trust.empty=%s', (from, to, value) => {
  const settings = { 'snapshot.trust.empty': value };
  const work = { whileStopped: 'install {version}', settings };
  const change = { kind: 'restart', members: [], upgradeTo: [to], work } as const;
  const plan = planFrom({ ...upgradeRequest(from, to), change });
  expect(plan.stages).toMatchObject([{ settings }]);
  expect(JSON.stringify(plan.findings)).not.toContain('snapshot.trust.empty');
});

test.each([
  ['3.8.6', '--restart --while-stopped'],
  ['3.4.14', 'backup'],
])('the refusal of the older target %s names the way back', (to, way) => {
  const result = makePlan(upgradeRequest('3.9.5', to));
  expect(result.kind === 'invalid' && result.findings[0]?.remedy).toContain(way);
});

test.each([
  ['3.9.7', []],
  ['3.9.8', [{ severity: 'warning', subject: '3.9.8' }]],
])('an upgrade to %s has these warnings of a newer release: %j', (to, expected) => {
  const { findings } = planFrom(upgradeRequest('3.9.5', to));
  expect(findings.filter(({ rule }) => rule === 'newer-release')).toMatchObject(expected);
});
