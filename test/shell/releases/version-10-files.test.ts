// test/fixtures/ended-sessions is `recover --from-file` on real servers, with the operator's host and folder renamed.
// Never edit it: every later release must read it, and no earlier one may resume it and keep the sessions.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { acceptedBy, checkout, jsonOf, publishedSchema, scratchFolder, succession } from './samples.js';

test('the stored restore that has ended the sessions opens, and the schemas of 0.4.0 refuse it', async () => {
  const folder = join(checkout, 'test/fixtures/ended-sessions');
  const plan = jsonOf(readFileSync(join(folder, 'plan.json'), 'utf8'));
  const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);
  expect(publishedSchema('plan').parse(plan)).toMatchObject({ schema: 'succession.plan/10' });
  for (const record of records) publishedSchema('journal-record').parse(record);
  const home = scratchFolder();
  cpSync(folder, join(home, 'runs', z.object({ run: z.string() }).parse(records[0]).run), {
    recursive: true,
  });
  expect((await succession(home, 'show', '-o', 'markdown')).out).toContain(
    'ended 1 session, with 1 ephemeral znode',
  );

  expect([
    acceptedBy('126289b4', 'plan', plan),
    acceptedBy('126289b4', 'journal-record', records[0]),
  ]).toEqual([false, false]);
});
