// The sessions of applications, as a run counts them before its first stage and after each stage.

import type * as z from 'zod';
import { duration } from '../../model/duration.js';
import { countWords, formatList } from '../../model/wording.js';
import type { clientSessionsSchema, sessionsSchema, shortSessionsSchema } from './client-session-schemas.js';

export type ShortSessions = Readonly<z.infer<typeof shortSessionsSchema>>;
export type Sessions = z.infer<typeof sessionsSchema>;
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
