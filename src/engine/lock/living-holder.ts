// Which process holds the cluster's lock, and is it alive?

import { readFileSync, readlinkSync } from 'node:fs';
import type { ClusterLock, LockHolder, LockResult, LockView } from '../contract/cluster-lock.js';

export interface LockHost {
  readonly lock: ClusterLock;
  readonly sleep: (ms: number, signal: AbortSignal) => Promise<void>;
  readonly signal: AbortSignal;
  /** Shows the operator what the run waits for. */
  readonly note?: (text: string) => void;
}

/**
 * How long the session of a dead process can remain, in ms. The platform requests 6 s. Servers grant at least two ticks, and
 * end sessions on a tick: 9 s with ticks of 3 s.
 */
const SESSION_MS = 15_000;
const POLL_MS = 500;

export type HolderReading = Exclude<LockView, { readonly kind: 'held' }> | HeldReading;

export interface HeldReading {
  readonly kind: 'held';
  readonly by: LockHolder;
  readonly lives: boolean;
}

/**
 * Reads the lock. A process of this machine is looked up at once. A process of another machine lives if its session remains,
 * so this waits until a dead one would have lost it.
 */
export async function readHolder({
  lock,
  sleep,
  signal,
  note,
}: Omit<LockHost, 'lock'> & { readonly lock: Pick<ClusterLock, 'holder'> }): Promise<HolderReading> {
  // Counts the sleeps: the clock can be set.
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
 * Takes the lock for `holder`, if necessary from a dead process of the same run. A free lock is taken only if `begins`: a run
 * keeps its lock until its end, so a free lock shows that the run ended elsewhere.
 */
export async function takeLock(
  host: LockHost,
  holder: LockHolder,
  begins: boolean,
): Promise<LockResult | { readonly kind: 'free' }> {
  const reading = await readHolder(host);
  if (reading.kind === 'unknown') return reading;
  if (reading.kind === 'free') return begins ? host.lock.acquire(holder, null, host.signal) : reading;
  const { by, lives } = reading;
  if (lives || by.run !== holder.run) return { kind: 'held', by, connected: lives };
  // Another process can be faster. The platform compares and sets the node, so one of them gets 'held'.
  return host.lock.acquire(holder, by.token, host.signal);
}

/** Where process ids are unique: this boot of this machine, and the PID namespace of a container. Null: not on Linux. */
export function pidSpace(): string | null {
  try {
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    return `${boot} ${readlinkSync('/proc/self/ns/pid')}`;
  } catch {
    return null;
  }
}

/** `unknown`: a process of another machine. A reused process id counts as running. */
export function processState(process_: {
  readonly pid: number;
  readonly pidSpace: string | null;
}): 'runs' | 'ended' | 'unknown' {
  if (process_.pidSpace === null || process_.pidSpace !== pidSpace()) return 'unknown';
  return processExists(process_.pid) ? 'runs' : 'ended';
}

/** Whether a process of this machine has this id, which must be above 0. */
export function processExists(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM: it runs as another user.
    return !(error instanceof Error && 'code' in error && error.code === 'ESRCH');
  }
}
