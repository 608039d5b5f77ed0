import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  fakeCluster,
  fakePlatform,
  observed,
  put,
  runningMember,
} from '../../../test/support/zookeeper/fake-host.js';
import { adminPlaceIn } from '../../clients/zookeeper/admin-server.js';
import { localTransport } from '../../remote/local.js';
import { observeHost } from './observe-host.js';

test.each([
  ['1\nzk1 in rack 4\n', 1],
  ['1\r\n', 1],
  ['+01', 1],
  // ZooKeeper ends: "serverid 1  is not a number".
  ['1 \n', null],
  ['\n1\n', null],
])('myid is read as ZooKeeper reads it: %j', async (text, id) => {
  const { platform, home } = fakePlatform();
  put(join(home('10.0.0.1'), 'data/myid'), text);
  expect(await observed(platform, '10.0.0.1')).toMatchObject({ serverId: id });
});

test.each([
  ['the Java options of the process', '', { port: 18_081, isSecure: true }],
  ['zoo.cfg, which has priority', 'admin.serverPort=18082', { port: 18_082, isSecure: true }],
])('the admin server is where it is by %s', async (_, line, place) => {
  const fake = fakeCluster({});
  onTestFinished(fake.remove);
  const options = ['-Dzookeeper.admin.serverPort=18081', '-Dzookeeper.admin.forceHttps=true'];
  const server = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)', '--', ...options]);
  onTestFinished(() => void server.kill('SIGKILL'));
  const text = runningMember(fake, '10.0.0.1');
  put(join(fake.home('10.0.0.1'), 'conf/zoo.cfg'), `${text}\n${line}`);
  put(join(fake.home('10.0.0.1'), 'run'), `${server.pid}\n`);
  const hosts = { cluster: fake.cluster, transport: localTransport(), signal: new AbortController().signal };
  const seen = await observeHost(hosts, '10.0.0.1');
  expect(seen.kind === 'observed' && adminPlaceIn(seen.settings)).toMatchObject(place);
});
