// The cluster's lock, the znode /succession/lock, as this process holds it.
//
// A process can lose the lock without noticing. Ana closes her laptop during a run, and its ZooKeeper session
// ends. Ben resumes the run from a copy of its folder, and takes the lock. When Ana opens the laptop, her
// process must not continue. So a process reads the lock before each change, and aborts a change during which
// it was suspended.

import { startOnlyWithData } from '../../model/empty-servers.js';
import { withLimit } from '../../time/limit.js';
import { type PauseWatch, watchForPause } from '../../time/pause-watch.js';
import type { ClusterLock, LockHolder, Unanswered } from '../contract/cluster-lock.js';
import type { Failure } from '../contract/failure.js';
import { offer } from '../contract/next-command.js';
import type { FolderMark } from '../journal/run-folder.js';
import type { RunState } from '../journal/run-state.js';
import { type LockAccess, takeLock } from './living-holder.js';

/** Whether this process has the lock. It may change the cluster only if the answer is `held`. */
export type LockStanding =
  | { readonly kind: 'held' }
  /** Another process has taken or released the lock. The failure is `lock-lost`. */
  | { readonly kind: 'lost'; readonly failure: Failure }
  /** The lock can't be read. The failure is `lock-unknown`. */
  | { readonly kind: 'unknown'; readonly failure: Failure };

export interface HeldLock {
  /** Reads the lock. Call it before each change. */
  readonly confirm: () => Promise<LockStanding>;
  /**
   * Reads the lock for at most 3 s, also after the operator has stopped the run. Call it before a record
   * about a failure or an aborted change: if the lock is `lost`, the journal belongs to another process.
   */
  readonly confirmQuickly: () => Promise<LockStanding>;
  /**
   * Does `work`, which confirms the lock and then changes the cluster. The signal of `work` aborts if this
   * process was suspended for so long that another one could have taken the lock.
   */
  readonly guard: <T>(work: (watch: PauseWatch) => Promise<T>) => Promise<T>;
  /** Releases the lock, unless another process holds it. */
  readonly release: () => ReturnType<ClusterLock['release']>;
}

/**
 * The ZooKeeper session of this process ends 6 s after its last ping, and the pings are 2 s apart. So a
 * suspension of 4 s can be enough to lose the session.
 */
const PAUSE_MS = 4000;

/**
 * The lock of `holder`. `taken` is false if the run continues without a quorum (see
 * {@link resumeWithoutQuorum}). The first confirmation that the cluster answers then takes the lock.
 */
export function heldLock(access: LockAccess, holder: LockHolder, taken: boolean, clusterFile = ''): HeldLock {
  let isTaken = taken;
  const confirm = async (signal: AbortSignal): Promise<LockStanding> => {
    const wasTaken = isTaken;
    const view = wasTaken
      ? await access.lock.holder(signal)
      : await takeLock({ ...access, signal }, holder, false);
    switch (view.kind) {
      case 'acquired':
        isTaken = true;
        return { kind: 'held' };
      case 'held':
        return wasTaken && view.by.token === holder.token
          ? { kind: 'held' }
          : { kind: 'lost', failure: takenByOther(view.by) };
      case 'free':
        return { kind: 'lost', failure: released(holder.run, clusterFile) };
      case 'unknown':
        return { kind: 'unknown', failure: unanswered(view, clusterFile) };
    }
  };
  const confirmQuickly = (): Promise<LockStanding> =>
    withLimit({ limitMs: 3000 }, ({ signal }) => confirm(signal));
  return {
    confirm: () => confirm(access.signal),
    confirmQuickly,
    guard: (work) => watchForPause({ pauseMs: PAUSE_MS, stop: access.signal }, work),
    release: () => access.lock.release(holder.token, access.signal),
  };
}

/** `run X, process 7 of ann@bastion, since …`. */
export function describeHolder({ run, owner, pid, since }: LockHolder): string {
  return `run ${run}, process ${pid} of ${owner}, since ${since}`;
}

const expected = 'the token of this process in /succession/lock';

function takenByOther(by: LockHolder): Failure {
  return {
    code: 'lock-lost',
    responsible: 'operator',
    message: `another process took the cluster's lock: ${describeHolder(by)}`,
    seen: [`/succession/lock: ${describeHolder(by)}`],
    expected,
    next: [],
    commands: [offer({ kind: 'watch', run: by.run }, `follow the run as ${by.owner}`)],
  };
}

/** The failure for a lock that is free, although this run has not released it. */
export function released(run: string, clusterFile: string): Failure {
  return {
    code: 'lock-lost',
    responsible: 'operator',
    message: `run ${run} no longer has the cluster's lock: a copy of the run was finished, the run was abandoned, or the ensemble has lost its data`,
    seen: ['/succession/lock does not exist'],
    expected,
    next: [
      'unless you know who has ended the run, look for znodes of your own. If they are gone too, keep every disk',
    ],
    commands: [
      offer({ kind: 'status' }, 'show the present state of the cluster', clusterFile),
      offer({ kind: 'abandon', run }, 'end this run for good'),
      offer(
        { kind: 'resume', run, consent: '--force' },
        'continue it in spite of that, without a check of its earlier writes',
      ),
    ],
  };
}

/**
 * The failure for a lock that can't be read. Its remedy depends on whether the members refuse or are silent.
 */
export function unanswered({ reason, isRefused }: Omit<Unanswered, 'kind'>, clusterFile: string): Failure {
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
      commands: [offer({ kind: 'status' }, 'show whether a run can take the lock', clusterFile)],
    };
  return {
    ...failure,
    responsible: 'cluster',
    expected: 'a quorum that serves /succession/lock',
    next: [
      'start the members that do not serve, or let this machine reach their client ports',
      startOnlyWithData,
    ],
    commands: [offer({ kind: 'status' }, 'show which members serve', clusterFile)],
  };
}

/** Whether a process may continue a run although it can't read the lock. */
export type ResumeVerdict =
  { readonly kind: 'allowed' } | { readonly kind: 'refused'; readonly failure: Failure };

/**
 * A run can stop while the ensemble has no quorum, and `resume` must be able to repair that. Without a quorum
 * the lock can't be read, but it can't change either. So it still belongs to a run that has begun a stage.
 *
 * Every copy of the run's folder could argue in this way. Therefore only the folder in which the last process
 * worked may continue, and there the process lock admits only one process. With `--force`, the operator takes
 * the responsibility for a copy.
 *
 * One case remains: a copy has resumed the run, so both folders have the mark `own`. Then the quorum is lost,
 * and both are resumed. As soon as a quorum serves, one process takes the lock, and the other stops before
 * its next change.
 */
export function resumeWithoutQuorum(
  force: boolean,
  mark: FolderMark,
  { run, stages, clusterFile }: RunState,
  answer: Unanswered,
): ResumeVerdict {
  const failure = unanswered(answer, clusterFile);
  if (stages.length === 0) return { kind: 'refused', failure };
  if (force || mark === 'own') return { kind: 'allowed' };
  return {
    kind: 'refused',
    failure: {
      ...failure,
      message: `this state folder is a copy, and without a quorum it is unknown whether another process works on run ${run}`,
      next: ['resume on the machine and in the folder where the last process of the run worked'],
      commands: [
        offer(
          { kind: 'resume', run, consent: '--force' },
          'continue here, if you are sure that no other process works on the run',
        ),
      ],
    },
  };
}
