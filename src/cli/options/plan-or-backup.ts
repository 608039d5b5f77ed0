// Tells what the argument of `succession verify` is.

import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { decodedText } from '../../cluster-file/decoded-text.js';
import type { Input } from '../../operations/planning/plan-file.js';
import { badInput, ProblemError } from '../../operations/problem.js';
import type { VerifyBackupOptions } from '../../operations/verify-backup.js';
import { withFormat } from '../../servers/backup/open/detect-format.js';

type PlanOrBackup =
  | { readonly kind: 'plan'; readonly plan: Input }
  | { readonly kind: 'backup'; readonly file: VerifyBackupOptions['file'] };

/** The content decides. An empty or missing file is a backup if its name says so. */
export async function planOrBackup(file: string): Promise<PlanOrBackup> {
  const byName: PlanOrBackup = /\.(?:tar|t?gz|snap|age|gpg)$/i.test(file)
    ? { kind: 'backup', file }
    : { kind: 'plan', plan: file };
  try {
    const stats = file === '-' ? null : await stat(file);
    if (stats?.isDirectory() === true)
      throw badInput(
        `${file} is a folder.`,
        '  Name a plan file or an archive. To check a backup in a folder: tar -ch -C FOLDER . | succession verify -',
      );
    const isPipe = stats?.isFile() !== true;
    const stream = file === '-' ? process.stdin : createReadStream(file);
    const { form, chunks } = await withFormat(stream);
    const isBackup = form !== 'unknown' && form !== 'empty';
    if (form === 'empty' && byName.kind === 'plan')
      throw badInput(
        `${file === '-' ? 'The standard input' : file} is empty, so it is neither a plan nor a backup.`,
        '  Check whether the command that should write it has failed.',
      );
    if (!isPipe) {
      stream.destroy();
      return isBackup ? { kind: 'backup', file } : byName;
    }
    if (isBackup) return { kind: 'backup', file: { name: file === '-' ? 'standard input' : file, chunks } };
    return { kind: 'plan', plan: { name: file, text: decodedText(await buffer(chunks)) } };
  } catch (error) {
    if (error instanceof ProblemError) throw error;
    if (file === '-')
      throw badInput(
        `-: ${error instanceof Error ? error.message : String(error)}`,
        '  Name a file instead.',
      );
    // The operation meets the same error, and explains it.
    return byName;
  }
}
