// test/fixtures/lost-member has the plan for a half-done change, and the journal of a run that went on without a member. The
// engine wrote both on simulated servers. Never edit them: every later release must read them.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { reportSchema } from '../../../src/output/report/report.js';
import { checkout, jsonOf, publishedSchema, scratchFolder, succession } from './samples.js';

const folder = join(checkout, 'test/fixtures/lost-member');

test('the stored plan for a half-done change has version 2, and is proved again', async () => {
  const file = join(folder, 'half-done-plan.json');
  const plan = publishedSchema('plan').parse(jsonOf(readFileSync(file, 'utf8')));
  expect(plan).toMatchObject({ schema: 'succession.plan/2' });
  const { status, err } = await succession(scratchFolder(), 'verify', file);
  expect(status, err).toBe(0);
});

test('the stored journal has a record of version 2, and its report names the lost member', async () => {
  const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);
  for (const record of records) publishedSchema('journal-record').parse(record);
  expect(records).toContainEqual(
    expect.objectContaining({ kind: 'members-given-up', schema: 'succession.journal/2' }),
  );
  const { run } = z.object({ run: z.string() }).parse(records[0]);
  const home = scratchFolder();
  cpSync(folder, join(home, 'runs', run), { recursive: true });
  const report = reportSchema.parse(jsonOf((await succession(home, 'show', run, '-o', 'json')).out));
  expect(report.status).toBe('finished');
  expect(report.lost?.commands[0]?.command).toContain('--gone 10.0.0.1 --replace 10.0.0.1=NEW_HOST');
});
