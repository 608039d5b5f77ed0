// What plans predict from the timing of DC/OS, against runs in which Exhibitor checked every 30 s.

import { describe, expect, test } from 'vitest';
import {
  dcosRequest,
  edits,
  planFrom,
  zookeeperRequest,
} from '../../../test/support/run-model/plan-request.js';
import { supervisedSettings } from '../../engine/contract/settings.js';
import { sortedEnsemble } from '../../model/ensemble.js';
import type { PlanRequest } from '../../planner/request.js';
import { dcosTraits } from './traits.js';

const hosts = (digits: string) => digits.split('').map((digit) => `10.0.0.${digit}`);

function expectedFor(from: string, to: string, more: Partial<PlanRequest> = {}) {
  return planFrom({
    ...dcosRequest,
    current: sortedEnsemble(hosts(from)),
    leader: '10.0.0.6',
    change: { kind: 'target', addresses: hosts(to) },
    ...more,
  }).expected;
}

function expectNear(predictedMs: number | undefined, measuredMs: number, times: number) {
  expect(predictedMs).toBeGreaterThanOrEqual(measuredMs / times);
  expect(predictedMs).toBeLessThanOrEqual(measuredMs * times);
}

const consenting = (consent: string) => ({ consents: { ...dcosRequest.consents, [consent]: true } });

describe('three masters to five', () => {
  test('has two gaps of about 8 s', () => {
    expectNear(expectedFor('246', '24678').unavailableMs, 16_000, 1.3);
  });

  test('says what a run measured in which Exhibitor was left alone', () => {
    const { ifStartRefused } = expectedFor('246', '24678');
    expectNear(ifStartRefused?.unavailableMs, 71_000, 1.1);
    expectNear(ifStartRefused?.withoutMesosLeaderMs, 186_000, 1.3);
  });

  test('leaves Mesos without a leader for less time if its masters do not wait for the new ones', () => {
    const [all = 0, majority = 0, own = 0] = (['all', 'majority', 'own'] as const).map(
      (serviceGate) => expectedFor('246', '24678', { serviceGate }).withoutMesosLeaderMs,
    );
    expect(all).toBeGreaterThan(majority);
    expect(majority).toBeGreaterThan(own);
    expect(own).toBeGreaterThanOrEqual(16_000);
    expect(expectedFor('246', '24678').withoutMesosLeaderMs).toBe(all);
  });
});

test('five masters to three has one gap, and Mesos waits for the next check of Exhibitor', () => {
  const expected = expectedFor('24678', '246');
  expectNear(expected.unavailableMs, 8000, 1.3);
  expectNear(expected.ifStartRefused?.unavailableMs, 35_000, 1.1);
  expect(expected.withoutMesosLeaderMs).toBeGreaterThan(31_000);
});

test('a change that keeps the quorum costs only elections, whatever Exhibitor answers', () => {
  const replaced = expectedFor('246', '247');
  expect(replaced).toMatchObject({ unavailableMs: 4000, ifStartRefused: { unavailableMs: 4000 } });
  expectNear(replaced.withoutMesosLeaderMs, 20_000, 1.5);
  const rebuilt = expectedFor('246', '', { change: edits({ rebuild: ['10.0.0.2'] }) });
  expect(rebuilt).toMatchObject({ unavailableMs: 0, withoutMesosLeaderMs: 10_000 });
});

test('a full stop lasts until a quorum of masters has restarted, one after the other', () => {
  const expected = expectedFor('246', '467', consenting('allowOutage'));
  expect(expected.unavailableMs).toBeGreaterThan(16_000);
  expect(expected.ifStartRefused?.unavailableMs).toBeGreaterThan(35_000);
  expect(expected.withoutMesosLeaderMs).toBeGreaterThan(expected.unavailableMs);
});

test('a gap includes the time for which a gate watches that nobody leads', () => {
  const { downMs } = supervisedSettings(2000, 0);
  expectNear(expectedFor('246', '467', consenting('allowRenumber')).unavailableMs, downMs + 16_000, 1.2);
});

test.each([
  ['24678', '246', {}],
  ['246', '146', {}],
  ['246', '467', consenting('allowOutage')],
  ['246', '467', consenting('allowRenumber')],
])('from %s to %s, the limit of the run leaves room for an Exhibitor that refuses', (from, to, more) => {
  const { unavailableMs, ifStartRefused } = expectedFor(from, to, more);
  expect(supervisedSettings(2000, unavailableMs).unavailableBudgetMs).toBeGreaterThan(
    5 * (ifStartRefused?.unavailableMs ?? Infinity),
  );
});

test('a plain ensemble has no figures about Mesos or Exhibitor', () => {
  const expected = expectedFor('246', '247', zookeeperRequest);
  expect(expected).not.toHaveProperty('withoutMesosLeaderMs');
  expect(expected).not.toHaveProperty('ifStartRefused');
});

test('steps take as long as in the lab, apart from the allowance for slow installations', () => {
  const { stepMs, supervised } = dcosTraits;
  expectNear(stepMs.update, 47_000, 1.5);
  expectNear(stepMs.install - (supervised?.slowInstallMs ?? 0), 55_000, 1.5);
});

test('the traits keep the fields that the server of the dashboard has given to scripts', () => {
  expect(dcosTraits.supervised).toMatchObject({ mesosStartMs: 10_000, mesosFailoverMs: 10_000 });
});
