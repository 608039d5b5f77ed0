import { expect, test } from 'vitest';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { trialsFolder } from '../../../test/support/run-model/model-run.js';

const trials = trialsFolder();

test('a new member that starts without a list is stopped, and no other server', async () => {
  const fresh = host(25);
  const change = edits({ replace: [{ old: host(2), new: fresh }] });
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, current: ensemble(3), leader: host(3), change }),
  );
  const { servers, platform } = trial.cluster;
  servers.server(fresh).isolated = true;
  const withoutList = { ensemble: [], ages: { processSeconds: 1, listSeconds: 1 } };
  const simulated = { ...platform };
  Object.assign(platform, {
    observeHost: async (...about: Parameters<typeof platform.observeHost>) => {
      const seen = await simulated.observeHost(...about);
      return seen.address === fresh && seen.kind === 'observed' && seen.running
        ? { ...seen, ...withoutList }
        : seen;
    },
  });
  expect(await trial.start()).toMatchObject({ kind: 'stopped', failure: { code: 'wrong-member' } });
  expect(servers.server(fresh).process).toBeNull();
  expect(servers.serving).toHaveLength(3);
});
