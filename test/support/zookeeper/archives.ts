// Archives of `succession backup`, as `tar` sees them.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import {
  type BackupManifest,
  manifestName,
  manifestSchema,
} from '../../../src/servers/backup/create/manifest.js';

export function runTar(archive: Buffer, ...args: readonly string[]): Buffer {
  return execFileSync('tar', ['-zf', '-', ...args], { input: archive, stdio: 'pipe', maxBuffer: 2 ** 30 });
}

/** The manifest, which must be the last entry, and describe all others. */
export function checkedManifest(archive: Buffer): BackupManifest {
  const manifest = manifestSchema.parse(JSON.parse(String(runTar(archive, '-xO', manifestName))));
  const paths = manifest.files.map(({ path }) => path);
  expect(String(runTar(archive, '-t')).trim().split('\n')).toEqual([...paths, manifestName]);
  for (const { path, bytes, sha256 } of manifest.files) {
    const content = runTar(archive, '-xO', path);
    expect([content.length, createHash('sha256').update(content).digest('hex')], path).toEqual([
      bytes,
      sha256,
    ]);
  }
  return manifest;
}
