// The gaps of each step, where a supervisor starts ZooKeeper and a dependent service waits for both.

import { leavesServerDown } from '../../model/stage.js';
import type { Stage, Step } from '../plan.js';
import type { StartTimes, SupervisedTiming } from '../platform-traits.js';
import { type GateBasis, usualGate } from '../shortcuts.js';
import { type DependentStep, dependentSteps } from './dependents.js';
import type { StepGaps } from './step-gaps.js';

/** What the gaps depend on, besides the steps. */
interface SupervisedBasis extends GateBasis {
  readonly timing: SupervisedTiming;
  readonly start: StartTimes;
  /** The time without writes in one election of ZooKeeper, in ms. */
  readonly electionMs: number;
}

export function supervisedGaps(stages: readonly Stage[], basis: SupervisedBasis): readonly StepGaps[] {
  const steps = dependentSteps(stages, basis);
  const failovers = new Set(stages.flatMap((stage) => failoversIn(stage, steps, basis)));
  const { failoverMs, quickFailoverMs } = basis.timing.dependent;
  const oneFailoverMs = basis.shortcuts?.includes('leader-node') === true ? quickFailoverMs : failoverMs;
  return steps.map((now, index): StepGaps => {
    const { stage, step, hasQuorumAfter } = now;
    const gaps = { stage, step, withoutWritesMs: writeGapMs(now, steps[index - 1]?.step, basis) };
    if (failovers.has(now)) return { ...gaps, dependent: { ms: oneFailoverMs, lastsOn: false } };
    if (!stopsDependent(now)) return { ...gaps, dependent: null };
    const ms = dependentGapMs(now, steps[index + 1]?.step, basis);
    return {
      ...gaps,
      dependent: { ms, lastsOn: step.leader === null || !hasQuorumAfter },
    };
  });
}

/** Without a leader of ZooKeeper, the gap lasts until a later step completes a quorum. */
function writeGapMs(
  { stage, step }: DependentStep,
  previous: Step | undefined,
  basis: SupervisedBasis,
): number {
  if (step.leader === null) return actionMs(step, basis) + leaderlessHoldMs(stage, step, basis);
  if (step.failureTolerance >= 0 && previous?.leader !== null) return step.elections * basis.electionMs;
  return actionMs(step, basis) + Math.max(1, step.elections) * basis.electionMs;
}

/** The dependent service needs a quorum of its own, and a ZooKeeper that serves. */
function stopsDependent({ step, hasQuorumDuring }: DependentStep): boolean {
  return !hasQuorumDuring || step.failureTolerance < 0;
}

/** The time until the dependent service has a leader again, or else until the next step begins. */
function dependentGapMs(now: DependentStep, next: Step | undefined, basis: SupervisedBasis): number {
  const { stage, step, starts, hasQuorumAfter } = now;
  const zookeeperMs = actionMs(step, basis);
  if (step.leader === null) return zookeeperMs + leaderlessHoldMs(stage, step, basis);
  if (hasQuorumAfter) return zookeeperMs + startAfterZooKeeperMs(starts, basis);
  // The run does not wait for a service that has no quorum to recover from.
  return zookeeperMs + (next !== undefined && takesServerDown(next) ? basis.timing.holdMs : 0);
}

/** From the start of a host's ZooKeeper until the dependent service can lead, in ms. */
function startAfterZooKeeperMs(starts: DependentStep['starts'], basis: SupervisedBasis): number {
  const { timing, start, electionMs } = basis;
  switch (starts) {
    case 'nowhere':
      return electionMs;
    case 'early':
      return electionMs + timing.dependent.earlyStartMs;
    case 'by-gate': {
      // The gate `own` asks ZooKeeper. The others ask the supervisor.
      const reportMs = usualGate(basis) === 'own' ? electionMs : start.reportedMs - start.zookeeperMs;
      return reportMs + timing.dependent.startMs;
    }
  }
}

/** From the start of a step until its server has stopped, or runs again. */
function actionMs(step: Step, { timing, start }: SupervisedBasis): number {
  if (leavesServerDown(step.kind)) return timing.stopMs;
  return start.zookeeperMs + (step.kind === 'install' ? timing.installMs : 0);
}

/** If servers run and none of them may lead, a gate watches that none does. A full stop needs no such watch. */
function leaderlessHoldMs({ fullStop }: Stage, step: Step, { timing }: SupervisedBasis): number {
  return fullStop || leavesServerDown(step.kind) ? 0 : timing.leaderlessHoldMs;
}

function takesServerDown({ kind }: Step): boolean {
  return kind === 'stop' || kind === 'update' || kind === 'restart';
}

/**
 * The steps that stop the leader of the dependent service while the other members keep their quorum. A plan does not know
 * that leader. It is the member that has run longest, so one that the stage has not stopped yet: of five members, the first
 * step hits it with a chance of 1 in 5, the second with 1 in 4, the fifth for certain. The sum is rounded up.
 *
 * A run that spares this leader usually stops it last but one, before the leader of ZooKeeper, which then leads both.
 */
function failoversIn(
  stage: Stage,
  steps: readonly DependentStep[],
  basis: GateBasis,
): readonly DependentStep[] {
  const stops = steps.filter((now) => now.stage === stage && takesServerDown(now.step));
  const chances = stops.map((now, earlier) =>
    stopsDependent(now) ? 0 : 1 / Math.max(1, stage.from.length - earlier),
  );
  const byChance = Math.ceil(chances.reduce((sum, chance) => sum + chance, 0));
  const count = basis.shortcuts === undefined ? byChance : Math.min(byChance, 2);
  return stops
    .filter((now) => !stopsDependent(now))
    .toReversed()
    .slice(0, count);
}
