// The manifest of an archive that `succession backup` writes.
//
// The archive is a tar.gz with ZooKeeper's own files in `version-2/`. The manifest is its last entry, because the
// checksums are known only then.

import * as z from 'zod';
import { serverPlaceSchema } from '../../../cluster-file/cluster-identity.js';
import { lastTransactionSchema } from '../../../planner/recovery/recovery.js';

export const manifestName = 'succession-backup.json';

const text = z.string().min(1).max(300);

export const manifestSchema = z.object({
  schema: z.literal('succession.backup/1'),
  /** Such as `succession 0.4.0`. */
  createdBy: text,
  /** When the command began, in ms since 1970. */
  createdAt: z.number().min(0).max(8.64e15),
  /** The name in the cluster file. */
  cluster: text,
  platform: text,
  /** The version of ZooKeeper. */
  zookeeper: text,
  /** The voters. `isOneEnsemble` tells whether a cluster file means the same servers. */
  members: z.array(serverPlaceSchema).readonly(),
  /** The member whose files these are. */
  member: text,
  last: lastTransactionSchema,
  /** The number of znodes after that transaction, as `srvr` counts them. Absent: they were not counted. */
  znodes: z.int().min(0).optional(),
  /** All other files of the archive, with paths such as `version-2/log.100000001`. */
  files: z
    .array(z.object({ path: text, bytes: z.int().min(0), sha256: z.string().regex(/^[0-9a-f]{64}$/) }))
    .readonly(),
});
export type BackupManifest = Readonly<z.infer<typeof manifestSchema>>;
