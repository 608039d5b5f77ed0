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
  {
    name: 'kubernetes-replicas',
    version: 8,
    titles: ['add kafka-zookeeper-1 and kafka-zookeeper-2, ids 2 and 3'],
  },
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

/** The report of a run in test/fixtures, as text. */
async function shown(name: string, run: string): Promise<string> {
  const home = scratchFolder();
  cpSync(join(checkout, 'test/fixtures', name), join(home, 'runs', run), { recursive: true });
  return (await succession(home, 'show')).out.replaceAll(/\s+/g, ' ');
}

test('a recovery on Kubernetes has the version 8, and its report opens', async () => {
  const plan = jsonOf(readFileSync(join(checkout, 'test/fixtures/kubernetes-recovery/plan.json'), 'utf8'));
  expect(publishedSchema('plan').parse(plan)).toMatchObject({ schema: 'succession.plan/8' });
  expect(await shown('kubernetes-recovery', '20261230-084132-2321')).toContain(
    'Kept up to transaction 0x200000010',
  );
});

test('a run that was resumed with --force after the loss of all data does not report that no write is lost', async () => {
  const report = await shown('kubernetes-forced', '20261230-084620-5e69');
  expect(report).toContain('64 earlier ones were not');
  expect(report).not.toContain('No write lost');
});
