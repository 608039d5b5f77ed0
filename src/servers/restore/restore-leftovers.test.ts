import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { markOriginal, type RunFolder, runFolder } from '../../engine/journal/run-folder.js';
import { lockFolder } from '../../engine/lock/process-lock.js';
import { restoreFiles } from './restore-files.js';
import { removeUnbegun } from './restore-leftovers.js';

const records = readFileSync(new URL('../../../test/fixtures/move/journal.jsonl', import.meta.url), 'utf8');

async function workOn({ path }: RunFolder): Promise<void> {
  const lock = await lockFolder(path);
  if (lock.kind === 'locked') onTestFinished(lock.release);
}

test.each<[string, boolean, (folder: RunFolder) => unknown]>([
  ['without a journal', false, () => undefined],
  ['with an empty journal', false, ({ journal }) => writeFileSync(journal, '')],
  ['whose run has had the lock', true, markOriginal],
  ['on which a process works', true, workOn],
  ['with records', true, ({ journal }) => writeFileSync(journal, records)],
  ['with a damaged journal', true, ({ journal }) => writeFileSync(journal, `damage\n${records}`)],
  ['of another job than a restore', true, ({ path }) => rmSync(restoreFiles(path).writes)],
])('a folder %s stays: %s', async (_, stays, prepare) => {
  const home = mkdtempSync(join(tmpdir(), 'succession-unbegun-'));
  onTestFinished(() => rmSync(home, { recursive: true }));
  const folder = runFolder(home, '20270101-000000-0000');
  mkdirSync(folder.path, { recursive: true });
  writeFileSync(restoreFiles(folder.path).writes, 'values');
  await prepare(folder);
  expect([await removeUnbegun(folder), existsSync(folder.path)]).toEqual([!stays, stays]);
});
