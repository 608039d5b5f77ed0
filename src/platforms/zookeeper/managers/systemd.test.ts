import { expect, test } from 'vitest';
import { systemdUnit } from './systemd.js';

test.each([
  ['systemctl start zk.service', 'zk.service'],
  ['sudo systemctl --no-block stop --job-mode=ignore-dependencies zk@2; sleep 1', 'zk@2'],
  ['systemctl show -p MainPID zk | cut -d= -f2', 'zk'],
  ['systemctl kill --signal TERM zk', 'zk'],
  ['systemctl daemon-reload', undefined],
  ['/etc/init.d/zookeeper start', undefined],
])('the unit in %s is %s', (command, unit) => {
  expect(systemdUnit(command)).toBe(unit);
});
