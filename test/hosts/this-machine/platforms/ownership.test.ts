// Owners of the files and folders that an install creates. Only root can set them.

import { chmodSync, chownSync, mkdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { ownershipOn } from '../../../../src/platforms/zookeeper/observe/ownership.js';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import { actionContext } from '../../../support/zookeeper/action-context.js';
import { fakeCluster, type FakeCluster, put } from '../../../support/zookeeper/fake-host.js';

const never = new AbortController().signal;
/** `daemon` exists on every Linux, so both hosts know the account. */
const daemon = 1;

let fake: FakeCluster;
beforeEach(() => {
  fake = fakeCluster({ dataDirectory: '{directory}/lib/zookeeper/data' });
});
afterEach(() => fake.remove());

const install = (): Promise<unknown> =>
  zookeeperPlatform(fake.cluster, localTransport()).perform(
    {
      kind: 'install',
      observers: 'unchanged',
      address: '10.0.0.3',
      ensemble: [
        { id: 1, address: '10.0.0.1' },
        { id: 2, address: '10.0.0.3' },
      ],
      stamp: 'run-1/1',
      leftovers: 'refuse',
    },
    actionContext(never),
  );

function ownerAndMode(path: string): string {
  const { uid, mode } = statSync(join(fake.home('10.0.0.3'), path));
  return `${uid} ${(mode & 0o777).toString(8)}`;
}

describe.skipIf(process.getuid?.() !== 0)('new files and folders', () => {
  test('belong to the account of the folder that holds them', async () => {
    const library = join(fake.home('10.0.0.3'), 'lib/zookeeper');
    mkdirSync(library, { recursive: true });
    chmodSync(library, 0o750);
    chownSync(library, daemon, daemon);
    expect(await install()).toMatchObject({ kind: 'done' });
    expect(ownerAndMode('lib/zookeeper/data')).toBe('1 750');
    expect(ownerAndMode('lib/zookeeper/data/myid')).toBe('1 644');
  });

  test('follow another member when the folder belongs to root', async () => {
    const member = fake.home('10.0.0.1');
    put(join(member, 'conf/zoo.cfg'), 'ssl.keyStore.password=secret\n');
    put(join(member, 'lib/zookeeper/data/myid'), '1\n');
    chmodSync(join(member, 'conf/zoo.cfg'), 0o640);
    chmodSync(join(member, 'lib/zookeeper/data'), 0o700);
    for (const path of ['conf', 'conf/zoo.cfg', 'lib/zookeeper/data'])
      chownSync(join(member, path), daemon, daemon);
    expect(await install()).toMatchObject({ kind: 'done' });
    expect(ownerAndMode('lib/zookeeper/data')).toBe('1 700');
    expect(ownerAndMode('lib/zookeeper/data/myid')).toBe('1 644');
    expect(ownerAndMode('conf')).toBe('1 755');
    expect(ownerAndMode('conf/zoo.cfg')).toBe('1 640');
  });
});

test('use the account of a directory service, as another member reports it', async () => {
  const data = 'zookeeper@example.org:domain users 750';
  const stdout = `configurationFolder=root:root 755\nconfiguration=root:root 644\ndata=${data}\nlog=${data}\n`;
  const transport = {
    run: async () => ({ kind: 'exited', status: 0, stdout, stderr: '' }) as const,
    close: async () => undefined,
  };
  const hosts = { cluster: fake.cluster, transport, signal: never };
  expect(await ownershipOn(hosts, ['10.0.0.1'])).toMatchObject({ data, log: data });
});
