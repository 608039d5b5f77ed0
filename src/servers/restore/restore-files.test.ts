import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openAcl } from '../storage/formats/transaction-format.js';
import { hasOverwrittenValues, loadOverwritten, RestoreFileError, saveOverwritten } from './restore-files.js';

test('kept values are read as they were, and a damaged file is refused without a word of its content', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-kept-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'overwritten.jsonl');
  const znodes = [null, Buffer.alloc(0), Buffer.of(0, 10, 255), Buffer.alloc(3_000_000, 1)].map(
    (value, index) =>
      ({
        path: `/ü/${index}`,
        value,
        acl: openAcl,
        life: { kind: 'persistent' },
        version: 3,
        counter: 0,
      }) as const,
  );
  expect(await hasOverwrittenValues(file)).toBe(false);
  await expect(loadOverwritten(file)).rejects.toThrow(RestoreFileError);
  await saveOverwritten(file, znodes);
  expect(await hasOverwrittenValues(file)).toBe(true);
  const loaded = await loadOverwritten(file);
  expect([loaded.slice(0, 3), loaded[3]?.value?.length]).toEqual([znodes.slice(0, 3), 3_000_000]);

  const lines = readFileSync(file, 'utf8').split('\n');
  writeFileSync(file, lines.slice(0, 3).join('\n'));
  await expect(loadOverwritten(file)).rejects.toEqual(
    new RestoreFileError(`${file} is cut off after 3 lines`),
  );
  writeFileSync(file, lines.with(2, 'SECRET').join('\n'));
  await expect(loadOverwritten(file)).rejects.toEqual(new RestoreFileError(`${file} is damaged in line 3`));
});
