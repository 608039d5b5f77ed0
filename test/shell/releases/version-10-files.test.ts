// test/fixtures/ended-sessions is `recover --from-file` on real servers, with the operator's host and folder renamed.
// test/fixtures/raised-heap is `apply --restart` after an edit of java.env and zoo.cfg on real hosts, renamed likewise.
// test/fixtures/restart-together is the plan of `apply --restart --allow-outage`, as the planner has made it without servers.
// test/fixtures/killed-restore is `restore --overwrite` on real servers, killed before its first transaction, and renamed likewise.
// Never edit them: every later release must read them, and no earlier one may misread them.

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import {
  loadClientWrites,
  loadOverwritten,
  loadWrites,
  restoreFiles,
} from '../../../src/servers/restore/restore-files.js';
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
  const short = (await succession(home, 'show')).out;
  expect(short.trimEnd().split('\n').length).toBeLessThanOrEqual(8);
  expect(short).toMatch(
    /later write is lost[^]*ended 1 session[^]*Restart the clients[^]*The way back.*--from-backup/,
  );
  const full = (await succession(home, 'show', '--details')).out;
  expect(full).toMatch(/recover --from-backup \S+ --from-disk zk1/);
  expect(full.replaceAll(/\s+/g, ' ')).toContain('undoing this recovery does not undo that');
  expect(full.replaceAll(/\s+/g, ' ')).not.toMatch(/stop (?:all clients|them first)/i);

  expect([
    acceptedBy('126289b4', 'plan', plan),
    acceptedBy('126289b4', 'journal-record', records[0]),
  ]).toEqual([false, false]);
});

test('the stored restart that has raised the heap opens, and the schemas of 0.4.0 refuse its record of a process', async () => {
  const folder = join(checkout, 'test/fixtures/raised-heap');
  const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);
  for (const record of records) publishedSchema('journal-record').parse(record);
  const home = scratchFolder();
  cpSync(folder, join(home, 'runs', z.object({ run: z.string() }).parse(records[0]).run), {
    recursive: true,
  });
  expect((await succession(home, 'show', '-o', 'markdown')).out).toMatch(
    /heap +\| zk1, zk2 and zk3 +\| 96 MB +\| 192 MB/,
  );

  const ofProcess = records.find((record) => JSON.stringify(record).includes('process-read'));
  expect([ofProcess !== undefined, acceptedBy('126289b4', 'journal-record', ofProcess)]).toEqual([
    true,
    false,
  ]);
});

test('the stored plan that restarts all servers at once verifies, and the schemas of 0.4.0 refuse it', async () => {
  const file = join(checkout, 'test/fixtures/restart-together/plan.json');
  expect((await succession(scratchFolder(), 'verify', file)).status).toBe(0);
  expect(acceptedBy('126289b4', 'plan', jsonOf(readFileSync(file, 'utf8')))).toBe(false);
});

test('the stored restore of a subtree opens with its values, and the schemas of 0.4.0 refuse it', async () => {
  const folder = join(checkout, 'test/fixtures/killed-restore');
  const plan = jsonOf(readFileSync(join(folder, 'plan.json'), 'utf8'));
  const records = readFileSync(join(folder, 'journal.jsonl'), 'utf8').trimEnd().split('\n').map(jsonOf);
  expect(publishedSchema('plan').parse(plan)).toMatchObject({ schema: 'succession.plan/10' });
  for (const record of records) publishedSchema('journal-record').parse(record);
  const home = scratchFolder();
  cpSync(folder, join(home, 'runs', z.object({ run: z.string() }).parse(records[0]).run), {
    recursive: true,
  });
  const { out } = await succession(home, 'show', '-o', 'markdown');
  expect(
    ['not all znodes are written', 'overwritten.jsonl', 'rollback'].map((text) => out.includes(text)),
  ).toEqual([true, true, false]);
  expect(await succession(home, 'verify', join(folder, 'plan.json'))).toMatchObject({ status: 2 });

  const files = restoreFiles(folder);
  const { work, batches } = await loadWrites(files.writes);
  expect([work.map(({ value }) => value?.toString()), batches.length]).toEqual([['good', 'good', 'good'], 1]);
  expect((await loadOverwritten(files.overwritten)).map(({ value }) => value?.toString() ?? null)).toEqual([
    'bad',
    null,
    'anew',
  ]);
  expect((await loadOverwritten(files.overwritten)).every(({ only }) => only === 'value')).toBe(true);
  expect(await loadClientWrites(files.clientWrites)).toEqual([]);
  expect([
    acceptedBy('126289b4', 'plan', plan),
    acceptedBy('126289b4', 'journal-record', records[0]),
  ]).toEqual([false, false]);
});
