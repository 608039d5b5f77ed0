// The soak on real servers: `status` during the run, Ctrl-C, `resume`, `approve` and the dashboard's button.
// @module-tag sweep

import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { reportSchema } from '../../../src/output/report/report.js';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { planSchema } from '../../../src/planner/plan.js';
import { accessibilityFaults } from '../../support/commands/accessibility.js';
import { begin, run, type RunningCommand } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';

let lab: TestLab;
let cluster: readonly string[];

beforeAll(async () => {
  lab = await testLab(['10.0.0.1', '10.0.0.2', '10.0.0.3'], ['10.0.0.25'], null, 2000);
  cluster = ['--cluster', lab.lab.clusterFile];
});
afterAll(() => lab?.end());

function started(...args: readonly string[]): RunningCommand {
  const command = begin(lab.home, args);
  onTestFinished(async () => {
    command.child.kill('SIGTERM');
    await command.end;
  });
  return command;
}

async function expectNewMembers(home: string): Promise<void> {
  const end = await run(home, 'status', ...cluster, '-o', 'json');
  expect(end.status, end.out + end.err).toBe(0);
  const { members, leader, change } = statusSchema.parse(JSON.parse(end.out));
  const addresses = members.map(({ address }) => address);
  expect(addresses).toEqual(['10.0.0.1', '10.0.0.25', '10.0.0.3']);
  expect(addresses).toContain(leader);
  expect(change).toMatchObject({ left: ['10.0.0.2'], joining: [], isFileOutdated: true });
}

async function lastReport() {
  return reportSchema.parse(JSON.parse((await run(lab.home, 'show', '-o', 'json')).out));
}

test('a soak from a plan file is paused, resumed and ended, and status shows the new members', async () => {
  const change = ['--replace', '10.0.0.2=10.0.0.25', '--soak', '1h'];
  const planned = await run(lab.home, 'plan', ...cluster, ...change, '-o', 'json');
  expect(planSchema.parse(JSON.parse(planned.out)).duration?.soakMs).toBe(3_600_000);
  const file = join(lab.home, 'plan.json');
  await writeFile(file, planned.out);
  const applying = started('apply', file, ...cluster, '--yes');
  await applying.says('to end the soak now');
  await Promise.all([expectNewMembers(lab.home), expectNewMembers(join(lab.home, 'other-machine'))]);

  applying.child.kill('SIGINT');
  const { err } = await applying.end;
  expect(err).toContain('at the request of the operator, in the soak');
  expect(err).not.toContain('lists other tasks');
  expect(err.slice(err.indexOf('soak until'))).not.toContain('all checks pass');
  await expectNewMembers(lab.home);

  const resuming = started('resume');
  await resuming.tells(/(5\d min \d\d s left); to end the soak/);
  expect(await run(lab.home, 'approve', '--yes')).toMatchObject({ status: 0 });
  expect(await resuming.end).toMatchObject({ status: 0 });
  const { tasks, approvals } = await lastReport();
  expect(tasks.filter(({ kind }) => kind === 'soak')).toMatchObject([{ result: 'done' }, { result: 'done' }]);
  expect(approvals).toMatchObject([{ id: 'soak', given: { via: 'command' } }]);
});

test('a button of the dashboard ends the soak', async () => {
  const applying = started('apply', ...cluster, '--restart', '10.0.0.1', '--soak', '15m', '--yes');
  const browser = await chromium.launch({ executablePath: '/usr/bin/chromium', args: ['--no-sandbox'] });
  onTestFinished(() => browser.close());
  await applying.says('to end the soak now');
  const watching = started('watch');
  let url = '';
  watching.child.stdout?.on('data', (chunk: Buffer) => (url += chunk.toString()));
  await watching.says('Dashboard of ');
  await expect.poll(() => url).toContain('\n');
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 900 } })).newPage();
  page.setDefaultTimeout(120_000);
  await page.goto(url.trim());
  await page.getByText(/continues by itself in 1\d min/).waitFor();
  expect(await accessibilityFaults(page)).toEqual([]);
  await page.getByLabel('Your name').fill('ana');
  await page.getByRole('button', { name: 'End the soak' }).click();
  expect(await applying.end).toMatchObject({ status: 0 });
  expect((await lastReport()).approvals).toMatchObject([{ given: { by: 'ana', via: 'dashboard' } }]);
});
