// test/fixtures/recovery has the plan and the journal of one recovery of three real servers. Never edit them: every
// later release must read them, and no earlier one may take them for those of another change.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { Journal } from '../../../src/engine/journal/journal.js';
import { runFolder } from '../../../src/engine/journal/run-folder.js';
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

/** The stored recovery, as if it had stopped after its first `count` records. */
async function stoppedAfter(count: number): Promise<{ readonly home: string; readonly run: string }> {
  const { run } = z.object({ run: z.string() }).parse(records[0]);
  const home = scratchFolder();
  const { path, journal: file } = runFolder(home, run);
  cpSync(folder, path, { recursive: true });
  const lines = readFileSync(file, 'utf8').split('\n');
  writeFileSync(file, `${lines.slice(0, count).join('\n')}\n`);
  const journal = await Journal.continue(file, { now: Date.now, onRecord: () => undefined });
  const failure = {
    code: 'start-all',
    responsible: 'cluster',
    message: 'm',
    seen: [],
    expected: 'e',
    next: [],
  } as const;
  await journal.append({ kind: 'run-stopped', failure });
  await journal.close();
  return { home, run };
}

test.each([
  ['before its first stop', 4, true],
  ['at the start of the servers', 19, false],
])(
  'a recovery that has stopped %s lists its new hosts, and offers only what works',
  async (_, count, canRollBack) => {
    const { home, run } = await stoppedAfter(count);
    const report = reportSchema.parse(jsonOf((await succession(home, 'show', '-o', 'json')).out));
    expect
      .soft(report.hosts.map(({ address }) => address).toSorted())
      .toEqual(['zk1', 'zk2', 'zk3', 'zk4', 'zk5']);
    for (const words of [['show'], ['show', '-o', 'markdown'], ['runs']]) {
      const { out, err } = await succession(home, ...words);
      const text = `${out}${err}`.replaceAll(/\s+/g, ' ');
      expect(text).toContain(`succession resume ${run}`);
      expect.soft(text.includes(`succession rollback ${run}`), words.join(' ')).toBe(canRollBack);
    }
  },
);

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
