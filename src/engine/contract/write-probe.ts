// The write probe: clients that write and read during the whole run, and so measure availability.

import type { Address } from '../../model/ensemble.js';
import type { LostWrites, WriteProbeReading } from '../../model/write-probe.js';

/** The result is `unknown` if a member does not answer. */
export type WriteVerification =
  | { readonly kind: 'verified'; readonly acknowledged: number; readonly members: readonly LostWrites[] }
  | { readonly kind: 'unknown'; readonly reason: string };

/** The write probe of one run. Its ledger survives the process, so a resumed run checks every write. */
export interface WriteProbe {
  /**
   * Leaves the writes of earlier processes out of the verification. If the ledger is a copy, the process that has the original
   * can have verified and deleted them. Call it before `start`.
   */
  forgetEarlier(): Promise<void>;
  /** Connects its clients, which rotate over `addresses`. Waits briefly for the first write, but not during an `outage`. */
  start(addresses: readonly Address[], during?: 'outage'): Promise<void>;
  /** From now on the probe's clients connect to these addresses. */
  moveTo(addresses: readonly Address[]): void;
  /** Writes only often enough to notice an outage, while the run changes nothing. */
  rest(): void;
  /** Writes at the full rate again. Resolves with the next acknowledged write, or after a limit. */
  wake(): Promise<void>;
  read(): WriteProbeReading;
  /** Looks up every acknowledged write on each address, except those that were verified and deleted during the run. */
  verify(addresses: readonly Address[], signal: AbortSignal): Promise<WriteVerification>;
  /** The remedy `renew-log` of `model/releases.ts`, through the first address that answers. False: none did. */
  renewLog(addresses: readonly Address[], signal: AbortSignal): Promise<boolean>;
  /** Deletes all nodes of the run. Nodes that can't be deleted remain: they do no harm. Never throws. */
  clear(addresses: readonly Address[], signal: AbortSignal): Promise<void>;
  /** Ends the sessions and flushes the ledger. */
  stop(): Promise<void>;
}
