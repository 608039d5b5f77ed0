// The sessions of applications, as a run counts them before its first stage and after each stage.

import * as z from 'zod';
import { duration } from '../../model/duration.js';
import { countWords, formatList } from '../../model/wording.js';

const count = z.int().min(0);

/** Sessions whose timeout is shorter than the longest time without writes that the plan expects. */
const shortSessionsSchema = z.object({
  expectedGapMs: z.number().min(0),
  /** At most 200 groups, those with the shortest timeout first. */
  sessions: z.array(z.object({ address: z.string(), timeoutMs: count, count })).readonly(),
});
export type ShortSessions = Readonly<z.infer<typeof shortSessionsSchema>>;

const sessionsSchema = z.array(z.object({ id: z.string(), address: z.string() })).readonly();
export type Sessions = z.infer<typeof sessionsSchema>;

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
export type ClientSessions = Readonly<z.infer<typeof clientSessionsSchema>>;

const maxNamed = 5;

/** A sentence without its full stop. Null if no session has such a timeout. */
export function shortSessionWords({ expectedGapMs, sessions }: ShortSessions): string | null {
  if (sessions.length === 0) return null;
  const total = sessions.reduce((sum, group) => sum + group.count, 0);
  const named = sessions
    .slice(0, maxNamed)
    .map((group) => `${group.count} of ${group.address} with ${duration(group.timeoutMs)}`);
  const others = sessions.length > maxNamed ? ['others'] : [];
  return `${countWords(total, 'session')} can expire, because the timeout is shorter than the expected gap of ${duration(expectedGapMs)}: ${formatList([...named, ...others])}`;
}
