// Notifications for people who do not watch the run. They learn when it starts, needs an approval, and ends.

import * as z from 'zod';
import { conditionOf } from '../../model/member-condition.js';
import { formatList } from '../../model/wording.js';
import { stepVerb } from '../../planner/work/stage-work.js';
import { type Failure, type FailureSummary, failureSummarySchema } from '../contract/failure.js';
import { spell } from '../contract/next-command.js';
import { failureCatalogue } from '../failures/catalogue.js';
import { eventMessage } from './event-registry.js';
import { type JournalRecord, purposeSchema } from './events.js';
import { currentStage, type RunState, stepInFlight } from './run-state.js';
import { approvalRequestSchema } from '../contract/approvals.js';

const count = z.int().min(0);

/**
 * The document `succession.notification/1`. It has no output of hosts, because more people read a chat than may
 * log in to a host. `succession show` prints that output.
 */
export const notificationSchema = z.object({
  schema: z.literal('succession.notification/1'),
  /** The same in every attempt to deliver it, so that a receiver can drop duplicates. */
  id: z.string(),
  /** `started` also covers a run that is resumed or rolled back. */
  event: z.enum(['started', 'approval-requested', 'paused', 'stopped', 'finished']),
  at: z.iso.datetime(),
  /** Everything in one line, for people. `&`, `<` and `>` are written as `&amp;`, `&lt;` and `&gt;`, as Slack requires. */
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
  const failure = record.kind === 'run-stopped' ? notifiedFailure(record.failure, state) : null;
  const message =
    record.kind === 'run-stopped' && failure !== null
      ? eventMessage({ ...record, failure: { ...record.failure, message: failure.message } }, state)
      : messageOf(record, state, by);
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
    failure,
  };
}

function messageOf(record: JournalRecord, state: RunState, by: string): string | null {
  if (record.kind === 'run-started') return `started by ${by}`;
  return eventMessage(record.kind === 'run-paused' ? { ...record, seen: [] } : record, state);
}

/**
 * What a notification says about a failure. Any `message` or `next` can quote a host: a failed download prints its URL
 * with the password, and a server logs what clients send. So both are made anew, from the code and from typed facts.
 * `stopped`: the state after the record `run-stopped`, or null if the journal does not have the failure.
 */
export function notifiedFailure(failure: Failure, stopped: RunState | null): FailureSummary {
  const { code, responsible, expected, commands } = failure;
  const { meaning, remedy } = failureCatalogue[code];
  const facts = stopped === null ? ['The output of the command has the details'] : factsOfStop(stopped);
  const message = `${meaning} ${facts.join('. ')}`;
  return { code, responsible, message, expected, next: remedy, ...(commands && { commands }) };
}

function factsOfStop(state: RunState): readonly string[] {
  const [step, stage] = [stepInFlight(state)?.step, currentStage(state)];
  const silent = state.serversAtStop.filter((report) => conditionOf({ report }).kind !== 'serves');
  return [
    ...(step && stage ? [`Unfinished step: ${step.id} ${stepVerb(step.kind, stage)} ${step.host}`] : []),
    ...(silent.length === 0 ? [] : [`Not serving: ${formatList(silent.map(({ address }) => address))}`]),
    `Details: \`${spell({ kind: 'show', run: state.run })}\``,
  ];
}
