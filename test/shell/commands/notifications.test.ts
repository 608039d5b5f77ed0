// Reports during a run: JSON lines on standard error, and notifications. They do not affect the result.

import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { notificationServer } from '../../support/network/local-servers.js';
import { notificationSchema } from '../../../src/engine/journal/notification.js';
import { run } from '../../support/commands/command.js';

const simulate = [
  'rehearse',
  '--current',
  '10.0.0.1,10.0.0.2,10.0.0.3',
  '--replace',
  '10.0.0.2=10.0.0.25',
  '--simulate',
];
let home: string;

beforeEach(async () => {
  home = await mkdtemp(join(tmpdir(), 'succession-notifications-'));
});

afterEach(async () => {
  await rm(home, { recursive: true, force: true });
});

test('--output json: the journal on standard error, the report alone on standard output', async () => {
  const end = await run(home, ...simulate, '-o', 'json', '--verbose');
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({ schema: 'succession.report/1', status: 'finished' });
  const lines = end.err.split('\n').filter((line) => line.startsWith('{'));
  const [name = ''] = await readdir(join(home, 'runs'));
  const journal = (await readFile(join(home, 'runs', name, 'journal.jsonl'), 'utf8')).trim().split('\n');
  expect(lines.filter((line) => line.includes('"seq":'))).toEqual(journal);
  expect(lines.some((line) => line.startsWith('{"kind":"gate-waits",'))).toBe(true);
});

test('a URL that fails twice receives every notification, and a hook that hangs is abandoned', async () => {
  const { url, bodies, close } = await notificationServer([503, 503]);
  const end = await run(home, ...simulate, '--notify-url', url, '--notify-command', 'sleep 600');
  await close();
  expect(end.status, end.err).toBe(0);
  expect(bodies.map((body) => notificationSchema.parse(JSON.parse(body)).event)).toEqual([
    'started',
    'finished',
  ]);
  expect(end.err).toMatch(/'started' .*notify command/);
  expect(end.err).not.toContain('secret');
});
