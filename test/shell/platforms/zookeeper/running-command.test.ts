import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { fakePlatform, put, runningMember } from '../../../support/zookeeper/fake-host.js';

const address = '10.0.0.1';
const context = actionContext(new AbortController().signal);

/** A script would wait 10 s for the command, and 100 s for the lock of an earlier script. */
const withoutWaits: Transport = {
  ...localTransport(),
  run: (host, command, options) =>
    localTransport().run(host, `sleep() { :; }; flock() { :; }\n${command}`, options),
};

test('a command of --while-stopped that still runs is named, and no server starts until it has ended', async () => {
  const fake = fakePlatform();
  runningMember(fake, address);
  const onHost = (name: string) => join(fake.home(address), name);
  const start = () =>
    zookeeperPlatform(fake.cluster, withoutWaits).perform(
      { kind: 'start', address, replicas: 'keep' },
      context,
    );
  const earlier = fake.platform.perform(
    {
      kind: 'restart',
      address,
      ensemble: fake.cluster.ensemble,
      stamp: 'run-1/1',
      isInUse: false,
      change: { kind: 'none' },
      whileStopped:
        'cd {directory}; echo $$ >pid; touch begun; until [ -e end ]; do sleep 0.02; done; exit 1',
    },
    context,
  );
  try {
    await expect.poll(() => existsSync(onHost('begun')), { timeout: 30_000 }).toBe(true);
    const pid = readFileSync(onHost('pid'), 'utf8').trim();
    expect(await start()).toMatchObject({
      kind: 'failed',
      reason: expect.stringMatching(`still runs on ${address} \\(processes ${pid}[ \\d]*: sh`) as string,
      remedy: expect.stringContaining(`sudo kill ${pid}`) as string,
    });
    expect(existsSync(onHost('run'))).toBe(false);
  } finally {
    put(onHost('end'), '');
    await earlier;
  }
  expect(await start()).toMatchObject({ kind: 'done' });
});
