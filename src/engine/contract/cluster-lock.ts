// The lock in the cluster: one process at a time changes the cluster, from any machine.

import * as z from 'zod';

/** The lock's content: the process that holds it. */
export const lockHolderSchema = z.object({
  run: z.string(),
  /** The operator, as `user@host`. */
  owner: z.string(),
  /** When it took the lock, ISO 8601, by its own clock. */
  since: z.string(),
  /** Random for each process, so a copy of the state folder does not contain it. */
  token: z.string(),
  /** The process id on the owner's host. */
  pid: z.int().min(1),
  /** Names the boot and the pid namespace in which `pid` is valid (`pidSpace()`), where the system tells them. */
  pidSpace: z.string().nullable(),
});

export type LockHolder = Readonly<z.infer<typeof lockHolderSchema>>;

export type LockView =
  | {
      readonly kind: 'held';
      readonly by: LockHolder;
      /** Whether its process has a session with the ensemble. A dead process keeps it for some seconds. */
      readonly connected: boolean;
    }
  | { readonly kind: 'free' }
  | Unanswered;

/** The cluster did not answer, so the state of the lock is not known. */
export interface Unanswered {
  readonly kind: 'unknown';
  readonly reason: string;
  /** Set if the ensemble refuses our credentials, or our access to the lock's node. */
  readonly isRefused?: true;
}

export type LockResult = { readonly kind: 'acquired' } | Exclude<LockView, { readonly kind: 'free' }>;

/** The lock is a persistent node. It survives the death of its holder, because an interrupted run still owns the cluster. */
export interface ClusterLock {
  /**
   * Takes the lock if it is free, or from the process with the token `from`. Until `disconnect`, this process then keeps a
   * session that shows that it lives.
   */
  acquire(holder: LockHolder, from: string | null, signal: AbortSignal): Promise<LockResult>;
  /** Releases the lock if the process with this token holds it. */
  release(
    token: string,
    signal: AbortSignal,
  ): Promise<{ readonly kind: 'released' | 'not-held' } | Unanswered>;
  holder(signal: AbortSignal): Promise<LockView>;
  /** Ends the session that shows that this process lives. The lock stays. Never rejects. */
  disconnect(): Promise<void>;
}
