// What `succession verify` says about a backup.

import * as z from 'zod';
import { compact } from '../../model/compact.js';
import { transactionWords, timeWords } from '../../planner/recovery/recovery-wording.js';
import { lastTransactionSchema } from '../../planner/recovery/recovery.js';
import { manifestSchema } from '../../servers/archive/manifest.js';
import { span, paragraph, type Document } from '../text/document.js';

export const backupVerificationSchema = z.object({
  schema: z.literal('succession.backup-verification/1'),
  file: z.string(),
  /** `damaged`: a recovery can use the data up to `last`, but later ones are missing, or can be. */
  verdict: z.enum(['whole', 'damaged', 'unusable']),
  /** What is wrong, and what helps. Null if it is intact. */
  fault: z.object({ reason: z.string(), remedy: z.string() }).nullable(),
  /** Null if it is unusable. */
  last: lastTransactionSchema.nullable(),
  /** Null if it has none, or if the files do not fit it. */
  manifest: manifestSchema.nullable(),
});
export type BackupVerification = Readonly<z.infer<typeof backupVerificationSchema>>;

export function backupVerificationDocument({
  file,
  verdict,
  fault,
  last,
  manifest,
}: BackupVerification): Document {
  const ofManifest =
    manifest === null
      ? 'It has no manifest, so nothing shows its cluster, or whether it has the last log of its server.'
      : `It is a backup of ${manifest.cluster} (ZooKeeper ${manifest.zookeeper}), taken from ${manifest.member} at ${timeWords(manifest.createdAt)}. All files have the checksums of its manifest.`;
  return {
    title: `The backup in ${file} is ${verdict === 'whole' ? 'intact' : verdict}`,
    blocks: compact([
      fault !== null && paragraph([span('bad', 'Fault'), `: ${fault.reason}.`]),
      last !== null && paragraph(`Its data reach up to transaction ${transactionWords(last)}. ${ofManifest}`),
      fault !== null && paragraph([span('strong', 'Next'), `: ${fault.remedy}.`]),
    ]),
    sections: [],
  };
}
