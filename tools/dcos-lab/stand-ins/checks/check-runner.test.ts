import { expect, test } from 'vitest';
import { judgeChecks } from '../../../../src/platforms/dcos/observe/services/node-checks.js';
import { runChecks } from './check-runner.js';
import type { NodeCheck } from './node-checks.js';

const master = { role: 'master', version: '1.13.9' } as const;
const agent = { role: 'agent', version: '1.13.9' } as const;

test.each([
  ['1.11.12', { status: 0, checks: {} }],
  ['1.12.5', { status: 0, checks: {} }],
  ['1.13.9', { checks: ['cluster: Check not found'] }],
])('%s: an unknown name runs no check, which is a success', async (version, report) => {
  const { exitStatus, stdout } = await runChecks({ role: 'master', version }, [
    'check',
    'node-poststart',
    'cluster',
  ]);
  expect(exitStatus).toBe(0);
  expect(JSON.parse(stdout)).toMatchObject(report);
});

test('there are no cluster checks', async () => {
  const report = await runChecks(agent, ['check', 'cluster']);
  expect([report.exitStatus, JSON.parse(report.stdout)]).toEqual([0, { status: 0, checks: {} }]);
});

test('a host without DC/OS fails its checks, and prints their names', async () => {
  const names = ['ip_detect_script', 'mesos_agent_registered_with_masters'];
  const report = await runChecks(agent, ['check', 'node-poststart', ...names]);
  expect(report.exitStatus).toBe(2);
  expect(Object.keys((JSON.parse(report.stdout) as { checks: object }).checks)).toEqual(names);
});

test.each([
  ['check', '--list', 'node-poststart'],
  ['check', 'node-poststart', '--list'],
])('the list names the checks of a role: %s %s %s', async (...args) => {
  const listed = await runChecks(master, args);
  expect(Object.keys(JSON.parse(listed.stdout) as object)).toContain('mesos_master_replog_synchronized');
});

test('an unknown type is an error', async () => {
  expect(await runChecks(master, ['check', 'node'])).toMatchObject({ exitStatus: 1, stdout: '' });
});

test.each([
  ['1.11.12', 'dcos-diagnostics', 3],
  ['1.13.9', 'dcos-check-runner', 0],
] as const)('%s: a check that cannot be executed hides the others', async (version, tool, status) => {
  const checks: readonly NodeCheck[] = [
    { name: 'tar', description: '', perform: () => ({ output: '', status: 0 }) },
    { name: 'xz', description: '', perform: () => Promise.reject(new Error('no such file')) },
  ];
  const { exitStatus, stdout } = await runChecks(
    { role: 'master', version },
    ['check', 'node-poststart'],
    checks,
  );
  expect(exitStatus).toBe(status);
  expect(judgeChecks(tool, exitStatus, stdout).faults).toEqual(['could not run xz: no such file']);
});
