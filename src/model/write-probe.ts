import * as z from 'zod';

const ms = z.number().min(0);

export const writeProbeReadingSchema = z.object({
  acknowledged: z.int(),
  /**
   * Writes with an unknown outcome, because the connection broke. They do not count as acknowledged and are
   * not repeated.
   */
  unknown: z.int(),
  /** Acknowledged writes that a later read in the same session did not find. */
  readsMissing: z.int(),
  /**
   * ms since the last acknowledged write of any client. Null before the first. While the write probe rests,
   * only the time since a write was due.
   */
  sinceLastWriteMs: ms.nullable(),
  longestGapMs: ms,
  /** Sum of the gaps longer than 500 ms, in ms, including an open gap. */
  unavailableMs: ms,
  /**
   * Sum of the gaps longer than 3 s. Shorter ones can be slow writes. Absent: the same as `unavailableMs`.
   */
  interruptedMs: ms.optional(),
  /** Why the write probe does not write now, or can't reach a server. Absent while it writes. */
  held: z.string().optional(),
  /** Why a server refuses the writes, and the remedy. Absent: no client was refused since its last write. */
  refusal: z.string().optional(),
});
/** The figures of a write probe since its start. */
export type WriteProbeReading = Readonly<z.infer<typeof writeProbeReadingSchema>>;

export const lostWritesSchema = z.object({
  address: z.string().min(1),
  /**
   * Number of writes checked on this member. Lower if it joined late or was down while writes were verified
   * and deleted.
   */
  checked: z.int(),
  lost: z.int(),
  /** At most ten of them, for messages. */
  examples: z.array(z.string()).readonly(),
});
/** Acknowledged writes that a member does not have. */
export type LostWrites = Readonly<z.infer<typeof lostWritesSchema>>;
