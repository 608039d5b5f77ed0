// What `succession history` finds.

import * as z from 'zod';
import { changeKinds } from '../../servers/storage/timeline/session-lines.js';

const count = z.int().min(0);
/** `at`: by the clock of the leader, in ms since 1970. */
const transaction = z.object({ zxid: z.string(), at: z.number().min(0) });
const span = { first: transaction, last: transaction };
/** In hexadecimal, as the servers log it. `0x0`: the leader itself, which deletes empty containers and expired znodes. */
const session = z.string();
/** `path`: the deepest one that has all znodes of the line. */
const sessionLine = { ...span, session, path: z.string() };

const deletionSchema = z.object({
  ...sessionLine,
  znodes: count,
  /** Whether it has removed `path` itself. */
  deletesTop: z.boolean(),
  /** The `succession restore` that undoes it. Null: these files have no whole state from before it. */
  undo: z.string().nullable(),
});

const writesSchema = z.object({
  ...sessionLine,
  /** `endSession`: ephemeral znodes that went with their session. */
  counts: z.record(z.enum(changeKinds), count),
  /** Null: the line is shorter than a second. */
  perSecond: z.number().nullable(),
});

const eventSchema = z.discriminatedUnion('kind', [
  /** `first` is the transaction before an election or a pause, and `last` the one after it. */
  z.object({ kind: z.enum(['election', 'pause', 'reconfiguration']), ...span }),
  /** `sessions`: the first ten. */
  z.object({ kind: z.enum(['expired', 'closed']), ...span, count, sessions: z.array(session).readonly() }),
]);

const changeSchema = z.object({
  ...transaction.shape,
  session,
  kind: z.enum(changeKinds),
  path: z.string(),
  /** Known only when it is created, or goes with its session. */
  isEphemeral: z.boolean(),
  /** Null: the change sets no value. */
  valueBytes: count.nullable(),
});

export const historySchema = z.object({
  schema: z.literal('succession.history/1'),
  path: z.string(),
  /** The files that were read, for people. */
  source: z.string(),
  /** The first transaction in the logs of the source. Null: they have none. */
  oldest: transaction.nullable(),
  /** False: earlier transactions were asked for, and the logs no longer have them. */
  reachesBack: z.boolean(),
  /** All transactions from `--since` to `--until`, also those outside of `path`. Null: there is none. */
  searched: z.object({ ...span, transactions: count }).nullable(),
  /** The logs lack the transactions between `first` and `last`. */
  gaps: z.array(z.object(span)).readonly(),
  /** The most unusual first. */
  deletions: z.array(deletionSchema).readonly(),
  /** All other changes: the busiest lines and the rarest ones, the oldest first. */
  writes: z.array(writesSchema).readonly(),
  /** They concern the whole ensemble. The oldest first. */
  events: z.array(eventSchema).readonly(),
  /** The newest single changes, the oldest first. Null: they concern several znodes, and `--details` is not given. */
  changes: z.array(changeSchema).readonly().nullable(),
  /** How long the four lists would be without `--limit`. */
  totals: z.object({ deletions: count, writes: count, events: count, changes: count }),
  /** By session, if a member knows it. `address`: as `member` sees it. Null: no cluster was asked. */
  clients: z
    .record(
      session,
      z.object({ address: z.string(), member: z.string(), knownFrom: z.enum(['connection', 'log']) }),
    )
    .nullable(),
  /** For people: how the times were read, and why an address can be missing. */
  notes: z.array(z.string()).readonly(),
  /** For people: damaged files, and gaps. */
  warnings: z.array(z.string()).readonly(),
});
export type History = Readonly<z.infer<typeof historySchema>>;
