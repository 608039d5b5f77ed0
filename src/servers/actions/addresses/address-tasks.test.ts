import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testDns } from '../../../../test/support/dcos/dns-server.js';
import { testTask } from '../../../../test/support/dcos/task-context.js';
import { edits, planFrom, zookeeperRequest } from '../../../../test/support/run-model/plan-request.js';
import type { TaskAnswer } from '../../../engine/contract/task-question.js';
import { lastingConnectionString } from '../../../planner/client-impact.js';
import { quote } from '../../../remote/quote.js';
import type { AddressSettings } from './address-settings.js';
import { finalAddressTasks, handoverTasks } from './address-tasks.js';

const plan = planFrom({
  ...zookeeperRequest,
  current: [1, 2, 3].map((id) => ({ id, address: `10.0.0.${id}` })),
  change: edits({ replace: [1, 2, 3].map((id) => ({ old: `10.0.0.${id}`, new: `10.0.1.${id}` })) }),
});

function handover(settings: AddressSettings | null, haveNoClients = false) {
  const addressing = settings && ({ settings, key: 'clients', noun: 'member' } as const);
  const clients = { addressing, haveNoClients: () => Promise.resolve(haveNoClients) };
  const [task, ...others] = plan.stages.flatMap((stage) => handoverTasks(plan, stage, clients));
  if (task === undefined || others.length > 0) throw new Error('a plan has one handover');
  return { task, addressing };
}

test('no wait without clients, or with --clients-ready', async () => {
  const { context } = testTask();
  expect((await handover(null).task.check(context)).kind).toBe('to-do');
  expect((await handover(null, true).task.check(context)).kind).toBe('done');
  expect((await handover(null).task.check({ ...context, areClientsReady: true })).kind).toBe('done');
});

test.each<[TaskAnswer, string]>([
  [{ kind: 'approved', by: 'ops' }, 'done'],
  [{ kind: 'declined', by: 'ops' }, 'refused'],
  [{ kind: 'unanswered' }, 'refused'],
])('only a yes ends the wait: %o', async (answer, kind) => {
  const { task } = handover(null);
  const context = { ...testTask().context, ask: () => Promise.resolve(answer) };
  await task.perform(context);
  expect((await task.check(context)).kind).toBe(kind);
});

test('the hook gets a string for the whole run, and at the end the final one', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-hook-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const said = join(folder, 'said');
  const hook = `echo "$SUCCESSION_MOMENT $SUCCESSION_CONNECTION_STRING" >>${quote(said)}`;
  const { task: first, addressing } = handover({ names: [], hook });
  const { context } = testTask();
  for (const task of [first, ...finalAddressTasks(plan, plan.stages, addressing)]) {
    expect((await task.check(context)).kind).toBe('to-do');
    await task.perform(context);
    expect((await task.check(context)).kind).toBe('done');
  }
  expect(readFileSync(said, 'utf8').trim().split('\n')).toEqual([
    `handover ${lastingConnectionString(plan)}`,
    'end 10.0.1.1:2181,10.0.1.2:2181,10.0.1.3:2181',
  ]);
});

test('a hook that fails is no consent', async () => {
  const { task } = handover({ names: [], hook: 'exit 1' });
  const { context } = testTask();
  expect((await task.perform(context)).kind).toBe('failed');
  expect((await task.check(context)).kind).toBe('to-do');
});

test('a DNS name must lead to a new member that serves already', async () => {
  const [firstNew = '', , lastNew = ''] = plan.stages.flatMap(({ fresh }) => fresh);
  let answer = ['10.0.0.1', lastNew];
  const dns = await testDns(() => answer);
  onTestFinished(dns.end);
  const { task } = handover({ server: dns.server, names: ['zk.example'] });
  expect((await task.check(testTask().context)).kind).toBe('to-do');
  answer = ['10.0.0.1', firstNew];
  expect((await task.check(testTask().context)).kind).toBe('done');
});
