// What the plan and the report of `succession restore` store. They have paths and numbers, and no value of a znode.

import * as z from 'zod';
import { recoverySourceSchema } from '../recovery/recovery.js';

const count = z.int().min(0);
const path = z.string().min(1);
const paths = z.array(path).readonly();

export const restoreSchema = z.object({
  /** The subtree in the source, and its place in the ensemble. They differ with `--to`. */
  path,
  to: path,
  /** `overwritten`: the file in which an earlier restore has kept the values that it has overwritten. */
  source: z.union([recoverySourceSchema, z.object({ kind: z.literal('overwritten'), path })]),
  /** How many znodes the run creates, and the topmost of them, each with the number of its subtree. */
  creates: count,
  missing: z.array(z.object({ path, znodes: count })).readonly(),
  /** How many znodes exist with the value of the source. */
  equal: count,
  /** Znodes that exist with another value or a lower version. The run sets `overwrites`, and leaves `differing`. */
  overwrites: paths,
  differing: paths,
  /** Znodes that exist with another access list. The run leaves it. */
  otherAcls: paths,
  /** Znodes that exist, and that our login may not read. */
  unread: paths,
  /** Ephemeral znodes, in the source or in the ensemble. The run skips them. */
  ephemerals: paths,
  /** The writes that only raise versions and counters, and the most that a run makes. */
  extraWrites: count,
  maxExtraWrites: count,
  /** The versions and counters that stay below those of the source, because of that limit. */
  beyondLimit: z
    .array(z.object({ path, what: z.enum(['version', 'counter']), wanted: count, reached: count }))
    .readonly(),
  /** How many transactions the run writes. With more than one, watchers see parts. */
  transactions: count,
  /** How many znodes have an entry for the run in their access list, until it has written all. */
  temporaryAcls: count,
});
export type Restore = Readonly<z.infer<typeof restoreSchema>>;

/**
 * What a client has done to a znode since the plan. The run leaves that znode to it. After `deleted` and `closed`, it
 * also writes nothing below it. `closed`: the client has created it as ephemeral, or with an access list that refuses us.
 */
export const clientWriteSchema = z.object({
  path,
  kind: z.enum(['created', 'changed', 'deleted', 'closed']),
});
export type ClientWrite = Readonly<z.infer<typeof clientWriteSchema>>;

export const restoredZnodesSchema = z.object({
  created: count,
  overwritten: count,
  clientWrites: z.array(clientWriteSchema).readonly(),
});
export type RestoredZnodes = Readonly<z.infer<typeof restoredZnodesSchema>>;
