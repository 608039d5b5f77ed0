// The stored forms of what the checks find. The dashboard uses member-checks.ts, and must not load zod.

import * as z from 'zod';
import { checkCodes, checkEffects } from './check-codes.js';
import { offeredCommandSchema } from './lost-member-schemas.js';
import { pendingChangeSchema } from './process-schemas.js';

export const memberFindingSchema = z.object({
  code: z.enum(checkCodes),
  effect: z.enum(checkEffects),
  /** Null: the finding is about the whole ensemble. */
  host: z.string().nullable(),
  /** The evidence. */
  seen: z.string(),
  /** What to do, as an instruction. */
  remedy: z.string(),
  /** The commands of Succession that `remedy` consists of. Absent: the remedy is work by hand. */
  commands: z.array(offeredCommandSchema).readonly().optional(),
  /** What `commands` do: `rebuild` erases the disk of `host`, and copies the data of the others. */
  repair: z.enum(['rebuild', 'other']).optional(),
  /** Lines for a shell that do what `purpose` says. `status` prints them before all other advice. */
  byHand: z
    .object({ purpose: z.string(), lines: z.array(z.string()).readonly() })
    .readonly()
    .optional(),
  /** The process is suspended, so the server serves nobody. */
  suspended: z.literal(true).optional(),
  /** For a cause: only a person can remove it, so a run does not wait for its end. */
  lasts: z.literal(true).optional(),
  /** For `options-changed`: each value that waits for a restart. */
  changes: z.array(pendingChangeSchema.readonly()).readonly().optional(),
  /** Lines of the server's log that show it. */
  log: z.array(z.string()).readonly(),
});

export const comparedDataSchema = z.object({
  /** What was compared between the members. `znodes`: their values and zxids. Equal counts of nodes do not prove equal data. */
  dataCompared: z.enum(['digests', 'znodes', 'node-counts', 'nothing']),
  /** For `znodes`: how many were compared, and what was left out, a clause each. */
  znodes: z
    .object({ compared: z.int().min(0), notCompared: z.array(z.string()).readonly() })
    .readonly()
    .optional(),
});

export const memberChecksSchema = z.object({
  /** Whether the checks have also read the newest snapshot and the transaction logs of each member. */
  isDeep: z.boolean(),
  ...comparedDataSchema.shape,
  /** The worst first. */
  findings: z.array(memberFindingSchema).readonly(),
  /** What could not be compared between a running server and its files. Absent: nothing. */
  notCompared: z
    .array(z.object({ host: z.string(), seen: z.string() }).readonly())
    .readonly()
    .optional(),
});

/** A defect that a run has found, and does not repair. `code` is any text, because later releases add checks. */
export const remainingDefectSchema = z.object({
  code: z.string(),
  host: z.string(),
  seen: z.string(),
  remedy: z.string(),
});
