// The stored forms of the types in lost-member.ts. The dashboard uses that file, and must not load zod.

import * as z from 'zod';

/**
 * - `gone`: its machine never returns. The run does not log in to it any more.
 * - `down`: its host answers, but its server can't serve. The run stops and fences that server.
 */
export const lostMemberSchema = z.object({ address: z.string().min(1), condition: z.enum(['down', 'gone']) });

/** A command that helps, and what it does. */
export const offeredCommandSchema = z.object({ command: z.string(), purpose: z.string() });
