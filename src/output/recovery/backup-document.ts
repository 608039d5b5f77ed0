// The result of `succession backup`.

import { basename } from 'node:path/posix';
import * as z from 'zod';
import { countWords } from '../../model/wording.js';
import { dataSizeWords, transactionWords } from '../../planner/recovery/recovery-wording.js';
import { manifestSchema } from '../../servers/archive/manifest.js';
import { parseFileName, sizeOf } from '../../servers/disk/disk-files.js';
import { type Document, paragraph, span } from '../text/document.js';

export const savedBackupSchema = manifestSchema.extend({
  /** What the archive lacks, for people. */
  notes: z.array(z.string()).readonly(),
  /** The absolute path of the archive. Null: it went to a stream. */
  file: z.string().nullable(),
});
export type SavedBackup = Readonly<z.infer<typeof savedBackupSchema>>;

export function backupDocument({ cluster, file, member, last, files, notes }: SavedBackup): Document {
  const count = (kind: string): string =>
    countWords(files.filter(({ path }) => parseFileName(basename(path))?.kind === kind).length, kind);
  return {
    blocks: [
      paragraph([
        span('good', 'Saved'),
        ` the data of ${cluster}`,
        ...(file === null ? ['.'] : [' in ', span('code', file)]),
      ]),
      paragraph(
        `The archive has ${count('snapshot')} and ${count('log')} of ${member}, with ${dataSizeWords(sizeOf(files))} before compression. Its last transaction is ${transactionWords(last)}.`,
      ),
      ...notes.map((note) => paragraph(span('warn', note))),
    ],
  };
}
