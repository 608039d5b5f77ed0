import { assert, expect, test } from 'vitest';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { afterAction, trialsFolder } from '../../../test/support/run-model/model-run.js';

const trials = trialsFolder();

test('a member whose host answers is not given up as gone', async () => {
  const change = edits({ replace: [{ old: host(2), new: host(25) }] });
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, current: ensemble(3), leader: host(3), change }),
  );
  afterAction(trial, `seed ${host(25)}`, () => trial.cluster.servers.halt(host(1)));
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'member-down' } });
  const end = await trial.resume({ address: host(1), condition: 'gone' });
  assert(end.kind === 'refused');
  expect(end.failure.message).toContain('but it answers');
});
