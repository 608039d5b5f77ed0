// Waits for a state in which the model can rest, and observes it.
//
// The quiet times only give the servers time to do what the model forbids. What it requires is awaited.

import { setTimeout as sleep } from 'node:timers/promises';
import { quorumOf, sameEnsemble } from '../../../src/model/ensemble.js';
import type { Standing } from '../../model/conformance/judge.js';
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
  readonly judge: (moment: RealMoment) => Standing;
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
/** Longer than the longest pause between two attempts of a server. */
const limitMs = 90_000;
const lookEveryMs = 25;

/** What `settle` reads of a scenario in progress. */
export interface Watched {
  readonly letters: Stage['letters'];
  readonly servers: Pick<RealServers, 'awake' | 'isSeed' | 'heldBy'>;
  readonly sampler: Omit<Sampler, 'twoLeadersMs' | 'touch' | 'stop'>;
  readonly writers: Pick<Writers, 'latestSent'>;
}

/**
 * Resolves with the first quiet state that the model allows or forbids. At the time limit it resolves with the present
 * state, and the comparison with the model reports what is missing.
 */
export async function settle(stage: Watched, expectation: Expectation): Promise<RealMoment> {
  const until = performance.now() + limitMs;
  const judge = remembering(expectation.judge);
  for (;;) {
    const now = performance.now();
    const isQuiet = now - stage.sampler.changedAt >= quietMsWanted(stage, expectation);
    const moment = momentOf(stage, expectation);
    if (now > until) return { ...moment, restless: !isQuiet && judge(moment) === 'allowed' };
    if (isQuiet) {
      if (judge(moment) === 'forbidden') return moment;
      // A slow start of Java looks like a long search for a leader, but is no reason to go on without that server.
      const asleep = moment.asleep.filter((letter) => !expectation.touched.includes(letter));
      // The model assumes that each serving member has acknowledged a write. A certain loss depends on it.
      if (moment.silent.length === 0 && judge({ ...moment, asleep }) !== 'unfinished') return moment;
    }
    await sleep(lookEveryMs);
  }
}

/** The model's search blocks the samplers and writers of all scenarios, so it runs once for each state. */
function remembering(judge: Expectation['judge']): Expectation['judge'] {
  const known = new Map<string, Standing>();
  return (moment) => {
    const key = JSON.stringify(moment);
    const standing = known.get(key) ?? judge(moment);
    known.set(key, standing);
    return standing;
  };
}

function quietMsWanted(stage: Watched, { touched, previous, last }: Expectation): number {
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

function momentOf(stage: Watched, { after }: Expectation): RealMoment {
  const { sampler } = stage;
  const quietMs = performance.now() - sampler.changedAt;
  return {
    after,
    serving: sampler.serving,
    leaders: sampler.leaders,
    ...(sampler.leaders.length > 1 && { epochs: sampler.epochs }),
    observing: sampler.observing,
    silent: silentOf(stage),
    asleep: idleOf(stage).filter((letter) => lookedMs(sampler, letter) + joiningMs > quietMs),
    restless: false,
  };
}

/** Whether the members among these have the same list and are a quorum of it. */
function agree({ servers }: Watched, letters: readonly Letter[]): boolean {
  const held = letters.flatMap((letter) => (servers.isSeed(letter) ? [] : [servers.heldBy(letter)]));
  const [list] = held;
  return (
    list !== undefined &&
    held.length >= quorumOf(list.length) &&
    held.every((other) => sameEnsemble(other, list))
  );
}

/** Running servers that do not serve. */
function idleOf({ letters, servers, sampler }: Watched): readonly Letter[] {
  return letters.filter((letter) => servers.awake(letter) && !sampler.serves(letter));
}

/** Serving members without an acknowledgement since the last change. */
function silentOf({ sampler, writers }: Watched): readonly Letter[] {
  return sampler.serving.filter((letter) => writers.latestSent(letter) <= sampler.changedAt);
}

/**
 * Time for which a server had searched for a leader at the last change. The pauses between its attempts double, so its
 * next attempt comes after the same time again at the latest.
 */
function lookedMs(sampler: Watched['sampler'], letter: Letter): number {
  return Math.max(0, sampler.changedAt - (sampler.idleSince(letter) ?? sampler.changedAt));
}
