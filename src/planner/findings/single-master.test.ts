import { expect, test } from 'vitest';
import { dcosRequest, edits } from '../../../test/support/run-model/plan-request.js';
import { sortedEnsemble } from '../../model/ensemble.js';
import { makePlan } from '../plan-change.js';
import type { PlanRequest } from '../request.js';

const hosts = (digits: string) => digits.split('').map((digit) => `10.0.0.${digit}`);

function findingsOf(from: string, to: string, more: Partial<PlanRequest> = {}) {
  const result = makePlan({
    ...dcosRequest,
    current: sortedEnsemble(hosts(from)),
    change: { kind: 'target', addresses: hosts(to) },
    ...more,
  });
  return result.kind === 'invalid' ? result.findings : result.plan.findings;
}

const impossible =
  /newer ZooKeeper|--upgrade-to|reconfigEnabled|zoo\.cfg|Plan for three|highest ones|explicit/;

test.each([
  ['one to three', '2', '246', {}, /quorum of 2/],
  ['one to three, with addresses that would change its id', '6', '246', {}, /quorum of 2/],
  ['three to one', '246', '2', {}, /quorum of 1/],
  ['three to the last one', '246', '6', {}, /quorum of 1/],
  ['a replacement', '2', '4', {}, /only copy/],
  ['a replacement through spares', '2', '4', { spares: hosts('89') }, /only copy/],
  ['a rebuild', '2', '', { change: edits({ rebuild: hosts('2') }) }, /only copy/],
])('%s is refused because of the log of Mesos', (_, from, to, more, reason) => {
  const findings = findingsOf(from, to, more);
  const errors = findings.filter(({ severity }) => severity === 'error');
  expect(errors).toHaveLength(1);
  expect(errors[0]?.message).toMatch(reason);
  expect(errors[0]?.message).toContain('Mesos');
  expect(errors[0]?.remedy).toContain('new cluster');
  for (const { remedy } of findings) {
    expect(remedy).not.toMatch(impossible);
    expect(remedy).not.toMatch(/--spare|--add|consent|Instead of/);
  }
});

test.each([
  ['a rebuild with two faults', '246', '', { change: edits({ rebuild: hosts('2') }), faults: 2 }],
  ['a ZooKeeper that DC/OS does not have', '246', '247', { zookeeper: '3.5.5' }],
  ['a reconfiguration', '246', '247', { reconfigure: true }],
  ['a reconfiguration of a later ZooKeeper', '246', '247', { reconfigure: true, zookeeper: '3.5.5' }],
])('the refusal of %s advises nothing that DC/OS does not allow', (_, from, to, more) => {
  const errors = findingsOf(from, to, more).filter(({ severity }) => severity === 'error');
  expect(errors).not.toEqual([]);
  for (const { remedy } of errors) expect(remedy).not.toMatch(impossible);
});
