// What the checks of `status` have found at the end of a run.

import * as z from 'zod';
import { serverReportSchema } from '../../model/server-report.js';
import { comparedDataSchema, remainingDefectSchema } from './member-check-schemas.js';

export const finalVerdictSchema = z.object({
  /** Why `status` says "Failing", a clause each. Empty: it does not. */
  failures: z.array(z.string()).readonly(),
  ...comparedDataSchema.shape,
  /** The members whose transaction logs were not read for holes. Absent: none. */
  unreadLogs: z.array(z.string()).readonly().optional(),
  /** Other data, and what would keep a member from its next start or election. */
  defects: z.array(remainingDefectSchema.readonly()).readonly(),
  /** What the members have reported. */
  servers: z.array(serverReportSchema).readonly().optional(),
});

export type FinalVerdict = Readonly<z.infer<typeof finalVerdictSchema>>;
