// Damages a disk as operators and disks do.

import { existsSync, readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { type Dice, pick } from './known-history.js';

/** Damages one file or folder in these `version-2` folders, and says what it has done. */
export function damageOnce(dice: Dice, folders: readonly string[]): string {
  const present = folders.filter((folder) => existsSync(folder));
  const ofKind = (kind: string): readonly string[] =>
    present
      .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
      .filter((path) => basename(path).startsWith(kind))
      .toSorted((a, b) => zxidOf(b) - zxidOf(a));
  const files = ofKind(pick(dice, ['log.', 'log.', 'snapshot.']));
  if (files.length === 0) return 'nothing';
  // Old files matter only if newer ones are damaged too.
  const file = pick(dice, files.slice(0, pick(dice, [1, 2, 4])));
  const bytes = readFileSync(file);
  const place = dice(bytes.findLastIndex((byte) => byte !== 0) + 2);
  const name = basename(file);
  const kind = dice(10);
  if (kind === 0) {
    rmSync(dirname(file), { recursive: true });
    return `the folder of ${name} is missing`;
  }
  if (kind < 4) {
    rmSync(file);
    return `${name} is deleted`;
  }
  if (kind < 6) {
    truncateSync(file, place);
    return `${name} is cut at ${place}`;
  }
  const [count, value] = kind === 6 ? [4, 0xff] : [pick(dice, [16, 512, 4096, bytes.length]), 0];
  writeFileSync(
    file,
    bytes.fill(value, Math.min(place, bytes.length), Math.min(place + count, bytes.length)),
  );
  return `${name} has ${count} bytes ${value} at ${place}`;
}

function zxidOf(path: string): number {
  return Number.parseInt(basename(path).split('.')[1] ?? '', 16);
}
