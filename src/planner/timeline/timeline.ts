// The timeline of a plan: for each step, how long it takes and what clients lose meanwhile. Every time that a plan predicts
// for its steps is a sum or a maximum of these intervals.

import { familyOf } from '../../model/family.js';
import { leavesServerDown } from '../../model/stage.js';
import { addedMs } from '../data-size.js';
import { addedStepMs, bootMs, nameWaitMs, oneElectionMs, type TimeBasis } from '../durations.js';
import type { Expected, Plan, Stage, Step } from '../plan.js';
import { type SupervisedTiming, traitsOf } from '../platform-traits.js';
import { awaitedMachines } from '../shortcuts.js';
import { slowElectionMs, slowElections } from '../slow-elections.js';
import { restartFactsOf } from '../work/stage-work.js';
import { startsEarly } from './dependents.js';
import { plainGaps } from './plain-gaps.js';
import type { StepGaps } from './step-gaps.js';
import { supervisedGaps } from './supervised-gaps.js';
import { stagesOfChange } from '../work/added-restarts.js';
import { idOf } from '../../model/ensemble.js';

/** One step of a plan. */
export interface Interval extends StepGaps {
  /** The step with its gate. It is never shorter than its time without writes. */
  readonly ms: number;
  /** The part of `ms` in which its gate only watches a stable ensemble. */
  readonly holdMs: number;
}

/** `start`: whether a supervisor starts ZooKeeper when the run asks for that. */
export function timelineOf(
  stages: readonly Stage[],
  basis: TimeBasis,
  start: 'asked' | 'refused' = 'asked',
): readonly Interval[] {
  const { supervised } = traitsOf(basis.platform);
  const gaps = supervised === null ? plainGaps(stages, basis) : gapsUnder(supervised, start, stages, basis);
  const slow = slowElections(stages, awaitedMachines(basis), basis.family).map(({ step }) => step);
  const delayMs = Math.max(0, slowElectionMs - oneElectionMs(basis));
  return gaps.map((gap) => {
    const withoutWritesMs = gap.withoutWritesMs + (slow.includes(gap.step) ? delayMs : 0);
    return {
      ...gap,
      withoutWritesMs,
      holdMs: holdAfterMs(basis, gap.stage, gap.step),
      ms: Math.max(usualStepMs(basis, gap.stage, gap.step), withoutWritesMs),
    };
  });
}

/** The timeline with our own measurements of elections. A version that is not known counts as a present one. */
export function planTimeline(plan: Plan): readonly Interval[] {
  return timelineOf(plan.stages, {
    ...plan,
    family: familyOf(plan.zookeeper) ?? '3.5.4',
    measured: undefined,
  });
}

function gapsUnder(
  timing: SupervisedTiming,
  kind: 'asked' | 'refused',
  stages: readonly Stage[],
  basis: TimeBasis,
): readonly StepGaps[] {
  const laterMs =
    (restartFactsOf(stagesOfChange(stages)[0]).hostAway?.usualMs ?? 0) + addedMs('start', basis.size);
  const { zookeeperMs, reportedMs } = timing[kind];
  const start = { zookeeperMs: zookeeperMs + laterMs, reportedMs: reportedMs + laterMs };
  return supervisedGaps(stages, { ...basis, timing, start, electionMs: oneElectionMs(basis) });
}

type TimedStep = Pick<Step, 'kind' | 'host'> & Partial<Pick<Step, 'elections' | 'leader'>>;

function holdAfterMs(
  { platform }: Pick<Plan, 'platform'>,
  stage: Stage,
  { kind, host, elections = 0, leader }: TimedStep,
): number {
  const isSeedOfMember = kind === 'seed' && idOf(stage.from, host) !== undefined;
  // A gate also waits where a server has started and no leader is expected.
  const isHeld = elections > 0 || isSeedOfMember || (leader === null && !leavesServerDown(kind));
  return isHeld ? (traitsOf(platform).holdMs ?? 0) : 0;
}

/** The duration of a step with its gate, in ms. A run can take steps that its plan does not have. */
export function usualStepMs(
  basis: Pick<Plan, 'platform' | 'size' | 'zookeeper' | 'serviceGate' | 'shortcuts'>,
  stage: Stage,
  step: TimedStep,
): number {
  const { kind, host } = step;
  const { stepMs, supervised } = traitsOf(basis.platform);
  const isEarly = supervised !== null && kind === 'update' && startsEarly(basis, stage, host);
  const savedMs = isEarly ? savedByEarlyStartMs(supervised) : 0;
  const [workMs, namesMs] = [stepMs[kind] + addedStepMs(step, basis), nameWaitMs(stage, step)];
  // The caches of names expire while a seed copies.
  const bothMs = kind === 'seed' ? Math.max(workMs, namesMs) : workMs + namesMs;
  return bothMs + bootMs(stage, step) + holdAfterMs(basis, stage, step) - savedMs;
}

function savedByEarlyStartMs({ asked, dependent }: SupervisedTiming): number {
  return asked.reportedMs - asked.zookeeperMs + dependent.startMs - dependent.earlyStartMs;
}

/** The times without service of all stages together, as a plan stores them. */
export function expectedTimes(
  stages: readonly Stage[],
  basis: TimeBasis,
): Pick<Expected, 'unavailableMs' | 'withoutMesosLeaderMs' | 'ifStartRefused'> {
  const asked = sumsOf(timelineOf(stages, basis));
  if (traitsOf(basis.platform).supervised === null) return { unavailableMs: asked.unavailableMs };
  return { ...asked, ifStartRefused: sumsOf(timelineOf(stages, basis, 'refused')) };
}

function sumsOf(timeline: readonly Interval[]): NonNullable<Expected['ifStartRefused']> {
  return {
    unavailableMs: timeline.reduce((sum, { withoutWritesMs }) => sum + withoutWritesMs, 0),
    withoutMesosLeaderMs: timeline.reduce((sum, { dependent }) => sum + (dependent?.ms ?? 0), 0),
  };
}

/** The longest uninterrupted time without writes, in ms. */
export function longestWriteGapMs(timeline: readonly Interval[]): number {
  return longest(timeline.map(({ step, withoutWritesMs: ms }) => ({ ms, lastsOn: step.leader === null })));
}

/** The longest uninterrupted time without a leader of the dependent service, in ms. */
export function longestDependentGapMs(timeline: readonly Interval[]): number {
  return longest(timeline.map(({ dependent }) => dependent ?? { ms: 0, lastsOn: false }));
}

function longest(gaps: readonly { readonly ms: number; readonly lastsOn: boolean }[]): number {
  let [longestMs, presentMs] = [0, 0];
  for (const { ms, lastsOn } of gaps) {
    longestMs = Math.max(longestMs, presentMs + ms);
    presentMs = lastsOn ? presentMs + ms : 0;
  }
  return longestMs;
}
