// What a test and program.ts tell each other.

import * as z from 'zod';

/** An object is the request of a plan. */
const commandSchema = z.union([
  z.enum(['status', 'recover']),
  z.object({ restart: z.array(z.string()) }),
  z.object({ rebuild: z.array(z.string()) }),
]);

export const jobSchema = z.object({
  home: z.string(),
  cluster: z.string(),
  commands: z.array(commandSchema),
  /** How many of the answers to one question are lost singly. */
  maxTurns: z.int(),
});

export const lossReportSchema = z.object({
  command: commandSchema,
  /** With all answers. */
  said: z.string(),
  permissions: z.array(z.string()),
  /** The number of replays that have lost an answer. */
  lost: z.int(),
  /** The losses after which the command still waited. */
  waiting: z.array(z.string()),
  /** The losses that have added a permission. */
  holes: z.array(z.string()),
});

export type Command = z.infer<typeof commandSchema>;
export type LossReport = z.infer<typeof lossReportSchema>;
