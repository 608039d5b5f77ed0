// What the plan and the report of `succession restore` store. They have paths and numbers, and no value of a znode.

import * as z from 'zod';
import { applicationSchema } from '../recovery/applications.js';
import { recoverySourceSchema } from '../recovery/recovery.js';

const count = z.int().min(0);
const path = z.string().min(1);
const paths = z.array(path).readonly();
const subtrees = z.array(z.object({ path, znodes: count })).readonly();
const hosts = z.array(z.string()).readonly();

export const restoreSchema = z.object({
  /** The subtree in the source, and its place in the ensemble. They differ with `--to`. */
  path,
  to: path,
  /** `overwritten`: the file in which an earlier restore has kept the values that it has overwritten. */
  source: z.union([recoverySourceSchema, z.object({ kind: z.literal('overwritten'), path })]),
  /** How many znodes the run creates, and the topmost of them, each with the number of its subtree. */
  creates: count,
  missing: subtrees,
  /** The topmost znodes that stay missing, because they were not removed by the deletion that the run undoes. */
  deletedByOthers: subtrees.optional(),
  /** The topmost znodes that the source lacks. They stay. `PARENT/*` stands for those of a very long list of children. */
  added: paths.optional(),
  /** How many znodes exist as in the source. */
  equal: count,
  /** Znodes that exist with another value or a lower version. The run sets `overwrites`, and leaves `differing`. */
  overwrites: paths,
  differing: paths,
  /** Znodes that exist with another access list. The run sets `overwrittenAcls`, and leaves `otherAcls`. */
  overwrittenAcls: paths.optional(),
  otherAcls: paths,
  /** Znodes that exist, and that our login may not read. */
  unread: paths,
  /** Ephemeral znodes, in the source or in the ensemble. The run skips them. */
  ephemerals: paths,
  /** The writes that only raise versions and counters, and the most that a run makes. */
  extraWrites: count,
  maxExtraWrites: count,
  /** The versions and counters that stay below those of the source, because of that limit and `--allow-low-counters`. */
  beyondLimit: z
    .array(z.object({ path, what: z.enum(['version', 'counter']), wanted: count, reached: count }))
    .readonly(),
  /** How many transactions the run writes. With more than one, watchers see parts. */
  transactions: count,
  /** How many znodes have an entry for the run in their access list, until it has written all. */
  temporaryAcls: count,
  /**
   * What the run costs. `logBytes`: in the logs of each server. `events`: for a watcher of the whole subtree.
   * `smallestHeapBytes` is null if the heap of a member was not read. A plan with it has the schema `succession.plan/11`.
   */
  load: z
    .object({
      estimateMs: count,
      logBytes: count,
      events: count,
      raisedCounters: count,
      smallestHeapBytes: count.nullable(),
    })
    .optional(),
  /** The applications whose znodes the subtree has. */
  applications: z.array(applicationSchema).readonly().optional(),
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
  overwrittenAcls: count.optional(),
  /** Sequential znodes of clients whose numbers the source had given out already. */
  lowNumbers: paths.optional(),
  clientWrites: z.array(clientWriteSchema).readonly(),
  /**
   * What the process that has finished the writes saw of the members. `waitedMs`: for those that had fallen behind.
   * `withUncheckedSnapshot`: before ZooKeeper 3.5.5, their newest snapshot can have only a part of a transaction.
   */
  members: z
    .object({ served: hosts, unseen: hosts, waitedMs: count, withUncheckedSnapshot: hosts })
    .optional(),
});
export type RestoredZnodes = Readonly<z.infer<typeof restoredZnodesSchema>>;
