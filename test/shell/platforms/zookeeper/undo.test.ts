// What a rollback does on a host after a step that was not completed.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { RestartAction } from '../../../../src/engine/contract/action.js';
import { long } from '../../../support/all-cases.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { fakePlatform, observed, put, runningMember } from '../../../support/zookeeper/fake-host.js';

const never = new AbortController().signal;
const address = '10.0.0.1';

test('a rollback brings back the zoo.cfg that the command has removed', long, async () => {
  const fake = fakePlatform();
  const zooCfg = runningMember(fake, address);
  const restart: RestartAction = {
    kind: 'restart',
    address,
    ensemble: fake.cluster.ensemble,
    stamp: 'run-1/1',
    isInUse: false,
    change: { kind: 'none' },
    whileStopped: 'rm {directory}/conf/zoo.cfg',
  };
  expect(await fake.platform.perform(restart, actionContext(never))).toMatchObject({ kind: 'failed' });
  const back: RestartAction = {
    ...restart,
    stamp: 'run-1/2',
    change: { kind: 'restore', savedBy: 'run-1/1' },
    whileStopped: null,
  };
  expect(await fake.platform.perform(back, actionContext(never))).toMatchObject({ kind: 'done' });
  expect(readFileSync(join(fake.home(address), 'conf/zoo.cfg'), 'latin1')).toBe(zooCfg);
  expect(await observed(fake.platform, address)).toMatchObject({ running: true });
});

test('the files of a second server are removed, and the member keeps its own', async () => {
  const fake = fakePlatform();
  runningMember(fake, address);
  const data = join(fake.home(address), 'data');
  put(join(data, 'succession.seed/version-2/snapshot.1'), 'copy');
  await fake.platform.seeds?.removeBeside(address, never);
  expect(existsSync(join(data, 'succession.seed'))).toBe(false);
  expect(readFileSync(join(data, 'version-2/log.1'), 'utf8')).toBe('precious');
  expect(await observed(fake.platform, address)).toMatchObject({ running: true });
});
