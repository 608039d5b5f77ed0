// The tests in folders `platforms` and `remote` run scripts for hosts on this machine. These scripts find only the
// programs and options that all supported systems have.

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join, relative } from 'node:path';
import { afterAll, expect } from 'vitest';
import { limitingPrograms, profileNames } from '../../tools/dcos-lab/profiles/host-profiles.js';

/** The files of a worker share its environment, and a file whose tests are all skipped runs no `afterAll`. */
const rootVariable = `LIMITED_TOOLS_OF_${process.pid}`;
liftLimit();
const testFile = relative(join(import.meta.dirname, '../..'), expect.getState().testPath ?? '');
if (/\/(?:platforms|remote)\//.test(testFile)) limitPath();

function liftLimit(): void {
  const root = process.env[rootVariable];
  if (root === undefined) return;
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  process.env['PATH'] = folders.filter((folder) => !folder.startsWith(root)).join(delimiter);
  rmSync(root, { recursive: true, force: true });
}

function limitPath(): void {
  const root = mkdtempSync(join(tmpdir(), 'succession-tools-'));
  const path = process.env['PATH'] ?? '';
  process.env[rootVariable] = root;
  afterAll(liftLimit);

  const bash = readFileSync('/bin/bash');
  const folders = profileNames.map((profile) => {
    const folder = join(root, profile);
    mkdirSync(folder);
    for (const [name, text] of Object.entries(limitingPrograms(profile, bash)))
      writeFileSync(join(folder, name), text, { mode: 0o755 });
    return folder;
  });
  process.env['PATH'] = [...folders, path].join(delimiter);
}
