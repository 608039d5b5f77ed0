// What a person sees in a terminal, from the start of an ensemble to the end of a change.
// @module-tag sweep

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import {
  startInTerminal,
  type TerminalCommand,
  withoutTimes,
} from '../../support/commands/terminal-command.js';

const bin = fileURLToPath(new URL('../../../bin', import.meta.url));
const change = ['--replace', 'zk2=zk4'];
let home: string;
/** The variable that `lab up` tells the person to set. */
let cluster: Readonly<Record<string, string>> = {};

beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-terminal-'));
});

afterAll(async () => {
  await succession('lab', 'down').end;
  await rm(home, { recursive: true });
});

/** In a window of 80 × 24. */
function succession(...args: readonly string[]): TerminalCommand {
  const path = `${bin}:${process.env['PATH'] ?? ''}`;
  const env = { SUCCESSION_HOME: join(home, 'state'), PATH: path, ...cluster };
  return startInTerminal(['succession', ...args], { cwd: home, env });
}

/** The screen without what differs between two runs. Lines that were broken for the window are joined. */
async function textOf({ screen }: TerminalCommand): Promise<string> {
  const lines = (await screen.lines()).join('\n').replaceAll(/\n {9,}/g, ' ');
  return `${withoutTimes(lines.split('\n'))
    .join('\n')
    .replaceAll(home, 'HOME')
    .replaceAll(
      /started\s+by\s+\S+\s+at\s+DATE\s+UTC,\s+ZooKeeper\s+\S+\s+succession\s+\S+\s+\(commit[^)]+\)\./g,
      'started by USER …',
    )
    .replaceAll(/\b127(?:\.\d+){3}\b/g, 'LOOPBACK')
    .replaceAll(/\b3\.\d+\.\d+\b/g, 'VERSION')
    .replaceAll(/(leader|follower|epoch) \d+/g, '$1 N')
    .replaceAll(/\d+ acknowledged/g, 'N acknowledged')
    // A member that led first and was restarted has a second log.
    .replaceAll(/\d+ MB/g, 'N MB')
    .replaceAll(/^Service .*$/gm, 'Service …')}\n`;
}

/** Waits for the end of the command. Its whole output must fit into the window, with the prompt below it. */
async function expectScreen(name: string, command: TerminalCommand): Promise<void> {
  expect(await command.end).toBe(0);
  expect((await command.screen.lines()).length).toBeLessThan(24);
  await expect(await textOf(command)).toMatchFileSnapshot(`../../golden/terminal/${name}.txt`);
}

/** On a busy machine zk3 can start too late for the first election. It wins the next one. */
async function untilLeads(member: string): Promise<void> {
  for (;;) {
    const status = succession('status');
    const isWhole = (await status.end) === 0;
    const text = (await status.screen.lines()).join('\n');
    const leader = /(\S+) leads$/m.exec(text)?.[1];
    if (isWhole && text.includes('The ensemble tolerates 1 failure') && leader === member) return;
    if (leader === undefined || leader === member) continue;
    await succession('lab', 'kill', leader).end;
    await succession('lab', 'start', leader).end;
  }
}

test('a change from the first look at the cluster to the last', async () => {
  const members = ['--platform', 'zookeeper', '--ensemble', '1:zk1,2:zk2,3:zk3', '--spare', 'zk4'];
  const up = succession('lab', 'up', ...members, '--tick', '300');
  expect(await up.end).toBe(0);
  const [, file = ''] = /export SUCCESSION_CLUSTER=(\S+)/.exec((await up.screen.lines()).join('\n')) ?? [];
  cluster = { SUCCESSION_CLUSTER: file };
  await untilLeads('zk3');
  await expectScreen('lab', succession('lab', 'status'));
  await expectScreen('status', succession('status'));
  await expectScreen('plan', succession('plan', ...change));

  const apply = succession('apply', ...change);
  await apply.shows(/\[y\/N\]/);
  await expect(await textOf(apply)).toMatchFileSnapshot('../../golden/terminal/question.txt');
  apply.type('y\r');
  await apply.shows(/✔ +fence/);
  expect(await apply.end).toBe(0);
  await expect(await textOf(apply)).toMatchFileSnapshot('../../golden/terminal/apply.txt');

  await expectScreen('status-after', succession('status'));
});
