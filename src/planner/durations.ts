// How long the parts of a change take. `timeline/` puts them together.

import { familyOf, type ZooKeeperFamily } from '../model/family.js';
import type { Ensemble } from '../model/ensemble.js';
import type { Move } from './work/move.js';
import type { StepKind } from '../model/stage.js';
import { addedElectionMs, addedMs, isSimilarSize } from './data-size.js';
import type { DataSize, Expected, Plan, Stage, Step } from './plan.js';
import { moveOf, restartFactsOf } from './work/stage-work.js';

/**
 * Time without an acknowledged write during an election, in ms, by version family. Our own measurements on
 * 3.4.8 and 3.8.0 under load, during the replacement of one of five (0.8–2.9 s on 3.4, 0.8–1.5 s on 3.8).
 */
export const electionMs: Readonly<Record<ZooKeeperFamily, number>> = {
  '3.4.6': 2000,
  '3.4.13': 2000,
  '3.5.4': 1000,
};

/** Elections of earlier runs, measured by their clients. */
export interface MeasuredElections {
  /** Median time without an acknowledged write for one election, in ms. */
  readonly electionMs: number;
  /** Number of measured stages with an election. */
  readonly stages: number;
  /** The size of the ensemble in these runs. Absent: small. */
  readonly size?: DataSize;
}

/**
 * From the stop of a server to its answer as a follower, in ms, with a warm Java. Our own measurement: median
 * 1.0–1.3 s.
 */
export const restartMs = 1500;

/** A stop of all servers and a start with another list, in ms. Our own measurements: 2.3–5.9 s. */
export const fullStopMs = 5000;

/**
 * Time without an acknowledged write while a removed leader hands over to a follower, in ms. Our own
 * measurements on 3.8.0: 260 and 380 ms. Other changes of the list are not noticeable (130 to 210 ms).
 */
export const handOverMs = 400;

/** What the expected times depend on, besides the stages. */
export interface TimeBasis extends Pick<
  Plan,
  'platform' | 'serviceGate' | 'shortcuts' | 'gone' | 'size' | 'zookeeper'
> {
  readonly family: ZooKeeperFamily;
  readonly measured: MeasuredElections | undefined;
}

/** The measured elections, unless the ensemble had another size then. */
export function fittingElections({ measured, size }: TimeBasis): MeasuredElections | undefined {
  return isSimilarSize(measured?.size, size) ? measured : undefined;
}

/** The time without writes in one election, in ms. */
export function oneElectionMs(basis: TimeBasis, version: string = basis.zookeeper): number {
  const usualMs = electionMs[familyOf(version) ?? basis.family] + addedElectionMs(version, basis.size);
  return fittingElections(basis)?.electionMs ?? usualMs;
}

/** Whether the time without writes depends on how soon Exhibitor starts ZooKeeper. */
export function waitsForExhibitor({ unavailableMs: askedMs, ifStartRefused }: Expected): boolean {
  return ifStartRefused !== undefined && ifStartRefused.unavailableMs > askedMs;
}

/** How long the host of a step needs to boot, in ms. 0 if it does not reboot. */
export function bootMs(stage: Stage, { kind }: Pick<Step, 'kind'>): number {
  return kind === 'restart' ? (restartFactsOf(stage).hostAway?.usualMs ?? 0) : 0;
}

/** A gate waits at most this long for Java's cache, which keeps an address for 30 s unless it is set otherwise. */
const longestCacheWaitMs = 30_000;

/**
 * How long the gate after the seed waits, so that the member can join at once after its move. The votes of a seed make the
 * others look up all names (`FastLeaderElection`, 3.5.9 to 3.9.5), and only a member with a higher id needs the address for a join.
 */
export function cacheWaitMs({ member, cacheMs }: Move, ensemble: Ensemble): number {
  return ensemble.at(-1)?.address === member ? 0 : Math.min(cacheMs, longestCacheWaitMs);
}

/** How long a step of a move waits for caches of names, in ms. 0 in other stages. */
export function nameWaitMs(
  stage: Stage,
  { kind, elections = 0 }: Pick<Step, 'kind'> & Partial<Pick<Step, 'elections'>>,
): number {
  const move = moveOf(stage);
  if (move === null) return 0;
  if (kind === 'move') return move.ttlMs ?? 0;
  // An election fills the caches again, and the member joins only when they have expired.
  return kind === 'seed' || elections > 0 ? cacheWaitMs(move, stage.from) : 0;
}

/** What the server does with its data in each kind of step. */
const workOfStep: Readonly<Record<StepKind, 'start' | 'transfer' | null>> = {
  seed: 'transfer',
  stop: null,
  fence: null,
  install: 'start',
  update: 'start',
  start: 'start',
  restart: 'start',
  join: 'transfer',
  add: null,
  remove: null,
  move: null,
};

/** How much longer a step takes with data of this size, in ms. */
export function addedStepMs(
  { kind, elections = 0 }: { readonly kind: StepKind; readonly elections?: number },
  { size, zookeeper }: Pick<Plan, 'size' | 'zookeeper'>,
): number {
  const work = workOfStep[kind];
  return (work === null ? 0 : addedMs(work, size)) + elections * addedElectionMs(zookeeper, size);
}

/** How long a run on a plain ensemble needs to check the files of its members, and to copy them one at a time, in ms. */
export function backupMs({ from, size }: Pick<Plan, 'from' | 'size'>): number {
  return addedMs('check', size) + from.length * (1000 + addedMs('backup', size));
}
