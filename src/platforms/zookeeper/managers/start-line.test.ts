import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { standInProgram } from '../../../../test/support/stand-in-program.js';
import { commandLineForHost } from '../../../servers/host/connections/command-line-for-host.js';
import { processCommands } from './commands.js';
import { bareStart } from './start-line.js';
import { unitService } from './systemd.js';

test('the start of a service manager loses the wait for its process, and keeps its reset', () => {
  const control = { start: 'sv start zk', stop: 'sv stop zk', running: 'pgrep java' };
  expect(bareStart(processCommands({ ...control, afterCrash: { kind: 'restarts' } }))).toEqual([
    'sv start zk',
  ]);
  expect(bareStart(control)).toEqual(['sv start zk']);
  const unit = unitService('zk.service', { installer: '', serviceFile: '' }, () => 'pgrep java');
  expect(bareStart(unit.commands('/etc/zoo.cfg'))).toEqual([
    'systemctl stop --job-mode=ignore-dependencies zk.service',
    'case $(systemctl show -p NeedDaemonReload zk.service) in *=yes) systemctl daemon-reload ;; esac; systemctl start zk.service',
  ]);
});

test('a plain command has the login of the cluster file', () => {
  const ssh = { configFile: '/my hosts', user: 'ops', port: 2222, sudo: 'passwordless' } as const;
  expect(commandLineForHost({ transport: 'ssh', ssh }, 'zk2', 'docker start zk')).toBe(
    "ssh -F '/my hosts' -l ops -p 2222 zk2 sudo docker start zk",
  );
});

test.each(['none', 'passwordless', 'password'] as const)(
  'a script of several lines is one line, and all of it runs with the rights of sudo: %s',
  (sudo) => {
    standInProgram('ssh', '[ "$1" != -t ] || shift; shift; exec sh -c "$*"');
    standInProgram('sudo', 'RIGHTS=root exec "$@"');
    const script = `text='a\\nb  100%s'\nprintf '%s|' "$text" "it's" "$RIGHTS"`;
    const line = commandLineForHost({ transport: 'ssh', ssh: { sudo } }, 'zk2', script);
    expect(line).not.toContain('\n');
    expect(execFileSync('sh', ['-c', line], { encoding: 'utf8' })).toBe(
      `a\\nb  100%s|it's|${sudo === 'none' ? '' : 'root'}|`,
    );
  },
);
