// What the engine needs from its caller, and how it ends.

import type { ApprovalChannel } from '../contract/approvals.js';
import type { RunTasks } from '../contract/task.js';
import type { TaskKind } from '../contract/task-kinds.js';
import type { TaskProgress } from '../contract/task-data.js';
import type { Failure } from '../contract/failure.js';
import type { HeldLock } from '../lock/held-lock.js';
import type { RunEvent } from '../journal/events.js';
import { JournalUnwritableError } from '../journal/journal.js';
import type { ProvedRest, RestToProve } from './prove-rest.js';
import type { RunState } from '../journal/run-state.js';
import type { Services } from '../observe/cluster-snapshot.js';
import type { GateHost } from '../gate/wait-for-gate.js';

/** The journal and its fold. `append` resolves when the record is on disk and in `state`. */
export interface RunLog {
  readonly state: () => RunState;
  readonly append: (event: RunEvent) => Promise<void>;
}

export interface EngineHost extends GateHost {
  readonly log: RunLog;
  readonly lock: HeldLock;
  /** `proveRest`, in another thread: it must not delay the write probe. */
  readonly proveRest: (rest: RestToProve) => Promise<ProvedRest>;
  /** Announces the next calls of `proveRest` if all goes as planned, so that their proofs can begin. Replaces earlier announcements. */
  readonly proveAhead?: (rests: readonly RestToProve[]) => void;
  /** Tasks around the stages; absent: none. */
  readonly runTasks?: RunTasks;
  /** Tasks whose failures the operator ignores. */
  readonly ignored?: readonly TaskKind[];
  /** The operator, as `user@host`. */
  readonly by: string;
  /** Absent: no person can approve. */
  readonly approvalChannel?: ApprovalChannel;
  readonly onTaskProgress?: (progress: TaskProgress) => void;
  /** Shows the state of the servers while no gate does. */
  readonly onServices?: (services: Services) => void;
  /** Whether the operator requested a pause after the present action. */
  readonly pauseRequested: () => boolean;
  /** Aborted if the operator stops the run at once. */
  readonly signal: AbortSignal;
}

/** How this process's part of a run ended. */
export type RunEnd =
  | { readonly kind: 'finished' }
  | { readonly kind: 'paused'; readonly reason: string }
  | { readonly kind: 'stopped'; readonly failure: Failure }
  /** Another process has the cluster's lock. This process changed nothing after that, not even the journal. */
  | { readonly kind: 'lock-lost'; readonly failure: Failure };

/** Journals why a run does not continue. */
export async function recordEnd(
  { log, lock }: Pick<EngineHost, 'log' | 'lock'>,
  end: Exclude<RunEnd, { readonly kind: 'finished' | 'lock-lost' }>,
): Promise<RunEnd> {
  if (end.kind === 'paused') {
    await log.append({ kind: 'run-paused', reason: end.reason });
    return end;
  }
  // The failure can be an effect of another process that now works on the run. It can use the same journal, under another
  // mount.
  const loss = end.failure.code === 'lock-lost' ? end.failure : await lock.loss();
  if (loss !== null) return { kind: 'lock-lost', failure: loss };
  await log.append({ kind: 'run-stopped', failure: end.failure });
  return end;
}

/** Throws `error` again, unless its cause is a process that has taken the lock and writes the same journal under another mount. */
export async function endOfTakeover({ lock }: Pick<EngineHost, 'lock'>, error: unknown): Promise<RunEnd> {
  const loss = error instanceof JournalUnwritableError ? await lock.loss() : null;
  if (loss === null) throw error;
  return { kind: 'lock-lost', failure: loss };
}
