// The command that a plan prints last works as it is.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { notReady } from '../../engine/contract/host-problem.js';
import { giveUpOption } from '../../engine/contract/kept-disk.js';
import { main } from '../main.js';
import { processTerminal } from '../terminal/terminal.js';
import { withVariants } from './next-command.js';

let home: string;
beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-next-'));
});
afterAll(() => rm(home, { recursive: true }));

async function command(...args: readonly string[]) {
  let out = '';
  const terminal = { ...processTerminal(), out: (text: string) => void (out += text), err: () => undefined };
  const status = await main(args, terminal);
  return { status, next: out.trimEnd().split('\n').at(-1)?.trim().split(' ').slice(1) ?? [] };
}

test('after a plan without a cluster it rehearses the same change', async () => {
  const members = ['--platform', 'zookeeper', '--ensemble', '1:zk1,2:zk2,3:zk3'];
  const plan = await command('plan', ...members, '--replace', 'zk2=zk4', '--home', home, '-o', 'text');
  expect(plan).toMatchObject({
    status: 0,
    next: ['rehearse', ...members, '--replace', 'zk2=zk4', '--home', home, '--zookeeper', '3.8'],
  });
  expect((await command(...plan.next, '--simulate')).status).toBe(0);
});

test('a refusal that options lift has the whole command with them', () => {
  const apply = new Command()
    .command('apply')
    .option('--rebuild <A>')
    .parse(['--rebuild', 'zk1'], { from: 'user' });
  const offeredOptions = ['zk1', 'zk2'].map(giveUpOption);
  const problem = { kind: 'not-ready', failure: notReady([], ''), offeredOptions, message: '' } as const;
  const whole = expect.stringMatching(
    / apply --rebuild zk1 --give-up-disk zk1 --give-up-disk zk2$/,
  ) as string;
  expect(withVariants({ kind: 'failed', problem }, apply)).toMatchObject({
    problem: { failure: { commands: [{ command: whole }] } },
  });
});

test('after a refusal it plans the change with the consent that helps', async () => {
  const change = ['--current', '10.0.0.1,10.0.0.2,10.0.0.3', '--replace', '10.0.0.3=10.0.0.15'];
  const refused = await command('plan', ...change, '--details', '--home', home);
  expect(refused).toMatchObject({ status: 3, next: ['plan', ...change, '--home', home, '--allow-rebuild'] });
  expect((await command(...refused.next)).status).toBe(0);
});

test('the rehearsal gets the version that the plan has assumed, unless an option names one', async () => {
  const change = [
    '--current',
    '10.0.0.1,10.0.0.2,10.0.0.3',
    '--replace',
    '10.0.0.2=10.0.0.25',
    '--home',
    home,
  ];
  expect((await command('plan', ...change)).next.slice(-2)).toEqual(['--zookeeper', '3.4.8']);
  expect((await command('plan', ...change, '--dcos', '2.1.2')).next).not.toContain('--zookeeper');
});
