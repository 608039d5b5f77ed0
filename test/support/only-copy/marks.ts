// The judge: a search for marked values in the bytes of files. It uses no reader of the product.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** A running server renames and deletes files at any time. */
function unlessGone<T>(read: () => readonly T[]): readonly T[] {
  try {
    return read();
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return [];
    throw error;
  }
}

export function namesIn(folder: string): readonly string[] {
  return unlessGone(() => readdirSync(folder));
}

export function filesBelow(folder: string): readonly string[] {
  return unlessGone(() => readdirSync(folder, { withFileTypes: true })).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return filesBelow(path);
    return entry.isFile() ? [path] : [];
  });
}

/** The value `<mark early-7>` has the mark `early-7`. */
export function marksInFile(file: string): readonly string[] {
  return unlessGone(() => readFileSync(file, 'latin1').match(/(?<=<mark )\w+-\d+(?=>)/g) ?? []);
}

export function marksBelow(...folders: readonly string[]): ReadonlySet<string> {
  return new Set(folders.flatMap(filesBelow).flatMap(marksInFile));
}

export function without(marks: readonly string[], found: ReadonlySet<string>): readonly string[] {
  return marks.filter((mark) => !found.has(mark));
}

/** Such as `20 early, 35 late`. */
export function countMarks(marks: readonly string[]): string {
  const names = marks.map((mark) => mark.replace(/-\d+$/, ''));
  return [...new Set(names)]
    .map((name) => `${names.filter((one) => one === name).length} ${name}`)
    .join(', ');
}
