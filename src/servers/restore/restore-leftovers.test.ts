import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { markOriginal, runFolder } from '../../engine/journal/run-folder.js';
import { restoreFiles } from './restore-files.js';
import { removeUnbegun } from './restore-leftovers.js';

test.each([true, false])(
  'a folder without a journal stays only if its run has had the lock: %s',
  async (hadLock) => {
    const home = mkdtempSync(join(tmpdir(), 'succession-unbegun-'));
    onTestFinished(() => rmSync(home, { recursive: true }));
    const folder = runFolder(home, '20270101-000000-0000');
    mkdirSync(folder.path, { recursive: true });
    writeFileSync(restoreFiles(folder.path).writes, 'values');
    if (hadLock) await markOriginal(folder);
    expect([await removeUnbegun(folder), existsSync(folder.path)]).toEqual([!hadLock, hadLock]);
  },
);
