// Compares the files of a backup with the manifest that `succession backup` has put beside them.

import { createHash } from 'node:crypto';
import { basename, dirname, join } from 'node:path/posix';
import { buffer } from 'node:stream/consumers';
import { decodedText } from '../../../cluster-file/decoded-text.js';
import { schemaFaultWords, schemaFaults } from '../../../model/schema-faults.js';
import { manifestSchema, manifestName, type BackupManifest } from '../create/manifest.js';
import { parseFileName } from '../../storage/disk/disk-files.js';
import { type LocalFile, LocalBackupError } from './local-file.js';

const maxManifestBytes = 32 * 1024 ** 2;
const remedy = `use another backup. If you have none, unpack this one, delete ${manifestName}, and see what \`succession recover --from-folder PATH --dry-run\` can use`;

/** `own`: the files of the server among `all`. Null: they have no manifest. Throws {@link LocalBackupError}. */
export async function checkedManifest(
  all: readonly LocalFile[],
  own: readonly LocalFile[],
): Promise<BackupManifest | null> {
  const folder = dirname(dirname(own[0]?.path ?? '.'));
  const byPath = new Map(all.map((file) => [file.path, file]));
  const stored = byPath.get(join(folder, manifestName));
  if (stored === undefined) return null;
  const manifest = manifestIn(
    decodedText(await buffer(stored.read(0, Math.min(stored.size, maxManifestBytes)))),
  );
  for (const { path, sha256 } of manifest.files) {
    const file = byPath.get(join(folder, path));
    if (file === undefined) throw new LocalBackupError(`lacks ${path}, which its manifest names`, remedy);
    const hash = createHash('sha256');
    for await (const chunk of file.read(0, file.size)) hash.update(chunk);
    if (hash.digest('hex') !== sha256)
      throw new LocalBackupError(`is damaged: ${path} has another checksum than the manifest names`, remedy);
    byPath.delete(file.path);
  }
  const added = own.find(({ path }) => byPath.has(path) && parseFileName(basename(path)) !== null);
  if (added !== undefined)
    throw new LocalBackupError(`has ${added.path}, which its manifest does not name`, remedy);
  return manifest;
}

/** Throws {@link LocalBackupError}. */
export function manifestIn(text: string): BackupManifest {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new LocalBackupError(`is damaged: ${manifestName} is no JSON`, remedy);
  }
  const [fault] = schemaFaults(manifestSchema, value);
  if (fault === undefined) return manifestSchema.parse(value);
  throw new LocalBackupError(
    `has a manifest that this release can't read: ${schemaFaultWords(fault, 'It')}`,
    `if a later release of Succession has made it, use that release. Otherwise ${remedy}`,
  );
}
