// The lock in the cluster, as this process holds it.

import { startOnlyWithData } from '../../model/empty-servers.js';
import { withLimit } from '../../time/limit.js';
import { type PauseWatch, watchForPause } from '../../time/pause-watch.js';
import type { ClusterLock, LockHolder, Unanswered } from '../contract/cluster-lock.js';
import type { Failure } from '../contract/failure.js';
import { type LockHost, takeLock } from './living-holder.js';
import type { RunState } from '../journal/run-state.js';

export interface HeldLock {
  /** Why this process must change nothing more; null: it holds the lock. Call it before each change. */
  readonly objection: () => Promise<Failure | null>;
  /** The failure `lock-lost` if another process has the lock, or null. Takes 3 s at most. */
  readonly loss: () => Promise<Failure | null>;
  /**
   * Does `work`, which checks the lock and then changes the cluster. Its signal aborts after a pause of this process in which another
   * one could have taken the lock.
   */
  readonly guard: <T>(work: (watch: PauseWatch) => Promise<T>) => Promise<T>;
  /** Releases the lock, unless another process holds it. */
  readonly release: () => ReturnType<ClusterLock['release']>;
}

/** The session of this process ends 6 s after its last ping, and pings are 2 s apart. */
const PAUSE_MS = 4000;

/** `taken` is false if the run continues although the lock could not be read. It is then taken as soon as the cluster answers. */
export function heldLock(host: LockHost, holder: LockHolder, taken: boolean): HeldLock {
  let isTaken = taken;
  const objection = async (signal: AbortSignal): Promise<Failure | null> => {
    if (!isTaken) {
      const result = await takeLock({ ...host, signal }, holder, false);
      if (result.kind === 'held') return lost(result.by);
      if (result.kind === 'free') return released(holder.run);
      if (result.kind === 'unknown') return unanswered(result);
      isTaken = true;
      return null;
    }
    const view = await host.lock.holder(signal);
    if (view.kind === 'unknown') return unanswered(view);
    if (view.kind === 'free') return released(holder.run);
    return view.by.token === holder.token ? null : lost(view.by);
  };
  return {
    objection: () => objection(host.signal),
    loss: async () => {
      const failure = await withLimit({ limitMs: 3000 }, ({ signal }) => objection(signal));
      return failure?.code === 'lock-lost' ? failure : null;
    },
    guard: (work) => watchForPause({ pauseMs: PAUSE_MS, stop: host.signal }, work),
    release: () => host.lock.release(holder.token, host.signal),
  };
}

/** `run X, process 7 of ann@bastion, since …`. */
export function describeHolder({ run, owner, pid, since }: LockHolder): string {
  return `run ${run}, process ${pid} of ${owner}, since ${since}`;
}

const expected = 'the token of this process in /succession/lock';

function lost(by: LockHolder): Failure {
  return {
    code: 'lock-lost',
    responsible: 'operator',
    message: `another process took the cluster's lock: ${describeHolder(by)}`,
    seen: [`/succession/lock: ${describeHolder(by)}`],
    expected,
    next: [],
    commands: [{ command: `succession watch ${by.run}`, purpose: `follow the run as ${by.owner}` }],
  };
}

/** The lock is free, although this run has not released it. */
export function released(run: string): Failure {
  return {
    code: 'lock-lost',
    responsible: 'operator',
    message: `run ${run} no longer has the cluster's lock: a copy of the run was finished, or the run was abandoned`,
    seen: ['/succession/lock does not exist'],
    expected,
    next: [],
    commands: [
      { command: 'succession status --cluster FILE', purpose: 'show the present state of the cluster' },
      { command: `succession runs --abandon ${run}`, purpose: 'end this run for good' },
      { command: `succession resume ${run} --force`, purpose: 'continue it in spite of that' },
    ],
  };
}

export function unanswered({ reason, isRefused }: Omit<Unanswered, 'kind'>): Failure {
  const failure = {
    code: 'lock-unknown',
    message: `the cluster's lock can't be read: ${reason}`,
    seen: [reason],
  } as const;
  if (isRefused === true)
    return {
      ...failure,
      responsible: 'operator',
      expected: 'access to /succession/lock',
      next: ['correct the login or the access list that the message names'],
      commands: [
        { command: 'succession status --cluster FILE', purpose: 'show whether a run can take the lock' },
      ],
    };
  return {
    ...failure,
    responsible: 'cluster',
    expected: 'a quorum that serves /succession/lock',
    next: [
      'start the members that do not serve, or let this machine reach their client ports',
      startOnlyWithData,
    ],
    commands: [{ command: 'succession status --cluster FILE', purpose: 'show which members serve' }],
  };
}

/**
 * Why a run must not continue while the lock can't be read; null: it can. Without a quorum the lock can't change, so it still
 * belongs to a run that has begun a stage. Copies of the state folder would all claim that, so only the folder of the last
 * process continues, where the process lock admits one process. With `force` the operator takes responsibility for a copy.
 *
 * One case remains: a copy resumed the run, then the quorum was lost, and then both folders are resumed. As soon as a quorum
 * serves, one of them takes the lock, and the other stops before its next change.
 */
export function objectionWithoutQuorum(
  force: boolean,
  mark: 'own' | 'copied' | 'none',
  { run, stages }: RunState,
  answer: Unanswered,
): Failure | null {
  const failure = unanswered(answer);
  if (stages.length === 0) return failure;
  if (force || mark === 'own') return null;
  return {
    ...failure,
    message: `this state folder is a copy, and without a quorum it is unknown whether another process works on run ${run}`,
    next: ['resume on the machine and in the folder where the last process of the run worked'],
    commands: [
      {
        command: `succession resume ${run} --force`,
        purpose: 'continue here, if you are sure that no other process works on the run',
      },
    ],
  };
}
