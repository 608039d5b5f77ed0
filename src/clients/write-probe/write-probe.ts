import type { ClientReach } from '../zookeeper/access.js';
import { invariant } from '../../model/invariant.js';
import type { WriteProbeReading } from '../../model/write-probe.js';
import { type LedgerVerification, openVerifyingMember, verifyLedger } from './verify-writes.js';
import { WriteProbeClient } from './client.js';
import { countAfterWrites, countVerifiedWrites } from './count-writes.js';
import { GapMeter, noticeableGapMs } from './gaps.js';
import { isWrite, type LedgerEntry, type LedgerWriter, openLedger, type WriteEntry } from './ledger.js';
import { advance } from './ledger-figures.js';
import { PendingWrites, readPendingWrites } from './pending-writes.js';
import { verifyBatches, type VerifyHost } from './verify-batches.js';

export interface WriteProbeOptions extends ClientReach {
  /** The parent of all its nodes, such as `/succession/writes/<run>`. Missing ancestors are created. */
  readonly root: string;
  /** A later write probe continues the same file. */
  readonly ledgerFile: string;
  /** Each has its own session. */
  readonly clients: number;
  /** Between two writes of a client. */
  readonly pauseMs: number;
}

const startLimitMs = 5000;
/** On slow disks and busy machines, a write takes this long and succeeds. An election takes up to 3 s too. */
const slowWriteMs = 3000;
const aliveEveryMs = 250;
/** The time to try every server once during an outage. Short, so that the end of the outage is noticed at once. */
const roundBackOffMs = 100;
/** Between two writes of a client while the write probe rests. Longer outages are noticed. */
export const restEveryMs = 2000;
/** How many nodes can wait for verification and deletion. About 12 MB of each member's heap: twice what waits for one absent member (`maxWaitingBatches`). */
const maxNodes = 20_000;
/** Between two writes of a client while there are too many nodes: a day, in ms. */
const heldEveryMs = 86_400_000;
/** How often finished batches are verified. */
const verifyEveryMs = 1000;
/** The longest pause before the same batches are tried again. Each attempt opens sessions. */
const longestRetryMs = 60_000;

/**
 * Clients that write and read during a run, to measure its availability and to find lost writes. They share one ledger. Start
 * and stop it once.
 */
export class RunningWriteProbe {
  readonly #options: WriteProbeOptions;
  readonly #meter = new GapMeter(-Infinity, Infinity);
  readonly #counts = { acknowledged: 0, unknown: 0, missing: 0 };
  readonly #clockJump = new ClockJump();
  readonly #stopped = new AbortController();
  #pending = new PendingWrites();
  #addresses: readonly string[] = [];
  #recordedAt = 0;
  #isAlive = false;
  #isResting = false;
  /** When the first write was due that broken tunnels have kept from the servers; null: a write has succeeded since. */
  #cutOffDueAt: number | null = null;
  #everyMs = 0;
  #onWrite: (() => void) | undefined;
  #ledger: LedgerWriter | undefined;
  #heartbeat: NodeJS.Timeout | undefined;
  #clients: readonly WriteProbeClient[] = [];
  #verifier: NodeJS.Timeout | undefined;
  #verifying: Promise<unknown> = Promise.resolve();
  #isVerifying = false;
  /** The batches that the last round left, and when to try them again. */
  #left = { batches: 0, retryMs: verifyEveryMs, againAt: 0 };

  constructor(options: WriteProbeOptions) {
    this.#options = options;
  }

  /**
   * Starts the clients, which rotate over `addresses`. Resolves with the first acknowledged write, but after 5 s at the latest:
   * a write probe must also start during an outage. It does not wait during a known one. Rejects when the ledger can't be opened.
   */
  async start(addresses: readonly string[], during?: 'outage'): Promise<void> {
    invariant(this.#ledger === undefined, 'a write probe is started once');
    const { root, ledgerFile, clients } = this.#options;
    this.#addresses = addresses;
    this.#ledger = await openLedger(ledgerFile);
    // `verify` reports an unreadable ledger at the end of the run. Do not stop the run for it now.
    this.#pending = await readPendingWrites(ledgerFile).catch(() => new PendingWrites());
    const startedAt = this.#now();
    const incarnation = startedAt.toString(36);
    this.#record({ kind: 'start', at: startedAt, root, incarnation });
    this.#isAlive = true;
    // The ledger must have the start before the first write. Otherwise the write would belong to the write probe before.
    await this.#ledger.flush();
    this.#heartbeat = setInterval(() => this.#beat(), aliveEveryMs);
    this.#verifier = setInterval(() => this.#verifyFinished(), verifyEveryMs);
    const now = (): number => this.#now();
    const pauseMs = (after: 'write' | 'failure'): number => this.#pauseMs(after);
    const record = (entry: WriteEntry): void => {
      if (entry.kind === 'acknowledged') this.#recordCutOff(entry.at);
      // A verified write can be deleted before its own client reads it back.
      if (entry.kind !== 'missing' || this.#pending.has(entry)) this.#record(entry);
    };
    const firstWrite = during === 'outage' ? undefined : this.#nextWrite();
    this.#clients = Array.from(
      { length: clients },
      (_, client) =>
        new WriteProbeClient({ ...this.#options, pauseMs, incarnation, client, now, record }, addresses),
    );
    await firstWrite;
  }

  /** From now on clients connect only to these addresses. Clients of other servers move at once. */
  moveTo(addresses: readonly string[]): void {
    this.#addresses = addresses;
    this.#clients.forEach((client) => client.moveTo(addresses));
  }

  /** From now on each client writes only every 2 s. The pauses are no gaps. */
  rest(): void {
    this.#isResting = true;
    this.#setPace();
  }

  /** Writes at full pace again. Resolves with the next acknowledged write, but after 5 s at the latest. */
  async wake(): Promise<void> {
    if (!this.#isResting) return;
    this.#isResting = false;
    this.#setPace();
    await this.#nextWrite();
  }

  /** The figures up to now. */
  read(): WriteProbeReading {
    const at = this.#now();
    this.#recordCutOff(at);
    this.#meter.reach(at);
    const { longestGapMs, unavailableMs, gaps } = this.#meter.read();
    const interruptedMs = gaps
      .map(({ fromMs, toMs }) => toMs - fromMs)
      .filter((lengthMs) => lengthMs > slowWriteMs)
      .reduce((sum, lengthMs) => sum + lengthMs, 0);
    const { missing: readsMissing, ...written } = this.#counts;
    // The meter leaves out the time without a path. But a gate must not take that time for a recent write.
    const dueForMs =
      this.#cutOffDueAt === null ? this.#meter.dueForMs() : Math.max(0, at - this.#cutOffDueAt);
    const sinceLastWriteMs = written.acknowledged === 0 ? null : dueForMs;
    const held = this.#isHeld()
      ? `the write probe waits: ${this.#pending.nodes} of its nodes are not verified on any member`
      : this.#cutOffMs() > 0 && this.#cutOffDueAt !== null
        ? 'the write probe is cut off: the SSH connections to the members are interrupted'
        : undefined;
    const [refusal] = this.#clients.flatMap((client) => client.refusal() ?? []);
    const times = { sinceLastWriteMs, longestGapMs, unavailableMs, interruptedMs };
    return { ...written, readsMissing, ...times, held, refusal };
  }

  /** Writes all entries to the ledger file. */
  async flush(): Promise<void> {
    await this.#ledger?.flush();
  }

  /**
   * Checks every acknowledged write of the ledger on each member. Throws when a member does not answer, or the ledger could
   * not be written.
   */
  async verify(addresses: readonly string[], signal: AbortSignal): Promise<LedgerVerification> {
    const { ledgerFile } = this.#options;
    const verified = this.#verifying.then(async () => {
      await this.flush();
      return verifyLedger(ledgerFile, addresses, { ...this.#options, signal });
    });
    // The probe must delete nothing meanwhile.
    this.#verifying = verified.catch(() => undefined);
    return verified;
  }

  /** Ends the sessions and closes the ledger. Rejects when the ledger could not be written. */
  async stop(): Promise<void> {
    const ledger = this.#ledger;
    if (ledger === undefined) return;
    clearInterval(this.#verifier);
    this.#stopped.abort();
    try {
      await Promise.all([this.#verifying, ...this.#clients.map((client) => client.stop())]);
    } finally {
      clearInterval(this.#heartbeat);
      this.#recordCutOff(this.#now());
      this.#record({ kind: 'stop', at: this.#now() });
      this.#isAlive = false;
      await ledger.close();
    }
  }

  /** The wall clock, in ms since the epoch. Records a change of the clock in the ledger first. */
  #now(): number {
    const byMs = this.#clockJump.take();
    const at = Date.now();
    if (byMs !== 0 && this.#isAlive) this.#record({ kind: 'clock', at, byMs });
    return at;
  }

  #record(entry: LedgerEntry): void {
    this.#ledger?.append(entry);
    this.#recordedAt = entry.at;
    this.#pending.add(entry);
    advance(this.#meter, entry);
    if (!isWrite(entry)) return;
    this.#counts[entry.kind] += 1;
    if (entry.kind === 'acknowledged') {
      this.#cutOffDueAt = null;
      this.#onWrite?.();
    }
    this.#setPace();
  }

  /** Records that the write probe runs, unless a recent entry shows it. */
  #beat(): void {
    const at = this.#now();
    this.#recordCutOff(at);
    const silentMs = this.#everyMs > 0 ? 1.5 * restEveryMs : aliveEveryMs / 2;
    if (at - this.#recordedAt > silentMs) this.#record({ kind: 'alive', at });
  }

  /** For how long no client has had a path to its server, in ms. 0 also for a time that is too short to make a gap. */
  #cutOffMs(): number {
    const times = this.#clients.map((client) => client.cutOffMs());
    const shortestMs = times.length === 0 ? 0 : Math.round(Math.min(...times));
    return shortestMs < noticeableGapMs / 2 ? 0 : shortestMs;
  }

  /** Records the time without a path, if there is one now, before the meter can take it for a gap. */
  #recordCutOff(at: number): void {
    const cutOffMs = this.#cutOffMs();
    if (cutOffMs === 0 || !this.#isAlive) return;
    this.#meter.reach(at);
    const dueForMs = this.#meter.dueForMs();
    if (dueForMs === 0) return;
    this.#cutOffDueAt ??= at - dueForMs;
    this.#record({ kind: 'alive', at, cutOffMs });
  }

  #nextWrite(): Promise<void> {
    return new Promise<void>((resolve) => {
      const limit = setTimeout(resolve, startLimitMs);
      this.#onWrite = () => {
        clearTimeout(limit);
        resolve();
      };
    });
  }

  #isHeld(): boolean {
    return this.#pending.nodes >= maxNodes;
  }

  #pauseMs(after: 'write' | 'failure'): number {
    if (this.#everyMs > 0 && (after === 'write' || this.#isHeld())) return this.#everyMs;
    return after === 'write' ? this.#options.pauseMs : roundBackOffMs;
  }

  #setPace(): void {
    const everyMs = this.#isHeld() ? heldEveryMs : this.#isResting ? restEveryMs : 0;
    if (everyMs === this.#everyMs) return;
    const isFaster = everyMs < this.#everyMs;
    this.#everyMs = everyMs;
    if (!this.#isAlive) return;
    this.#record({ kind: 'pace', at: this.#now(), everyMs });
    if (isFaster) this.#clients.forEach((client) => client.wake());
  }

  /** Starts a round, unless one runs or it is too early to try the same batches again. */
  #verifyFinished(): void {
    const isTried = this.#waiting() === this.#left.batches && performance.now() < this.#left.againAt;
    if (this.#isVerifying || isTried) return;
    this.#isVerifying = true;
    this.#verifying = this.#verifyAfter(this.#verifying);
    // A rejection means that the ledger can't be written. `stop` reports it, and no further round starts.
    this.#verifying.catch(() => undefined);
  }

  async #verifyAfter(earlier: Promise<unknown>): Promise<void> {
    await earlier;
    await verifyBatches(this.#verifyHost(), this.#addresses);
    // After a failure, such as a full disk, the ledger is only longer.
    if (this.#ledger !== undefined && this.#pending.takeUncounted(countAfterWrites))
      await countVerifiedWrites(this.#options.ledgerFile, this.#ledger, this.#now()).catch(() => undefined);
    const batches = this.#waiting();
    // Try again soon for a member that is a few transactions behind, and later for a member that is down.
    const retryMs =
      batches === this.#left.batches ? Math.min(2 * this.#left.retryMs, longestRetryMs) : verifyEveryMs;
    this.#left = { batches, retryMs, againAt: performance.now() + retryMs };
    this.#isVerifying = false;
    this.#setPace();
  }

  /** The number of batches to verify or delete. */
  #waiting(): number {
    return this.#pending.closed().length + this.#pending.undeleted().length;
  }

  #verifyHost(): VerifyHost {
    const options = { ...this.#options, signal: this.#stopped.signal };
    return {
      pending: this.#pending,
      record: (entry) => this.#record(entry),
      save: async () => this.#ledger?.save(),
      now: () => this.#now(),
      open: (address, zxid) => openVerifyingMember(address, zxid, options),
    };
  }
}

/** Scheduling and rounding cause smaller differences between two clocks. */
const noticeableMs = 50;

/** Detects changes of the wall clock by comparing it with the monotonic clock. */
class ClockJump {
  #aheadMs = Date.now() - performance.now();

  /** How far the wall clock was set since the last call, in ms; 0: it was not. Negative: it was set back. */
  take(): number {
    const aheadMs = Date.now() - performance.now();
    const byMs = Math.round(aheadMs - this.#aheadMs);
    if (Math.abs(byMs) < noticeableMs) return 0;
    this.#aheadMs = aheadMs;
    return byMs;
  }
}
