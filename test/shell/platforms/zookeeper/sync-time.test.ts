import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import { settingsFor, withSyncTime } from '../../../../src/engine/contract/settings.js';
import { inputFiles } from '../../../support/failed-inputs.js';
import { fakeCluster, put } from '../../../support/zookeeper/fake-host.js';

const fake = fakeCluster({});
afterEach(() => fake.remove());

test('slow-sync: a gate allows the time of a data copy, as set on the members, and of an election', async () => {
  put(join(fake.home('10.0.0.1'), 'conf/zoo.cfg'), inputFiles('slow-sync', 'zk1').zooCfg);
  const platform = zookeeperPlatform(fake.cluster, localTransport());
  const host = await platform.observeHost('10.0.0.1', new AbortController().signal);
  if (host.kind === 'unknown') throw new Error(host.reason);
  const settings = settingsFor(500, 0);
  expect(settings.gateLimitMs).toBe(120_000);
  expect(withSyncTime(settings, host.syncTimeMs ?? null).gateLimitMs).toBe(660_000);
  expect(withSyncTime(settings, 20_000)).toEqual(settings);
});
