// What `succession tree -o json` prints.

import * as z from 'zod';
import { lastTransactionSchema, zxidSchema } from '../../planner/recovery/recovery.js';

const count = z.int().min(0);

/** A znode with all below it. */
const subtreeSchema = z.object({
  path: z.string(),
  znodes: count,
  /** Those of the values. */
  bytes: count,
  ephemerals: count,
  /** An estimate of what it takes in the heap of a server. */
  heapBytes: count,
  /** The direct ones. */
  children: count,
});
export type Subtree = Readonly<z.infer<typeof subtreeSchema>>;

const znodeSchema = z.object({
  kind: z.enum(['persistent', 'ephemeral', 'container', 'ttl']),
  /** Null for each kind but `ttl`. */
  ttlMs: z.number().nullable(),
  /** As a client gets it. The times are in ms since 1970. */
  stat: z.object({
    czxid: zxidSchema,
    mzxid: zxidSchema,
    pzxid: zxidSchema,
    ctime: z.number(),
    mtime: z.number(),
    version: z.int(),
    cversion: z.int(),
    aversion: z.int(),
    /** The session, or `0x0`. */
    ephemeralOwner: z.string(),
    dataLength: count,
    numChildren: count,
  }),
  /** `permissions`: letters of `cdrwa`. An id lacks what can be secret, such as the hash of a password. */
  acl: z.array(z.object({ scheme: z.string(), id: z.string(), permissions: z.string() })).readonly(),
  /** In base64, and only with `--value`. Null: its client has written null. */
  value: z.string().nullable().optional(),
});

export const treeSchema = z.object({
  schema: z.literal('succession.tree/1'),
  /** `before`: only the transactions below this zxid count. */
  source: z
    .discriminatedUnion('kind', [
      z.object({ kind: z.enum(['best-disk', 'disk']), host: z.string(), before: zxidSchema.optional() }),
      z.object({
        kind: z.literal('backup'),
        run: z.string(),
        host: z.string(),
        before: zxidSchema.optional(),
      }),
      z.object({ kind: z.enum(['folder', 'file']), path: z.string(), before: zxidSchema.optional() }),
    ])
    .readonly(),
  /** The last transaction that the tree has. Null: it is not known. */
  last: lastTransactionSchema.nullable(),
  /** False: files are damaged or missing, and `warnings` say which. */
  isIntact: z.boolean(),
  warnings: z.array(z.string()).readonly(),
  /** The named znode, and the sums of its subtree. */
  znode: znodeSchema,
  total: subtreeSchema,
  /** Its 1,000 largest children, and below each the subtrees with 0.5 % of `total`. A parent comes before its children, the largest first. */
  subtrees: z.array(subtreeSchema).readonly(),
  /** Up to 20, the largest first. */
  largestValues: z.array(z.object({ path: z.string(), bytes: count })).readonly(),
  /** The parents whose list of children takes more than half of the default `jute.maxbuffer`, the longest first. */
  longLists: z.array(z.object({ path: z.string(), bytes: count, children: count })).readonly(),
});
export type TreeSummary = Readonly<z.infer<typeof treeSchema>>;
