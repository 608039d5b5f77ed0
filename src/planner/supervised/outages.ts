// The expected time without writes and without a leading Mesos master, where Exhibitor starts ZooKeeper.

import type { ServiceGate, Stage, Step } from '../plan.js';
import type { StartTimes, SupervisedTiming } from '../platform-traits.js';
import { type MesosStep, mesosSteps } from './mesos-masters.js';

/** Sums for a whole plan, in ms. */
export interface Outages {
  readonly unavailableMs: number;
  readonly withoutMesosLeaderMs: number;
}

/** What the sums depend on, besides the steps. */
export interface OutageBasis {
  readonly timing: SupervisedTiming;
  /** `timing.asked` or `timing.refused`. */
  readonly start: StartTimes;
  readonly gate: ServiceGate;
  /** The time without writes in one election of ZooKeeper, in ms. */
  readonly electionMs: number;
}

/** Adds up what each step costs. */
export function outagesOf(stages: readonly Stage[], basis: OutageBasis): Outages {
  const steps = mesosSteps(stages, basis.gate);
  let [unavailableMs, withoutMesosLeaderMs] = [0, 0];
  for (const [index, now] of steps.entries()) {
    const next = steps[index + 1]?.step;
    unavailableMs += writeGapMs(now, steps[index - 1]?.step, basis);
    if (stopsMesos(now)) withoutMesosLeaderMs += mesosGapMs(now, next, basis);
  }
  const failovers = stages.reduce((sum, stage) => sum + failoversIn(stage, steps), 0);
  withoutMesosLeaderMs += failovers * basis.timing.mesosFailoverMs;
  return { unavailableMs, withoutMesosLeaderMs };
}

/** The longest uninterrupted part of each sum of `outagesOf`. */
export function longestOutagesOf(stages: readonly Stage[], basis: OutageBasis): Outages {
  const steps = mesosSteps(stages, basis.gate);
  const hasFailover = stages.some((stage) => failoversIn(stage, steps) > 0);
  const longest = { unavailableMs: 0, withoutMesosLeaderMs: hasFailover ? basis.timing.mesosFailoverMs : 0 };
  let [writesMs, mesosMs] = [0, 0];
  for (const [index, now] of steps.entries()) {
    writesMs += writeGapMs(now, steps[index - 1]?.step, basis);
    if (stopsMesos(now)) mesosMs += mesosGapMs(now, steps[index + 1]?.step, basis);
    longest.unavailableMs = Math.max(longest.unavailableMs, writesMs);
    longest.withoutMesosLeaderMs = Math.max(longest.withoutMesosLeaderMs, mesosMs);
    if (now.step.leader === null) continue;
    writesMs = 0;
    if (now.hasQuorumAfter) mesosMs = 0;
  }
  return longest;
}

/** The installations that Mesos must wait for. Their duration depends most on the hosts and their network. */
export function awaitedInstallations(stages: readonly Stage[], gate: ServiceGate): number {
  return mesosSteps(stages, gate).filter((now) => now.step.kind === 'install' && stopsMesos(now)).length;
}

/** Without a leader of ZooKeeper, the gap lasts until a later step completes a quorum. */
function writeGapMs({ stage, step }: MesosStep, previous: Step | undefined, basis: OutageBasis): number {
  if (step.leader === null) return actionMs(step, basis) + leaderlessHoldMs(stage, step, basis);
  if (step.failureTolerance >= 0 && previous?.leader !== null) return step.elections * basis.electionMs;
  return actionMs(step, basis) + Math.max(1, step.elections) * basis.electionMs;
}

/** Mesos needs a quorum of its own masters, and a ZooKeeper that serves. */
function stopsMesos({ step, hasQuorumDuring }: MesosStep): boolean {
  return !hasQuorumDuring || step.failureTolerance < 0;
}

/** The time until Mesos has a leader again, or else until the next step begins. */
function mesosGapMs(now: MesosStep, next: Step | undefined, basis: OutageBasis): number {
  const { stage, step, startsMaster, hasQuorumAfter } = now;
  const { timing, start, gate, electionMs } = basis;
  const zookeeperMs = actionMs(step, basis);
  if (step.leader === null) return zookeeperMs + leaderlessHoldMs(stage, step, basis);
  // With the gate `own`, a master asks its ZooKeeper. With the others, it asks Exhibitor.
  const reportMs = gate === 'own' ? electionMs : start.reportedMs - start.zookeeperMs;
  // The run does not wait for a master that has no quorum to recover its log from.
  if (hasQuorumAfter) return zookeeperMs + (startsMaster ? reportMs + timing.mesosStartMs : electionMs);
  return zookeeperMs + (next !== undefined && takesServerDown(next) ? timing.holdMs : 0);
}

/** From the start of a step until its server has stopped, or runs again. */
function actionMs(step: Step, { timing, start }: OutageBasis): number {
  if (!startsServer(step)) return timing.stopMs;
  return start.zookeeperMs + (step.kind === 'install' ? timing.installMs : 0);
}

/** If servers run and none of them may lead, a gate watches that none does. A full stop needs no such watch. */
function leaderlessHoldMs({ fullStop }: Stage, step: Step, { timing }: OutageBasis): number {
  return !fullStop && startsServer(step) ? timing.leaderlessHoldMs : 0;
}

function startsServer({ kind }: Step): boolean {
  return kind !== 'stop' && kind !== 'fence';
}

function takesServerDown({ kind }: Step): boolean {
  return kind === 'stop' || kind === 'update' || kind === 'restart';
}

/**
 * How often the stage stops the leading Mesos master while the others keep their quorum, rounded up. A plan does
 * not know which master leads. It is the one that has run longest, so one that the stage has not stopped yet:
 * of five masters, the first step hits it with a chance of 1 in 5, the second with 1 in 4, the fifth for certain.
 */
function failoversIn(stage: Stage, steps: readonly MesosStep[]): number {
  const stops = steps.filter((now) => now.stage === stage && takesServerDown(now.step));
  const chances = stops.map((now, earlier) =>
    stopsMesos(now) ? 0 : 1 / Math.max(1, stage.from.length - earlier),
  );
  return Math.ceil(chances.reduce((sum, chance) => sum + chance, 0));
}
