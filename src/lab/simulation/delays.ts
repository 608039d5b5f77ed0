// Durations in a simulation, drawn from measurements on real servers.

import { at } from '../../model/invariant.js';
import type { ZooKeeperFamily } from '../../model/family.js';
import { type Random, wholeBetween } from './random.js';

/** Each call returns the duration of one occurrence, in whole ms. */
export interface Delays {
  /**
   * Start of a server: from the process to the first connection (`javaMs`), until it has the leader's data and follows
   * (`syncMs`), until it reports that it follows (`settleMs`).
   */
  readonly start: (disk: 'empty' | 'filled') => {
    readonly javaMs: number;
    readonly syncMs: number;
    readonly settleMs: number;
  };
  /** From the loss of a leader, or from the vote that completes a quorum, until writes are acknowledged again. */
  readonly electionMs: () => number;
  /** From then until a follower of the new leader reports that it follows. */
  readonly followMs: () => number;
  readonly actionMs: () => number;
  readonly writeMs: () => number;
  /** From a broken connection to a new one. */
  readonly reconnectMs: () => number;
}

/** Points of a distribution: each share of all occurrences took at most the time at the same place. From 0 to 1. */
interface Quantiles {
  readonly shares: readonly number[];
  readonly ms: readonly number[];
}

export interface FamilyTimes {
  /**
   * From a member's restart to `Mode: follower`, including the start of Java. The median and the 90th percentile were
   * measured under load on two shared cores. The ends are assumed.
   */
  readonly restart: Quantiles;
  /** Extra time for an empty disk: copy of a 40 MB snapshot. */
  readonly emptyMs: number;
  /** From a leader's stop to the first write under the next leader, in four measured runs. */
  readonly election: Quantiles;
}

const halfAndMost = [0, 0.5, 0.9, 1];
const thirds = [0, 1 / 3, 2 / 3, 1];

const times34: FamilyTimes = {
  restart: { shares: halfAndMost, ms: [600, 1000, 3000, 3600] },
  emptyMs: 200,
  election: { shares: thirds, ms: [1400, 2200, 2200, 2900] },
};

const times38: FamilyTimes = {
  restart: { shares: halfAndMost, ms: [700, 1300, 4200, 5000] },
  emptyMs: 600,
  election: { shares: thirds, ms: [440, 570, 960, 1780] },
};

/** Measured on 3.4.8 and 3.8.0. The values of 3.4.8 are used for 3.4.13 and later. */
export const familyTimes: Readonly<Record<ZooKeeperFamily, FamilyTimes>> = {
  '3.4.6': times34,
  '3.4.13': times34,
  '3.5.4': times38,
};

/** The duration at this share of a distribution, interpolated between two points, in whole ms. */
export function quantileMs({ shares, ms }: Quantiles, share: number): number {
  const next = Math.max(
    1,
    shares.findIndex((point) => point >= share),
  );
  const [fromShare, toShare] = [at(shares, next - 1), at(shares, next)];
  const [fromMs, toMs] = [at(ms, next - 1), at(ms, next)];
  return Math.round(fromMs + ((toMs - fromMs) * (share - fromShare)) / (toShare - fromShare));
}

/**
 * Delays as measured. Java takes 0.4 to 1.5 s. A leader counts a follower 0.2 to 0.8 s before that follower is usable.
 * A write takes about 10 ms (22 709 writes of three clients with pauses of 20 ms in 231 s). Two commands on a host took
 * 198 ms (fence, in a rehearsal). The time to reconnect is assumed.
 */
export function measuredDelays(family: ZooKeeperFamily, random: Random): Delays {
  const { restart, emptyMs, election } = familyTimes[family];
  return {
    start: (disk) => {
      const wholeMs = quantileMs(restart, random()) + (disk === 'empty' ? emptyMs : 0);
      const javaMs = Math.min(wholeBetween(random, 400, 1500), wholeMs - 200);
      const settleMs = Math.min(wholeBetween(random, 200, 800), wholeMs - javaMs);
      return { javaMs, syncMs: wholeMs - javaMs - settleMs, settleMs };
    },
    electionMs: () => quantileMs(election, random()),
    followMs: () => wholeBetween(random, 0, 200),
    actionMs: () => wholeBetween(random, 40, 160),
    writeMs: () => wholeBetween(random, 4, 16),
    reconnectMs: () => wholeBetween(random, 20, 200),
  };
}
