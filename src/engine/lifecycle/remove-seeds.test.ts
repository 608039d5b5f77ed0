import { expect, test } from 'vitest';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { trialsFolder } from '../../../test/support/run-model/model-run.js';
import { discardSeeds } from './remove-seeds.js';

const trials = trialsFolder();

test.each(['abandon', 'rollback'])('%s removes the second server beside a member', async (way) => {
  const change = edits({ rebuild: [host(2)] });
  const trial = await trials.of(
    planFrom({ ...zookeeperRequest, current: ensemble(3), leader: host(3), change }),
  );
  const { servers, platform } = trial.cluster;
  servers.server(host(2)).isolated = true;
  expect(await trial.start()).toMatchObject({ failure: { code: 'seed-failed' } });
  const removed: string[] = [];
  Object.assign(platform.seeds ?? {}, {
    removeBeside: async (address: string) => void removed.push(address),
  });
  if (way === 'abandon') await discardSeeds(platform, await trial.state(), trial.signal);
  else await trial.rollback();
  expect(removed).toEqual([host(2)]);
  expect(servers.serving).toHaveLength(3);
});
