// Finds out which process holds the cluster's lock, and whether that process is alive.
//
// The lock survives the death of its holder, so that no other run begins on a half-changed ensemble. Only a
// process of the same run may take it over, and only from a dead process.

import { readFileSync, readlinkSync } from 'node:fs';
import type { ClusterLock, LockHolder, LockResult, LockView } from '../contract/cluster-lock.js';

/** What it takes to read and take the lock. */
export interface LockAccess {
  readonly lock: ClusterLock;
  readonly sleep: (ms: number, signal: AbortSignal) => Promise<void>;
  readonly signal: AbortSignal;
  /** Shows the operator what the run waits for. */
  readonly note?: (text: string) => void;
}

/**
 * How long the ZooKeeper session of a dead process can remain. The platform requests a timeout of 6 s. But a
 * server grants at least two ticks, and ends sessions only on a tick: with `tickTime=3000` that makes 9 s.
 */
const SESSION_MS = 15_000;
const POLL_MS = 500;

export type HolderReading = Exclude<LockView, { readonly kind: 'held' }> | HeldReading;

/** A lock that a process holds. If it can't be shown that the process has ended, it `lives`. */
export interface HeldReading {
  readonly kind: 'held';
  readonly by: LockHolder;
  readonly lives: boolean;
}

/**
 * Reads the lock. If the holder is a process of this machine, its process id shows at once whether it lives.
 * For a process of another machine, only its ZooKeeper session shows that. The function then waits until a
 * dead process would have lost its session.
 */
export async function readHolder({
  lock,
  sleep,
  signal,
  note,
}: Omit<LockAccess, 'lock'> & { readonly lock: Pick<ClusterLock, 'holder'> }): Promise<HolderReading> {
  // The loop counts its sleeps instead of reading the clock, which can be set meanwhile.
  for (let waitedMs = 0; ; waitedMs += POLL_MS) {
    const view = await lock.holder(signal);
    if (view.kind !== 'held') return view;
    const { by } = view;
    const state = view.connected ? processState(by) : 'ended';
    if (state !== 'unknown' || waitedMs >= SESSION_MS || signal.aborted)
      return { kind: 'held', by, lives: state !== 'ended' };
    if (waitedMs === 0)
      note?.(
        `Waiting up to ${SESSION_MS / 1000} s to find out whether process ${by.pid} of ${by.owner} runs.`,
      );
    await sleep(POLL_MS, signal);
  }
}

/**
 * Takes the lock for `holder`, if necessary from a dead process of the same run.
 *
 * A free lock is taken only if the run `begins`. A run keeps its lock until its end, so if a resumed run
 * finds the lock free, it was finished or abandoned elsewhere. The result is then `free`.
 */
export async function takeLock(
  access: LockAccess,
  holder: LockHolder,
  begins: boolean,
): Promise<LockResult | { readonly kind: 'free' }> {
  const reading = await readHolder(access);
  if (reading.kind === 'unknown') return reading;
  if (reading.kind === 'free') return begins ? access.lock.acquire(holder, null, access.signal) : reading;
  const { by, lives } = reading;
  if (lives || by.run !== holder.run) return { kind: 'held', by, connected: lives };
  // Two processes can get here at once. The platform replaces the znode only if it still has the dead
  // process's token, so the slower one gets `held`.
  return access.lock.acquire(holder, by.token, access.signal);
}

/**
 * Names the scope in which a process id is unique: this boot of this machine, and the PID namespace, which is
 * another one in a container. Returns null on systems other than Linux.
 */
export function pidSpace(): string | null {
  try {
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    return `${boot} ${readlinkSync('/proc/self/ns/pid')}`;
  } catch {
    return null;
  }
}

/**
 * Whether a process still runs. That is `unknown` if it belongs to another {@link pidSpace}, such as another
 * machine. If another program has got its process id since, the answer is `runs`, which is the safe error.
 */
function processState(holder: LockHolder): 'runs' | 'ended' | 'unknown' {
  if (holder.pidSpace === null || holder.pidSpace !== pidSpace()) return 'unknown';
  return processExists(holder.pid) ? 'runs' : 'ended';
}

/** Whether a process of this machine has this id, which must be above 0. */
export function processExists(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // Only ESRCH means that there is no such process. With EPERM, it runs as another user.
    return !(error instanceof Error && 'code' in error && error.code === 'ESRCH');
  }
}
