// What the server of the dashboard reads: a run, or a plan that was not started.

import type { ApprovalDecision } from '../../engine/contract/approvals.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import type { LiveReading } from '../../engine/journal/live-state.js';
import type { ServerReport } from '../../model/server-report.js';
import type { Measured } from '../report/report-body.js';
import type { PlanDraft } from './plan-draft.js';

/** An idle stream has an event this often. A tunnel can hang without an error, so a page counts on them. */
export const pulseMs = 2000;

/** What the members reported to the server of the dashboard. `at` in ms since the epoch. */
export interface MemberReports {
  readonly at: number;
  readonly services: readonly ServerReport[];
}

/** A run at one moment. */
export interface PageMoment {
  /** Increases when another journal replaces this one: a simulation was repeated. */
  readonly generation: number;
  readonly records: readonly JournalRecord[];
  /** Null: no process works on the run, or its state file is missing. */
  readonly live: LiveReading | null;
  /** Null: the process of the run reports them, or they can't be asked. Absent: a plan. */
  readonly members?: MemberReports | null;
  /** Why the journal can't be read to its end; null when it can. */
  readonly damage: string | null;
  /** Absent: a run. */
  readonly draft?: PlanDraft;
}

/** What the write probe measured in the whole run, and recently. */
export interface PageAvailability extends Measured {
  /** Acknowledged writes in each of the last seconds until `untilMs`, in ms since the epoch. */
  readonly recent: { readonly untilMs: number; readonly acknowledged: readonly number[] };
}

/** A run, or a plan, that is watched. */
export interface PageSource {
  readonly run: string;
  readonly read: () => PageMoment;
  /** Resolves when the run has changed. */
  readonly changed: () => Promise<void>;
  readonly availability: () => PageAvailability;
  /** Returns why the decision does not count. With null, the process of the run reads it within a second. */
  readonly decide: (id: string, decision: ApprovalDecision) => Promise<string | null>;
}
