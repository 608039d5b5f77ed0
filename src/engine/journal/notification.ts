// Notifications for people who do not watch the run. They learn when it starts, needs an approval, and ends.

import * as z from 'zod';
import { failureSummarySchema } from '../contract/failure.js';
import { eventMessage } from './event-registry.js';
import { type JournalRecord, purposeSchema } from './events.js';
import type { RunState } from './run-state.js';
import { approvalRequestSchema } from '../contract/approvals.js';

const count = z.int().min(0);

/**
 * The document `succession.notification/1`. It omits the evidence of a failure, which can be long.
 * `succession show` prints it.
 */
export const notificationSchema = z.object({
  schema: z.literal('succession.notification/1'),
  /** The same in every attempt to deliver it, so that a receiver can drop duplicates. */
  id: z.string(),
  /** `started` also covers a run that is resumed or rolled back. */
  event: z.enum(['started', 'approval-requested', 'paused', 'stopped', 'finished']),
  at: z.iso.datetime(),
  /** Everything in one line, for people. */
  text: z.string(),
  /** The same line for a chat that renders Markdown. Succession 0.1.0 did not send it. */
  markdown: z.string().optional(),
  run: z.string(),
  purpose: purposeSchema,
  cluster: z.string(),
  /** Who started the run, or resumed it last, as `user@host`. */
  by: z.string(),
  stages: z.object({ done: count, total: count }),
  approval: approvalRequestSchema.pick({ id: true, question: true, about: true }).nullable(),
  failure: failureSummarySchema.nullable(),
});

export type Notification = Readonly<z.infer<typeof notificationSchema>>;

const notified: Partial<Record<JournalRecord['kind'], Notification['event']>> = {
  'run-started': 'started',
  'run-resumed': 'started',
  'rollback-started': 'started',
  'approval-requested': 'approval-requested',
  'run-paused': 'paused',
  'run-stopped': 'stopped',
  'run-finished': 'finished',
};

/** The notification about `record`, or null if nobody needs one. `state` already includes the record. */
export function notificationOf(record: JournalRecord, state: RunState, by: string): Notification | null {
  const { run, purpose, cluster } = state;
  const event = notified[record.kind];
  const request = record.kind === 'approval-requested' ? record : null;
  // A request with an end time is a quiet time. It ends by itself, so it needs nobody's attention.
  if (event === undefined || request?.until !== undefined) return null;
  const message = record.kind === 'run-started' ? `started by ${by}` : eventMessage(record, state);
  return {
    schema: 'succession.notification/1',
    id: `${run}-${record.seq}`,
    event,
    at: record.at,
    text: `${cluster}: ${purpose} ${run} ${message ?? event}`,
    run,
    purpose,
    cluster,
    by,
    stages: {
      done: state.stages.filter((stage) => stage.endedAt !== null && stage.number !== state.undoes).length,
      total: state.plan.stages.length,
    },
    approval: request && { id: request.id, question: request.question, about: request.about },
    failure: record.kind === 'run-stopped' ? failureSummarySchema.parse(record.failure) : null,
  };
}
