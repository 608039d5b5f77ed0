// The schemas of client-sessions.ts. The dashboard uses that file, and has no zod.

import * as z from 'zod';

const count = z.int().min(0);

/** Sessions whose timeout is shorter than the longest time without writes that the plan expects. */
export const shortSessionsSchema = z.object({
  expectedGapMs: z.number().min(0),
  /** At most 200 groups, those with the shortest timeout first. */
  sessions: z.array(z.object({ address: z.string(), timeoutMs: count, count })).readonly(),
});

export const sessionsSchema = z.array(z.object({ id: z.string(), address: z.string() })).readonly();

export const clientSessionsSchema = z.object({
  /** The connections to all members and observers, without those of Succession. */
  connections: count,
  /** The stage after which they were counted. Absent: before the first stage. */
  stage: z.int().min(1).optional(),
  /** How many fewer these are than before the stage. 0 before the first stage. */
  missing: count,
  /** Only before the first stage, and only if the servers tell the timeouts. */
  short: shortSessionsSchema.optional(),
  /** Only before the first stage: the sessions themselves. Absent: the servers do not list them. */
  listed: sessionsSchema.optional(),
  /** Only after a stage: those of `listed` that are connected to no server. Absent: that is not known. */
  ended: sessionsSchema.optional(),
});
