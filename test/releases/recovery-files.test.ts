// test/fixtures/recovery has the plan and the journal of one recovery of three real servers. Never edit them: every
// later release must read them, and no earlier one may take them for those of another change.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { reportSchema } from '../../src/output/report/report.js';
import {
  acceptedBy,
  checkout,
  firstVersionReleases,
  jsonOf,
  publishedSchema,
  scratchFolder,
  succession,
} from './samples.js';

const folder = join(checkout, 'test/fixtures/recovery');
const planFile = join(folder, 'plan.json');
const plan = jsonOf(readFileSync(planFile, 'utf8'));
const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);

test('the stored recovery fits the published schemas, and its report names the last transaction', async () => {
  expect(publishedSchema('plan').parse(plan)).toMatchObject({ schema: 'succession.plan/2' });
  for (const record of records) publishedSchema('journal-record').parse(record);
  const { run } = z.object({ schema: z.literal('succession.journal/2'), run: z.string() }).parse(records[0]);
  const home = scratchFolder();
  cpSync(folder, join(home, 'runs', run), { recursive: true });

  const report = reportSchema.parse(jsonOf((await succession(home, 'show', '-o', 'json')).out));
  expect(report).toMatchObject({
    status: 'finished',
    recovery: { source: { host: 'zk3' }, gone: ['zk1', 'zk2'] },
  });
  const { status, err } = await succession(home, 'rollback', run);
  expect([status, err]).toEqual([5, expect.stringContaining(`recover --from-backup ${run}`)]);
  expect(err).not.toContain('succession apply');
  for (const format of ['text', 'markdown', 'html']) {
    const { out } = await succession(home, 'show', '--details', '-o', format);
    expect(out).toContain('Kept up to transaction 0x100000005');
    expect(out).not.toMatch(/No write lost|without writes/);
  }
});

test('`verify` refuses its plan', async () => {
  const { status, err } = await succession(scratchFolder(), 'verify', planFile);
  expect([status, err]).toEqual([2, expect.stringContaining('succession recover')]);
});

test.each(firstVersionReleases)('the schemas of release %s refuse both files', (release) => {
  expect([acceptedBy(release, 'plan', plan), acceptedBy(release, 'journal-record', records[0])]).toEqual([
    false,
    false,
  ]);
});
