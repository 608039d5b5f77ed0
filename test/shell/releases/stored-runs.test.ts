// These folders of test/fixtures have the plan and the journal of one run on real servers. Never edit them: every later
// release must read them, and no earlier one may take them for those of a plain restart.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import * as z from 'zod';
import { reportSchema } from '../../../src/output/report/report.js';
import {
  acceptedBy,
  checkout,
  firstVersionReleases,
  jsonOf,
  publishedSchema,
  scratchFolder,
  succession,
} from './samples.js';

describe.each([
  { name: 'reboot', version: 3, titles: [expect.stringMatching(/^reboot /)] },
  { name: 'restart-first', version: 5, titles: ['restart 10.0.0.3', 'restart 10.0.0.2'] },
  { name: 'move', version: 6, titles: ['move zk1 to m4, id 1'] },
  { name: 'turn-reconfig-on', version: 6, titles: ['restart zk1, zk2 and zk3 with reconfigEnabled=true'] },
  { name: 'kubernetes', version: 7, titles: ['restart zk-0, zk-1 and zk-2'] },
])('$name', ({ name, version, titles }) => {
  const folder = join(checkout, 'test/fixtures', name);
  const planFile = join(folder, 'plan.json');
  const plan = jsonOf(readFileSync(planFile, 'utf8'));
  const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);

  test('the stored run fits the published schemas, and its report opens', async () => {
    expect(publishedSchema('plan').parse(plan)).toMatchObject({ schema: `succession.plan/${version}` });
    for (const record of records) publishedSchema('journal-record').parse(record);
    const { run } = z
      .object({ schema: z.literal(`succession.journal/${version}`), run: z.string() })
      .parse(records[0]);
    const home = scratchFolder();
    cpSync(folder, join(home, 'runs', run), { recursive: true });

    const report = reportSchema.parse(jsonOf((await succession(home, 'show', '-o', 'json')).out));
    expect(report).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
    expect(report.stages.map(({ title }) => title)).toEqual(titles);
  });

  test('`verify` proves its plan', async () => {
    const { status, err } = await succession(scratchFolder(), 'verify', planFile);
    expect(status, err).toBe(0);
  });

  test.each(firstVersionReleases)('the schemas of release %s refuse both files', (release) => {
    expect([acceptedBy(release, 'plan', plan), acceptedBy(release, 'journal-record', records[0])]).toEqual([
      false,
      false,
    ]);
  });
});
