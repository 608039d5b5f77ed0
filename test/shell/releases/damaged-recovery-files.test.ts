// test/fixtures/damaged-recovery has the plan and the journal of one recovery of three real servers from a damaged disk.
// Never edit them: every later release must read them, and no earlier one may take that disk for a whole one.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { reportSchema } from '../../../src/output/report/report.js';
import { acceptedBy, checkout, jsonOf, publishedSchema, scratchFolder, succession } from './samples.js';

const folder = join(checkout, 'test/fixtures/damaged-recovery');
const plan = jsonOf(readFileSync(join(folder, 'plan.json'), 'utf8'));
const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);

test('the stored recovery fits the published schemas, and its report says what was given up', async () => {
  expect(publishedSchema('plan').parse(plan)).toMatchObject({ schema: 'succession.plan/4' });
  for (const record of records) publishedSchema('journal-record').parse(record);
  const { run } = z.object({ schema: z.literal('succession.journal/4'), run: z.string() }).parse(records[0]);
  const home = scratchFolder();
  cpSync(folder, join(home, 'runs', run), { recursive: true });

  expect(reportSchema.parse(jsonOf((await succession(home, 'show', '-o', 'json')).out))).toMatchObject({
    status: 'finished',
    recovery: { source: { last: { zxid: '0x100000066' }, integrity: { kind: 'damaged' } } },
  });
  const { out } = await succession(home, 'show', '-o', 'markdown');
  expect(out).toMatch(/Its transactions after 0x100000066, up to 0x10000012d, are given up/);
});

test.each(['db89dd94', 'c547619d', 'ba62f26e'] as const)(
  'the schemas of release %s refuse both files',
  (release) => {
    expect([acceptedBy(release, 'plan', plan), acceptedBy(release, 'journal-record', records[0])]).toEqual([
      false,
      false,
    ]);
  },
);
