// What `succession verify` says about a backup.

import * as z from 'zod';
import { compact } from '../../model/compact.js';
import { countWords } from '../../model/wording.js';
import { transactionWords, timeWords } from '../../planner/recovery/recovery-wording.js';
import { lastTransactionSchema } from '../../planner/recovery/recovery.js';
import { manifestSchema } from '../../servers/backup/create/manifest.js';
import { znodeFallSchema } from '../../servers/backup/create/znode-count-drop.js';
import { span, paragraph, verbatim, type Document } from '../text/document.js';

export const backupVerificationSchema = z.object({
  schema: z.literal('succession.backup-verification/1'),
  file: z.string(),
  /** `damaged`: a recovery can use the data up to `last`, but later ones are missing, or can be, or `digests` is `differ`. */
  verdict: z.enum(['whole', 'damaged', 'unusable']),
  /** What is wrong, and what helps. Null if it is intact. */
  fault: z.object({ reason: z.string(), remedy: z.string() }).nullable(),
  /** Null if it is unusable. */
  last: lastTransactionSchema.nullable(),
  /** Null if it has none, or if the files do not fit it. */
  manifest: manifestSchema.nullable(),
  /** The digest at the end of the newest snapshot, against the one that the leader has logged. Absent if it is unusable. */
  digests: z.enum(['equal', 'differ', 'not-compared']).optional(),
  /** The number of znodes after `last`, as `srvr` counts them. Absent: they were not counted. */
  znodes: z.int().min(0).optional(),
  /** A large fall of that number within the archive's history. Null: there is none. Absent: that is not known. */
  fall: znodeFallSchema.nullable().optional(),
  /** The command that shows a recovery to before that fall. */
  wayBack: z.string().optional(),
  /** What needs the operator's attention although it is no damage, for people. */
  warnings: z.array(z.string()).readonly().optional(),
});
export type BackupVerification = Readonly<z.infer<typeof backupVerificationSchema>>;

const digestWords = {
  equal: 'Its newest snapshot has the digest that the leader has logged.',
  'not-compared':
    "No digests were compared, so nothing in it shows whether its server had the leader's data. That takes ZooKeeper 3.6, a snapshot with a digest, and the log of the snapshot's last transaction.",
};

export function backupVerificationDocument({
  file,
  verdict,
  fault,
  last,
  manifest,
  digests,
  znodes,
  wayBack,
  warnings = [],
}: BackupVerification): Document {
  const ofManifest =
    manifest === null
      ? 'It has no manifest, so nothing shows its cluster, or whether it has the last log of its server.'
      : `It is a backup of ${manifest.cluster} (ZooKeeper ${manifest.zookeeper}), taken from ${manifest.member} at ${timeWords(manifest.createdAt)}. All files have the checksums of its manifest.`;
  return {
    title: `The backup in ${file} is ${verdict === 'whole' ? 'intact' : verdict}`,
    blocks: compact([
      fault !== null && paragraph([span('bad', 'Fault'), `: ${fault.reason}.`]),
      last !== null &&
        paragraph(
          `Its data reach up to transaction ${transactionWords(last)}${znodes === undefined ? '' : `, and have ${countWords(znodes, 'znode')}`}. ${ofManifest}`,
        ),
      digests !== undefined && digests !== 'differ' && paragraph(digestWords[digests]),
      ...warnings.map((warning) => paragraph([span('warn', 'Warning'), `: ${warning}`])),
      ...(wayBack === undefined ? [] : [paragraph('To see the way back:'), verbatim([`  ${wayBack}`])]),
      fault !== null && paragraph([span('strong', 'Next'), `: ${fault.remedy}.`]),
    ]),
    sections: [],
  };
}
