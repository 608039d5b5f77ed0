// The values that describe a server in the cluster files of several platforms.

import * as z from 'zod';

/** What `isLine` requires. */
export const lineRule = 'must be one line, without control characters and without a backslash at its end';

/**
 * A second line, or a line that continues on the next one, would change other settings of a new member's
 * zoo.cfg.
 */
export function isLine(text: string): boolean {
  return !/\p{Cc}|\\$/u.test(text);
}

export const portSchema = z.number().int().min(1).max(65_535);

export const portKeys = { clientPort: portSchema, quorumPort: portSchema, electionPort: portSchema };

/** The ports of a server: for clients, for followers, and for elections. */
export type Ports = Readonly<Record<keyof typeof portKeys, number>>;
