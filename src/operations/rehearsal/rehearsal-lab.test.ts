import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { labPaths } from '../../lab/processes/lab-files.js';
import { removeLab } from './rehearsal-lab.js';

test('a lab that cannot be removed is a warning, so the result of its run is not lost', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'succession-damaged-lab-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(labPaths(directory).daemon, '{');
  const warnings: string[] = [];
  await removeLab({ warn: (...lines) => warnings.push(...lines) }, directory);
  expect(warnings).toEqual([expect.stringContaining(`${directory} was not removed`)]);
});
