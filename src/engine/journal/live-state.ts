// What the process of a run shows between two records of the journal. The run works without this file.

import * as z from 'zod';
import { failureCodes } from '../contract/failure.js';
import { writeProbeReadingSchema } from '../../model/write-probe.js';
import { serverReportSchema } from '../../model/server-report.js';
import { taskProgressSchema } from '../contract/task-data.js';

const ms = z.number();

/** A condition of the present gate. */
const liveConditionSchema = z.object({
  /** See `Condition` in gate/expectation.ts. */
  code: z.string(),
  label: z.string(),
  state: z.enum(['pass', 'wait', 'alarm']),
  seen: z.string(),
  /** Since when it has this state, in ms since the epoch. */
  since: ms,
  /** With which failure an alarm stops the run; null: none. */
  failureCode: z.enum(failureCodes).nullable(),
});

export type LiveCondition = Readonly<z.infer<typeof liveConditionSchema>>;

/** The gate that the run waits for. */
const liveGateSchema = z.object({
  conditions: z.array(liveConditionSchema).readonly(),
  /** Since the gate began to wait. After `limitMs` the gate fails. */
  waitedMs: ms,
  limitMs: ms,
  /** For how long all conditions have held. After `holdMs` the gate passes. */
  heldMs: ms,
  holdMs: ms,
});

export type LiveGate = Readonly<z.infer<typeof liveGateSchema>>;

/** The document `succession.live/1`: `live.json` in the folder of a run while its process lives. */
export const liveReadingSchema = z.object({
  schema: z.literal('succession.live/1'),
  /** In ms since the epoch. */
  at: ms,
  pid: z.int().min(1),
  /** Null: the run waits for no gate. */
  gate: liveGateSchema.nullable(),
  services: z.array(serverReportSchema).readonly(),
  /** When the servers were asked, in ms since the epoch; null: not yet. */
  servicesAt: ms.nullable(),
  writeProbe: writeProbeReadingSchema,
  /** Progress of the present task; null: none runs. */
  task: taskProgressSchema.nullable(),
  /** Whether the operator requested a pause. */
  pausing: z.boolean(),
});

export type LiveReading = Readonly<z.infer<typeof liveReadingSchema>>;
