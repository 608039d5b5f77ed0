// `listBackups`: the backups and kept disks that the hosts and pods of a cluster have.

import * as z from 'zod';
import type { BackupList } from '../output/recovery/backup-list.js';
import { backupListOf, catalogueScope, readCatalogue, withOpenDisks } from './backup/read-catalogue.js';
import { commonFields, lineSchema, operate } from './operate.js';
import type { Operator } from './operator.js';
import type { Failed } from './problem.js';

const requestSchema = z.strictObject({
  ...commonFields,
  /** The cluster file. Default: `succession.yaml` in the current folder. */
  cluster: lineSchema.optional(),
  /** Only this host, which can be a former member. Default: all hosts of the cluster file. */
  on: lineSchema.optional(),
});

export type ListBackupsOptions = z.input<typeof requestSchema>;

/** `listed`: read `list.unread`, because those hosts can have further copies. */
export type ListBackupsOutcome = { readonly kind: 'listed'; readonly list: BackupList } | Failed;

/** Lists each copy, and compares it with the ensemble. It needs no quorum, and changes no disk. */
export function listBackups(
  options: ListBackupsOptions = {},
  operator: Operator = {},
): Promise<ListBackupsOutcome> {
  return operate(requestSchema, options, operator, async (context, request) => {
    const scope = await catalogueScope(context, request);
    const catalogue = await withOpenDisks(context, scope, 'read', (disks) =>
      readCatalogue(context, scope, disks),
    );
    return { kind: 'listed', list: backupListOf(scope, catalogue) } as const;
  });
}
