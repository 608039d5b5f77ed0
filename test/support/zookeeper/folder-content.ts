// What is left in a folder after a script has run.

import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Files } from './history-files.js';

/** The files directly in this folder. Empty if it is absent. */
export function contentOf(...path: readonly string[]): Files {
  const folder = join(...path);
  const names = existsSync(folder)
    ? readdirSync(folder).filter((name) => statSync(join(folder, name)).isFile())
    : [];
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name))]));
}

export function putFiles(folder: string, files: Files): void {
  for (const [path, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
}

/** The `version-2` of each backup and each kept disk in this `dataDir`. */
export function keptIn(data: string): readonly Files[] {
  const folder = join(data, 'succession-backup');
  return (existsSync(folder) ? readdirSync(folder) : []).map((name) => contentOf(folder, name, 'version-2'));
}
