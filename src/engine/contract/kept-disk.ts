// The files of a member that a run has kept, because they can have the only copy of a write.

import * as z from 'zod';
import type { Address } from '../../model/ensemble.js';
import { runNameSchema, zxidSchema } from '../../planner/recovery/recovery.js';
import type { OfferedOption } from './host-problem.js';
import { backupSchema } from './task-data.js';

export const keptDiskSchema = z.object({
  ...backupSchema.shape,
  /** For `recover --from-backup`. */
  name: runNameSchema,
  /** For `recover --before`, if the writes in question are not the newest ones of that disk. */
  before: zxidSchema.optional(),
  /** `other`: the disk has acknowledged writes that are not served. `unknown`: it can have some. */
  history: z.enum(['other', 'unknown']),
  /** The evidence, for people. */
  reason: z.string(),
});

export type KeptDisk = Readonly<z.infer<typeof keptDiskSchema>>;

/** What has become of the files of a member after a loss. */
export type KeptAfterLoss =
  | { readonly kind: 'kept'; readonly kept: KeptDisk }
  | { readonly kind: 'no-data' }
  | { readonly kind: 'not-kept'; readonly reason: string };

/** What a step does to a disk. A start is a danger too: the leader can make the server drop its own transactions. */
export type DiskUse = 'empty' | 'start';

/** What decides about disks, besides their files. */
export interface DiskRules {
  /** The hosts that can serve. */
  readonly members: readonly Address[];
  /** `--give-up-disk`. */
  readonly givenUp: readonly Address[];
  /** The members that have served other data than the rest. Their logs can still be equal. */
  readonly differing: readonly Address[];
}

/** The disks during a run. */
export interface RunDisks extends DiskRules {
  /** The members that this process has seen serve. They start without a look at their disks, which would prolong an outage. */
  readonly served: readonly Address[];
  /** Resolves when the journal has the record. */
  readonly record: (kept: KeptDisk) => Promise<void>;
}

/** The option that {@link giveUpRemedy} names. */
export function giveUpOption(host: Address): OfferedOption {
  return { flag: '--give-up-disk', value: host, purpose: 'only if the served data are right' };
}

/** How the operator lets a run go on although this disk has another history. */
export function giveUpRemedy(host: Address): string {
  return `if the served data are right, repeat the command with --give-up-disk ${host}. The files of ${host} are kept`;
}
