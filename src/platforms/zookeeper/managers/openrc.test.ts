// test/hosts/existing-ensembles/openrc.test.ts runs the commands, with the real OpenRC.

import { expect, test } from 'vitest';
import { serverProcess } from '../../../../test/support/zookeeper/server-process.js';
import { commandsSchema } from '../cluster-file/host-keys.js';
import { commandsFor, detectService } from './registry.js';

const scripts = (...names: string[]) => names.map((name) => `/etc/init.d/${name}`);
const probes = [`OpenRC ${scripts('crond', 'kafka', 'supervisord', 'zk', 'zookeeper').join(' ')}`];

test.each([
  [
    'a service beside that of Kafka',
    { environment: ['RC_SVCNAME=zk'], initScripts: scripts('kafka', 'zk') },
    'OpenRC, as the service zk',
  ],
  [
    'a service whose status fails',
    { environment: ['RC_SVCNAME=zookeeper'] },
    'OpenRC, as the service zookeeper',
  ],
  [
    'a server whose environment was cleared',
    { initScripts: scripts('kafka', 'zookeeper') },
    'OpenRC, as the service zookeeper',
  ],
  ['a stopped server', { pid: 0, initScripts: scripts('zookeeper') }, 'OpenRC, as the service zookeeper'],
  [
    'a server that cron has started',
    { environment: ['RC_SVCNAME=crond'] },
    '/opt/zookeeper/bin/zkServer.sh, by hand. After a reboot, nothing starts it',
  ],
  [
    'a server of a supervisord that OpenRC runs',
    {
      environment: ['RC_SVCNAME=supervisord', 'SUPERVISOR_PROCESS_NAME=zk'],
      ancestors: ['88 / /usr/bin/supervisord '],
    },
    'supervisord, as zk:zk',
  ],
  [
    'a script that is not for openrc-run',
    { environment: ['RC_SVCNAME=zookeeper-server'], initScripts: scripts('zookeeper-server') },
    '/etc/init.d/zookeeper-server',
  ],
  [
    'a host that OpenRC has not booted',
    { probes: ['OpenRC '], initScripts: scripts('zookeeper') },
    '/etc/init.d/zookeeper',
  ],
])('on a host with OpenRC: %s', (_, changes, description) => {
  const service = detectService(serverProcess({ probes, ...changes }));
  expect(service).toMatchObject({ description });
  expect(commandsSchema.safeParse(commandsFor(service, '/zoo.cfg')).error).toBeUndefined();
});
