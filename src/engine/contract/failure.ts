// Why a run stops: one record that the terminal, the journal and the report all show.

import * as z from 'zod';
import { narrowChecks, taskKinds } from './task-kinds.js';
import { serverReportSchema } from '../../model/server-report.js';

const runFailureCodes = [
  'not-as-planned',
  'host-unknown',
  'unexpected-configuration',
  'leftover-data',
  'member-down',
  'two-leaders',
  'unexpected-server',
  'wrong-member',
  'wrong-version',
  'no-way-back',
  'member-lost-in-restore',
  'diverged',
  'gate-limit',
  'seed-failed',
  'action-failed',
  'no-schedule',
  'refuted',
  'budget-spent',
  'journal-unwritable',
  'lock-lost',
  'lock-unknown',
  'lost-writes',
] as const;

export type RunFailureCode = (typeof runFailureCodes)[number];

/** Stable codes. The files in `../failures/` explain them. A task fails with its kind as the code. */
export const failureCodes = [...runFailureCodes, ...taskKinds] as const;

export type FailureCode = (typeof failureCodes)[number];

/** Who must act: the operator of the run, the people who run the hosts, or the maintainers of this program. */
const responsibleParties = ['operator', 'cluster', 'tool'] as const;

const strings = z.array(z.string()).readonly();

export const failureSchema = z.object({
  code: z.enum(failureCodes),
  responsible: z.enum(responsibleParties),
  message: z.string(),
  /** The hosts that have failed, as far as they are known. If causes were found, those with a cause. */
  hosts: strings.optional(),
  /** What the servers reported, if they were asked. */
  servers: z.array(serverReportSchema).readonly().optional(),
  /** What else was seen, one line each. */
  seen: strings,
  expected: z.string(),
  /** What to correct first, an instruction each. Views add how to continue the run. */
  next: strings,
  /** Commands that help in this case, besides `resume` and `rollback` of a stopped run. */
  commands: z
    .array(z.object({ command: z.string(), purpose: z.string() }).readonly())
    .readonly()
    .optional(),
  /** Set if nothing has failed: the plan has announced that the run waits here for the operator. */
  isPlanned: z.literal(true).optional(),
  /** For the code `diverged`: the members that can have the only copy of a write. */
  withOwnWrites: strings.optional(),
  /** For the code `checks`: the narrower value of `--ignore`, such as `clients` if sessions have not come back. */
  ignoredAs: z.enum(narrowChecks).optional(),
});

export type Failure = Readonly<z.infer<typeof failureSchema>>;

/** A failure without its evidence. Its `message` and `next` can still quote a host. */
export const failureSummarySchema = failureSchema.omit({ seen: true, servers: true });

export type FailureSummary = Readonly<z.infer<typeof failureSummarySchema>>;

/** What is always true of a code. Text in simple Markdown. */
export const failureEntrySchema = z.object({
  meaning: z.string(),
  /** The usual cause. */
  cause: z.string(),
  /** Who must act in the usual case. `Failure.responsible` has the present one. */
  responsible: z.enum(responsibleParties),
  /** What the failure shows under `seen`. */
  evidence: z.string(),
  /** What to do, in this order. */
  remedy: strings,
});

export type FailureEntry = Readonly<z.infer<typeof failureEntrySchema>>;
