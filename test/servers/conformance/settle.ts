// Waits until nothing changes any more, and observes the result.

import { setTimeout as sleep } from 'node:timers/promises';
import { quorumOf, sameEnsemble } from '../../../src/model/ensemble.js';
import type { RealMoment } from '../../model/conformance/outcome.js';
import { tickMs } from '../../support/zookeeper/loopback-servers.js';
import type { RealServers } from './real-servers.js';
import type { Sampler } from './sampler.js';
import type { Letter } from '../../model/conformance/scenarios/scenario.js';
import type { Writers } from './writers.js';

/** A scenario in progress. */
export interface Stage {
  readonly letters: readonly Letter[];
  readonly servers: RealServers;
  readonly sampler: Sampler;
  readonly writers: Writers;
}

/** What to wait for. */
export interface Expectation {
  /** The events of the group, as text. */
  readonly after: string;
  /** The servers of these events. */
  readonly touched: readonly Letter[];
  readonly previous: RealMoment | undefined;
  /** Whether each server gets time for a further attempt (M.2). */
  readonly last: boolean;
}

/** When all servers serve and each has acknowledged a write, with one leader or in a permanent split. */
const completeTicks = 2;
/** When only the servers that were missing before are missing. */
const familiarTicks = 7;
/**
 * In all other cases. A phantom leader gives up after 10 ticks, and then another one is elected. On 3.4 a server needs
 * up to 4 s to notice that its leader is unreachable.
 */
const unfamiliarTicks = 16;
/** Without a leader: time for a winner that cannot be followed, and for the next election. */
const leaderlessTicks = 24;
/**
 * When servers that do not serve, or all that run, are a quorum with the same list and should be able to join. A vote
 * for an unknown id with a later epoch can arrive while a server confirms its own result. The server then decides only
 * at its next attempt, and the winner could have given up by then (3.4.14, from its log).
 */
const agreeingTicks = 40;
const longestSleepMs = 60_000;
const joiningMs = 1500;
const limitMs = 30_000;
const lastLimitMs = 90_000;
const lookEveryMs = 25;

/** Resolves when nothing has changed for long enough, or at the time limit. */
export async function settle(stage: Stage, expectation: Expectation): Promise<RealMoment> {
  const until = performance.now() + (expectation.last ? lastLimitMs : limitMs);
  for (;;) {
    const now = performance.now();
    const quietMs = now - stage.sampler.changedAt;
    if (quietMs >= quietMsWanted(stage, expectation)) return momentOf(stage, expectation, 'settled');
    if (now > until) return momentOf(stage, expectation, 'restless');
    await sleep(lookEveryMs);
  }
}

function quietMsWanted(stage: Stage, { touched, previous, last }: Expectation): number {
  const { sampler } = stage;
  if (sampler.starting) return Infinity;
  const idle = idleOf(stage);
  if (!stage.letters.some((letter) => stage.servers.awake(letter))) return completeTicks * tickMs;
  if (idle.length === 0 && sampler.leaders.length > 0 && silentOf(stage).length === 0) {
    return completeTicks * tickMs;
  }
  const agreeing = agree(
    stage,
    stage.letters.filter((letter) => stage.servers.awake(letter)),
  );
  // An election is expected. A failed attempt and its repetition cannot be seen from outside.
  if (agreeing && sampler.leaders.length === 0) return Infinity;
  if (last) {
    const asleepMs = Math.max(0, ...idle.map((letter) => lookedMs(sampler, letter)));
    return Math.max(leaderlessTicks * tickMs, Math.min(asleepMs, longestSleepMs) + joiningMs);
  }
  if (agreeing || agree(stage, idle)) return agreeingTicks * tickMs;
  if (sampler.leaders.length === 0) return leaderlessTicks * tickMs;
  const familiar =
    previous !== undefined &&
    String(previous.leaders) === String(sampler.leaders) &&
    idle.every((letter) => !previous.serving.includes(letter) && !touched.includes(letter));
  return (familiar ? familiarTicks : unfamiliarTicks) * tickMs;
}

function momentOf(stage: Stage, { after }: Expectation, how: 'settled' | 'restless'): RealMoment {
  const { sampler } = stage;
  const quietMs = performance.now() - sampler.changedAt;
  return {
    after,
    serving: sampler.serving,
    leaders: sampler.leaders,
    observing: sampler.observing,
    silent: silentOf(stage),
    asleep: idleOf(stage).filter((letter) => lookedMs(sampler, letter) + joiningMs > quietMs),
    restless: how === 'restless',
  };
}

/** Whether the members among these have the same list and are a quorum of it. */
function agree({ servers }: Stage, letters: readonly Letter[]): boolean {
  const held = letters.flatMap((letter) => (servers.isSeed(letter) ? [] : [servers.heldBy(letter)]));
  const [list] = held;
  return (
    list !== undefined &&
    held.length >= quorumOf(list.length) &&
    held.every((other) => sameEnsemble(other, list))
  );
}

/** Running servers that do not serve. */
function idleOf({ letters, servers, sampler }: Stage): readonly Letter[] {
  return letters.filter((letter) => servers.awake(letter) && !sampler.serves(letter));
}

/** Serving members without an acknowledgement since the last change. */
function silentOf({ sampler, writers }: Stage): readonly Letter[] {
  return sampler.serving.filter((letter) => writers.latestSent(letter) <= sampler.changedAt);
}

/**
 * Time for which a server had searched for a leader at the last change. The pauses between its attempts double, so its
 * next attempt comes after the same time again at the latest.
 */
function lookedMs(sampler: Sampler, letter: Letter): number {
  return Math.max(0, sampler.changedAt - (sampler.idleSince(letter) ?? sampler.changedAt));
}
