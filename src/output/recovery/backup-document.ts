// The result of `succession backup`.

import { basename } from 'node:path/posix';
import * as z from 'zod';
import { countWords } from '../../model/wording.js';
import { dataSizeWords, transactionWords } from '../../planner/recovery/recovery-wording.js';
import { manifestSchema } from '../../servers/backup/create/manifest.js';
import { znodeFallSchema } from '../../servers/backup/create/znode-count-drop.js';
import { parseFileName, sizeOf } from '../../servers/storage/disk/disk-files.js';
import { type Document, paragraph, span } from '../text/document.js';

export const savedBackupSchema = manifestSchema.extend({
  /** What the archive lacks, for people. */
  notes: z.array(z.string()).readonly(),
  /** How the data of the members were compared before the copy. */
  compared: z.enum(['digests', 'node-counts', 'nothing']).optional(),
  /** The members whose data differ from those of the majority. */
  differing: z.array(z.string()).readonly().optional(),
  /** A large fall of the number of znodes within the archive's history. Null: there is none, or `znodes` is absent. */
  fall: znodeFallSchema.nullable().optional(),
  /** What needs the operator's attention, for people. */
  warnings: z.array(z.string()).readonly().optional(),
  /** The absolute path of the archive. Null: it went to a stream. */
  file: z.string().nullable(),
});
export type SavedBackup = Readonly<z.infer<typeof savedBackupSchema>>;

const comparedWords = {
  digests: ' The members were compared by their digests.',
  'node-counts': ' The members were compared by their numbers of znodes, not by their values.',
  nothing: '',
};

/** Without the warnings, which have gone to the operator. */
export function backupDocument(saved: SavedBackup): Document {
  const { cluster, file, member, last, znodes, compared = 'nothing', files, notes } = saved;
  const count = (kind: string): string =>
    countWords(files.filter(({ path }) => parseFileName(basename(path))?.kind === kind).length, kind);
  return {
    blocks: [
      paragraph([
        span('good', 'Saved'),
        ` the data of ${cluster}${znodes === undefined ? '' : ` (${countWords(znodes, 'znode')})`}`,
        ...(file === null ? ['.'] : [' in ', span('code', file)]),
      ]),
      paragraph(
        `The archive has ${count('snapshot')} and ${count('log')} of ${member}, with ${dataSizeWords(sizeOf(files))} before compression. Its last transaction is ${transactionWords(last)}.${comparedWords[compared]}`,
      ),
      ...notes.map((note) => paragraph(span('warn', note))),
    ],
  };
}
