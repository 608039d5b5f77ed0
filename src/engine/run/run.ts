// A run as the engine sees it: the ports that its caller provides, its journal and its lock. Also the ways in which it ends.

import { type Address, addressesIn } from '../../model/ensemble.js';
import { type ServerReport, serverReports } from '../../model/server-report.js';
import type { ApprovalChannel } from '../contract/approvals.js';
import type { DependentReading } from '../contract/dependent.js';
import type { Failure } from '../contract/failure.js';
import type { IgnoredName } from '../contract/task-kinds.js';
import type { RunTasks } from '../contract/task.js';
import type { TaskProgress } from '../contract/task-data.js';
import type { GatePorts } from '../gate/wait-for-gate.js';
import type { RunEvent } from '../journal/events.js';
import { JournalUnwritableError } from '../journal/journal.js';
import type { RunState } from '../journal/run-state.js';
import type { HeldLock } from '../lock/held-lock.js';
import { observeServices, type Services } from '../observe/cluster-snapshot.js';
import type { ProvedRest, RestToProve } from './prove-rest.js';

/** The journal, and the state that follows from it. `append` resolves when the record is on disk and in `state`. */
export interface RunLog {
  readonly state: () => RunState;
  readonly append: (event: RunEvent) => Promise<void>;
}

/** A run that this process works on. */
export interface Run extends GatePorts {
  readonly log: RunLog;
  readonly lock: HeldLock;
  /** Calls `proveRest`, usually in another thread. A proof on the main thread would delay the write probe. */
  readonly proveRest: (rest: RestToProve) => Promise<ProvedRest>;
  /**
   * Announces the next calls of `proveRest` if all goes as planned, so that these proofs can run during the present step.
   * Each call replaces the earlier announcements.
   */
  readonly proveAhead?: (rests: readonly RestToProve[]) => void;
  /** The platform's tasks around the stages, if it has any. */
  readonly runTasks?: RunTasks;
  /** The kinds of tasks whose failures the operator ignores with `--ignore`. */
  readonly ignored?: readonly IgnoredName[];
  /** The members that had other data than the rest when the present stage began. */
  readonly withOtherData?: readonly Address[];
  /** The operator, as `user@host`. */
  readonly by: string;
  /** Where a person approves steps. Without it, a run that needs an approval pauses. */
  readonly approvalChannel?: ApprovalChannel;
  readonly onTaskProgress?: (progress: TaskProgress) => void;
  /** Gets a sentence every few seconds during a long wait or check. */
  readonly note?: (text: string) => void;
  /** Gets what a step needs from a person. */
  readonly onRequest?: (text: string) => void;
  /** Receives the state of the servers during tasks and approvals. At other times the gates report it. */
  readonly onServices?: (services: Services) => void;
  /** Receives the state of the dependent service, about once a second for each member. */
  readonly onDependent?: (reading: DependentReading) => void;
  /** Asks who leads the dependent service now. Null: nobody, or that is not known. Absent: the platform has none. */
  readonly dependentLeader?: () => Promise<Address | null>;
  /** Whether the operator has asked for a pause after the present action, as with the first Ctrl-C. */
  readonly pauseRequested: () => boolean;
  /** Aborted if the operator stops the run at once, as with the second Ctrl-C. */
  readonly signal: AbortSignal;
}

/** How this process's part of a run has ended. */
export type RunEnd =
  | { readonly kind: 'finished' }
  /** `seen`: the errors of hosts or connections behind the reason. */
  | { readonly kind: 'paused'; readonly reason: string; readonly seen?: readonly string[] }
  | { readonly kind: 'stopped'; readonly failure: Failure }
  /** Another process has the cluster's lock. This process has changed nothing since, not even the journal. */
  | { readonly kind: 'lock-lost'; readonly failure: Failure };

/** What the operator has asked for: nothing, a pause after the present action, or a stop at once. */
export type Interruption = 'none' | 'pause' | 'abort';

export function interruptionOf({ signal, pauseRequested }: Run): Interruption {
  if (signal.aborted) return 'abort';
  return pauseRequested() ? 'pause' : 'none';
}

/** Both interruptions leave a run that `resume` continues. */
export function pausedBy(interruption: Exclude<Interruption, 'none'>): RunEnd {
  const reason =
    interruption === 'abort'
      ? 'stopped at once by the operator'
      : 'at the request of the operator, between two steps';
  return { kind: 'paused', reason };
}

/** Journals why a run does not continue. */
export async function recordEnd(
  run: Pick<Run, 'log' | 'lock' | 'platform' | 'signal'>,
  end: Exclude<RunEnd, { readonly kind: 'finished' | 'lock-lost' }>,
): Promise<RunEnd> {
  const { log, lock } = run;
  if (end.kind === 'paused') {
    await log.append({ kind: 'run-paused', reason: end.reason, ...(end.seen && { seen: end.seen }) });
    return end;
  }
  // The cause of the failure can be another process that has taken over the run. On a shared state folder it appends to
  // the same journal, so this process must not write to it any more.
  if (end.failure.code === 'lock-lost') return { kind: 'lock-lost', failure: end.failure };
  const servers = end.failure.servers === undefined ? await serversNow(run) : null;
  const standing = await lock.confirmQuickly();
  if (standing.kind === 'lost') return { kind: 'lock-lost', failure: standing.failure };
  await log.append({ kind: 'run-stopped', failure: end.failure, ...(servers !== null && { servers }) });
  return end;
}

/** For the report: a failed action can have changed the ensemble since the last gate. Null after an abort. */
async function serversNow({
  log,
  platform,
  signal,
}: Pick<Run, 'log' | 'platform' | 'signal'>): Promise<readonly ServerReport[] | null> {
  const { plan, stages } = log.state();
  const stage = plan.stages.find(({ number }) => number === stages.at(-1)?.number) ?? plan.stages[0];
  if (stage === undefined) return null;
  const services = await observeServices(platform, addressesIn(stage.from, stage.ensemble), signal);
  return signal.aborted ? null : serverReports(services);
}

/**
 * The journal refuses a record after another process has appended to it. If that process has also taken the lock, the run
 * was taken over, which is a regular end. Any other error is thrown again.
 */
export async function endOfTakeover({ lock }: Pick<Run, 'lock'>, error: unknown): Promise<RunEnd> {
  const standing = error instanceof JournalUnwritableError ? await lock.confirmQuickly() : null;
  if (standing?.kind !== 'lost') throw error;
  return { kind: 'lock-lost', failure: standing.failure };
}
