// Expected durations.

import { familyOf, type ZooKeeperFamily } from '../model/family.js';
import type { StepKind } from '../model/stage.js';
import { addedMs, isSimilarSize } from './data-size.js';
import type { DataSize, Expected, Plan, Stage, Step } from './plan.js';
import { type StartTimes, traitsOf } from './platform-traits.js';
import { reboots, usualRebootMs } from './reboots.js';
import { slowElectionMs, slowElections } from './slow-elections.js';
import { assumedServiceGate } from './supervised/mesos-masters.js';
import { type Outages, outagesOf } from './supervised/outages.js';
import { isByReconfiguration, upgradeWorkOf } from './work/stage-work.js';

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
const handOverMs = 400;

/** What the expected times depend on, besides the stages. */
export interface TimeBasis extends Pick<Plan, 'platform' | 'serviceGate' | 'gone' | 'size'> {
  readonly family: ZooKeeperFamily;
  readonly measured: MeasuredElections | undefined;
}

/** The measured elections, unless the ensemble had another size then. */
export function fittingElections({ measured, size }: TimeBasis): MeasuredElections | undefined {
  return isSimilarSize(measured?.size, size) ? measured : undefined;
}

function oneElectionMs(basis: TimeBasis, family: ZooKeeperFamily = basis.family): number {
  return fittingElections(basis)?.electionMs ?? electionMs[family] + addedMs('election', basis.size);
}

/** The expected times without service of all stages together. */
export function expectedTimes(
  stages: readonly Stage[],
  basis: TimeBasis,
): Pick<Expected, 'unavailableMs' | 'withoutMesosLeaderMs' | 'ifStartRefused'> {
  const { platform, serviceGate: gate = assumedServiceGate, gone, family, size } = basis;
  const { supervised: timing } = traitsOf(platform);
  const usualMs = oneElectionMs(basis);
  const delayMs = slowElections(stages, gone, family).length * Math.max(0, slowElectionMs - usualMs);
  if (timing === null)
    return { unavailableMs: stages.reduce((sum, stage) => sum + unavailableMs(stage, basis), delayMs) };
  const laterMs = (reboots({ stages }) ? usualRebootMs : 0) + addedMs('start', size);
  const outagesWith = ({ zookeeperMs, reportedMs }: StartTimes): Outages => {
    const start = { zookeeperMs: zookeeperMs + laterMs, reportedMs: reportedMs + laterMs };
    const outages = outagesOf(stages, { timing, gate, electionMs: usualMs, start });
    return { ...outages, unavailableMs: outages.unavailableMs + delayMs };
  };
  return { ...outagesWith(timing.asked), ifStartRefused: outagesWith(timing.refused) };
}

/** Whether the time without writes depends on how soon Exhibitor starts ZooKeeper. */
export function waitsForExhibitor({ unavailableMs: askedMs, ifStartRefused }: Expected): boolean {
  return ifStartRefused !== undefined && ifStartRefused.unavailableMs > askedMs;
}

/** Expected time without an acknowledged write in a stage of a plain ensemble, in ms. */
function unavailableMs(stage: Stage, basis: TimeBasis): number {
  const { platform, size } = basis;
  const { stepMs, holdMs = 0 } = traitsOf(platform);
  const [loadMs, snapshotMs] = [addedMs('start', size), addedMs('election', size)];
  if (stage.fullStop) return fullStopMs + loadMs + snapshotMs;
  if (isByReconfiguration(stage))
    return stage.steps.reduce((sum, step) => sum + step.elections * (handOverMs + snapshotMs), 0);
  const oneMs = oneElectionMs(basis, familyOf(upgradeWorkOf(stage)?.versions.from ?? ''));
  // Without a leader the gap lasts until a later step completes a quorum, not only until a server is back.
  return stage.steps.reduce((sum, step, index) => {
    const leaderless = step.leader === null || stage.steps[index - 1]?.leader === null;
    // A gate holds where a server has started and no leader is expected.
    const gateMs = step.kind === 'stop' || step.kind === 'fence' ? 0 : holdMs;
    const bootMs =
      step.kind === 'restart' && step.failureTolerance < 0 && reboots({ stages: [stage] })
        ? usualRebootMs
        : 0;
    const gapMs = leaderless
      ? stepMs[step.kind] + gateMs + addedStepMs(step, size)
      : stepGapMs(step, oneMs, restartMs + loadMs);
    return sum + bootMs + gapMs;
  }, 0);
}

/** Without a quorum there is no service until the server is back, after `backMs`, and a leader is elected. */
function stepGapMs(step: Step, oneMs: number, backMs: number): number {
  const elections = step.failureTolerance < 0 ? Math.max(1, step.elections) : step.elections;
  return elections * oneMs + (step.failureTolerance < 0 ? backMs : 0);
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
};

/** How much longer a step takes with data of this size, in ms. */
export function addedStepMs(
  { kind, elections = 0 }: { readonly kind: StepKind; readonly elections?: number },
  size: DataSize | undefined,
): number {
  const work = workOfStep[kind];
  return (work === null ? 0 : addedMs(work, size)) + elections * addedMs('election', size);
}

/** How long a run on a plain ensemble needs to check the files of its members, and to copy them one at a time, in ms. */
export function backupMs({ from, size }: Pick<Plan, 'from' | 'size'>): number {
  return addedMs('check', size) + from.length * (1000 + addedMs('backup', size));
}
