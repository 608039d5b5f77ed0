// Expected durations.

import { familyOf, type ZooKeeperFamily } from '../model/family.js';
import type { Expected, Plan, Stage, Step } from './plan.js';
import { type PlatformTraits, type StartTimes, traitsOf } from './platform-traits.js';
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
export interface TimeBasis extends Pick<Plan, 'platform' | 'serviceGate' | 'gone'> {
  readonly family: ZooKeeperFamily;
  readonly measured: MeasuredElections | undefined;
}

/** The expected times without service of all stages together. */
export function expectedTimes(
  stages: readonly Stage[],
  { platform, serviceGate: gate = assumedServiceGate, gone, family, measured }: TimeBasis,
): Pick<Expected, 'unavailableMs' | 'withoutMesosLeaderMs' | 'ifStartRefused'> {
  const traits = traitsOf(platform);
  const { supervised: timing } = traits;
  const usualMs = measured?.electionMs ?? electionMs[family];
  const delayMs = slowElections(stages, gone, family).length * Math.max(0, slowElectionMs - usualMs);
  if (timing === null)
    return {
      unavailableMs: stages.reduce(
        (sum, stage) => sum + unavailableMs(stage, family, traits, measured),
        delayMs,
      ),
    };
  const bootMs = reboots({ stages }) ? usualRebootMs : 0;
  const outagesWith = ({ zookeeperMs, reportedMs }: StartTimes): Outages => {
    const start = { zookeeperMs: zookeeperMs + bootMs, reportedMs: reportedMs + bootMs };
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
function unavailableMs(
  stage: Stage,
  family: ZooKeeperFamily,
  { stepMs, holdMs = 0 }: Pick<PlatformTraits, 'stepMs' | 'holdMs'>,
  measured: MeasuredElections | undefined,
): number {
  if (stage.fullStop) return fullStopMs;
  if (isByReconfiguration(stage))
    return stage.steps.reduce((sum, step) => sum + step.elections * handOverMs, 0);
  const oneMs =
    measured?.electionMs ?? electionMs[familyOf(upgradeWorkOf(stage)?.versions.from ?? '') ?? family];
  // Without a leader the gap lasts until a later step completes a quorum, not only until a server is back.
  return stage.steps.reduce((sum, step, index) => {
    const leaderless = step.leader === null || stage.steps[index - 1]?.leader === null;
    // A gate holds where a server has started and no leader is expected.
    const gateMs = step.kind === 'stop' || step.kind === 'fence' ? 0 : holdMs;
    const bootMs =
      step.kind === 'restart' && step.failureTolerance < 0 && reboots({ stages: [stage] })
        ? usualRebootMs
        : 0;
    return sum + bootMs + (leaderless ? stepMs[step.kind] + gateMs : stepGapMs(step, oneMs));
  }, 0);
}

/** Without a quorum there is no service until the server is back and a leader is elected. */
function stepGapMs(step: Step, oneMs: number): number {
  const elections = step.failureTolerance < 0 ? Math.max(1, step.elections) : step.elections;
  return elections * oneMs + (step.failureTolerance < 0 ? restartMs : 0);
}
