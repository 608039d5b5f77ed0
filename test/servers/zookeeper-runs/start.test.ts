// `npm start` as a person sees it, after the set-up: real servers, the dashboard, and commands to continue with.
// @module-tag long

import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, onTestFailed, test } from 'vitest';
import * as z from 'zod';
import { reportSchema } from '../../../src/output/report/report.js';
import { run } from '../../support/commands/command.js';
import { startInTerminal } from '../../support/commands/terminal-command.js';
import { processesOf } from '../../support/zookeeper/temporary-lab.js';

const execute = promisify(execFile);
const root = fileURLToPath(new URL('../../..', import.meta.url));
let home: string;

beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-start-'));
});

afterEach(async () => {
  await rm(home, { recursive: true, force: true });
});

const runSchema = z.object({ state: z.object({ status: z.string() }).nullable() });

test('replaces a member, serves the dashboard until Ctrl-C, and suggests commands that work', async () => {
  const inCheckout = { cwd: root, columns: 110, rows: 40, env: { SUCCESSION_HOME: home } };
  // npm would report Ctrl-C as its exit status.
  const { screen, shows, type, end } = startInTerminal(['node', 'scripts/start.mjs'], inCheckout);
  onTestFailed(() => type('\u0003'));
  await shows(/^Dashboard: http/m);
  const text = async (): Promise<string> => (await screen.lines()).join('\n');
  const { origin, searchParams } = new URL(/^Dashboard: (\S+)/m.exec(await text())?.[1] ?? '');
  const statusOnDashboard = async (): Promise<string | undefined> => {
    const headers = { Authorization: `Bearer ${searchParams.get('token') ?? ''}` };
    const answer = await fetch(`${origin}/api/run`, { headers });
    return runSchema.parse(await answer.json()).state?.status;
  };
  await expect.poll(statusOnDashboard, { timeout: 60_000 }).toBe('running');
  await shows(/^What next\?/m);
  await expect.poll(statusOnDashboard).toBe('finished');
  type('\u0003');
  expect(await end).toBe(0);
  await expect(statusOnDashboard()).rejects.toThrow();
  const transcript = await text();
  expect(transcript).toMatch(/^Succession replaces members[^]*, in about 30 s[^]*^Dashboard: /m);
  expect(transcript).toMatch(/\b0 lost\b[^]*^Everything else: \.\/bin\/succession show [^]*^What next\?/m);
  const report = reportSchema.parse(JSON.parse((await run(home, 'show', '-o', 'json')).out));
  expect(report).toMatchObject({ purpose: 'rehearsal', status: 'finished', verifiedWrites: { lost: 0 } });
  expect(await processesOf(home)).toEqual([]);
  const commands = [...transcript.matchAll(/^ {4}((?:npm|\.\/bin\/succession) .+)$/gm)].map(
    ([, line = '']) => line,
  );
  expect(commands).toHaveLength(3);
  const env = { ...process.env, SUCCESSION_HOME: home };
  for (const command of commands) {
    // Without servers.
    const quick = command.startsWith('npm start')
      ? `${command} --simulate`
      : command.replace(/HOST$/, '--help');
    expect((await execute('bash', ['-c', quick], { cwd: root, env })).stdout).not.toBe('');
  }
});
