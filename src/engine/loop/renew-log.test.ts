// Before its first step, a run renews the leader's recent transactions where the release needs that.
// test/servers/zookeeper-runs/former-observer.test.ts shows the fault on real servers.

import { expect, test } from 'vitest';
import { host } from '../../../test/support/run-model/model-plans.js';
import { trialsFolder } from '../../../test/support/run-model/model-run.js';
import { planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';

const trials = trialsFolder();

test.each([
  ['3.9.3', [true], ['renew on 3', 'step', 'step', 'step']],
  ['3.9.3', [false, true], ['renew on 3', 'step', 'renew on 3', 'step', 'step']],
  ['3.9.4', [], ['step', 'step', 'step']],
  ['3.4.14', [], ['step', 'step', 'step']],
])('a restart of %s, if the renewals succeed as in %j', async (zookeeper, answers, expected) => {
  const current = [1, 2, 3].map((id) => ({ id, address: host(id) }));
  const change = { kind: 'restart', members: [], work: {} } as const;
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, zookeeper, current, leader: host(3), change }),
  );
  const [events, left]: [string[], boolean[]] = [[], [...answers]];
  trial.cluster.writeProbe.renewLog = async (addresses) => {
    events.push(`renew on ${addresses.length}`);
    return left.shift() ?? false;
  };
  trial.onRecord = ({ kind }) => {
    if (kind === 'step-intent') events.push('step');
  };
  expect(await trial.start()).toEqual({ kind: 'finished' });
  expect(events).toEqual(expected);
});
