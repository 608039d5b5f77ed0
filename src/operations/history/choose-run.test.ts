// Commands without a run choose one and name it.

import { appendFile, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { expect, test } from 'vitest';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import { type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import { chooseOpenRun, chooseRun } from './choose-run.js';

const trials = trialsFolder();

async function interrupted(): Promise<Trial> {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  trial.onRecord = ({ kind }) => {
    if (kind === 'step-intent') throw new Crash();
  };
  expect(await trial.start()).toEqual({ kind: 'crashed' });
  return trial;
}

test('the newest unfinished run is chosen and named, even if its journal is damaged', async () => {
  const [older, newer] = [await interrupted(), await interrupted()];
  let said = '';
  const home = dirname(dirname(newer.folder.path));
  const context = { home, say: (...lines: readonly string[]) => void (said += lines.join('\n')) };

  expect((await chooseOpenRun(context, undefined)).run).toBe(newer.folder.run);
  expect(said).toContain(newer.folder.run);
  said = '';
  expect((await chooseOpenRun(context, older.folder.run)).run).toBe(older.folder.run);
  expect(said).toBe('');

  await appendFile(newer.folder.journal, 'damage\n');
  expect((await chooseOpenRun(context, undefined)).run).toBe(newer.folder.run);
  expect(said).toContain(newer.folder.run);
  said = '';
  await rm(newer.folder.path, { recursive: true });
  expect((await chooseRun(context, undefined)).run).toBe(older.folder.run);
  expect(said).toContain(older.folder.run);
});
