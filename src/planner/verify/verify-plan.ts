// Proves a plan exactly as its file describes it: steps, order and predictions.

import { formatList } from '../../model/wording.js';
import { familyOf } from '../../model/family.js';
import type { ProofBounds, Refutation, Replicated, ScriptProof } from '../../proof/script-proof.js';
import { proveScript, stepsReached } from '../../proof/prove-script.js';
import type { Script } from '../../proof/zookeeper/script.js';
import { completionCheck } from '../schedule/can-complete.js';
import type { Finding, Plan, Stage } from '../plan.js';
import { provedStores, withServers } from '../half-done.js';
import { provedSteps, scriptOf } from '../schedule/proved-schedule.js';
import { stageObstacles, startObstacles } from './verify-findings.js';
import { staleRefutation } from './stale-refutation.js';
import type { Verdict } from './verification.js';
import {
  isRequestedFullStop,
  type StageState,
  rulesOf,
  stateAtStart,
  notRebuiltYet,
} from '../stage-state.js';
import { isByReconfiguration } from '../work/stage-work.js';

/** One stage to prove. Plain data, so that a worker thread can receive it. */
export interface StageTask {
  readonly stage: Stage;
  readonly stageState: StageState;
  /** The replicated stores that must stay safe. */
  readonly replicated: readonly Replicated[];
}

/** A stage that can be proved, or why it cannot. */
export type PreparedStage =
  | { readonly kind: 'task'; readonly task: StageTask }
  | { readonly kind: 'obstacle'; readonly stage: Stage; readonly findings: readonly Finding[] };

/**
 * Each stage of the file. It starts with the members that are not down, and with the leader that the previous
 * step predicts.
 */
export function prepareStages(plan: Plan): readonly PreparedStage[] {
  const family = familyOf(plan.zookeeper);
  const replicated = provedStores(plan);
  return plan.stages.map((stage, index): PreparedStage => {
    const earlier = plan.stages.slice(0, index);
    const leader = index === 0 ? plan.leader : (earlier.at(-1)?.steps.at(-1)?.leader ?? null);
    const findings = [...stageObstacles(stage, leader), ...startObstacles(plan)];
    if (family === undefined || findings.length > 0) return { kind: 'obstacle', stage, findings };
    const { from, ensemble: to, fresh } = stage;
    const start = stateAtStart(
      {
        from,
        to,
        fresh,
        fullStop: isRequestedFullStop(stage),
        family,
        leader,
        ...rulesOf(plan, stage),
        gone: notRebuiltYet(plan.gone, earlier),
      },
      notRebuiltYet(plan.down, earlier),
    );
    const found = plan.halfDone === undefined ? start : withServers(start, plan.halfDone);
    const stageState = isByReconfiguration(stage) ? { ...found, configuration: from } : found;
    return { kind: 'task', task: { stage, stageState, replicated } };
  });
}

/** Proves one stage, or a share of it. */
export function proveStage({ stageState, stage, replicated }: StageTask, bounds: ProofBounds): ScriptProof {
  return prove(scriptOf(stageState, stage.steps), stageState, bounds, replicated);
}

/** A counterexample of an unsafe stage: with the fewest faults, then with the fewest events. */
export interface FoundCounterexample {
  readonly script: Script;
  readonly refutation: Refutation;
  readonly faults: number;
  /** Explored states until the rule broke. */
  readonly explored: Pick<ScriptProof, 'states' | 'transitions'>;
  /** Another broken rule that the counterexample ignores. */
  readonly findings: readonly Finding[];
}

/**
 * The simplest counterexample of a stage within these faults, or null. If it starts with two running servers
 * of one id, a counterexample that continues to a lost write is preferred.
 */
export function simplestCounterexample(task: StageTask, faults: number): FoundCounterexample | null {
  const script = scriptOf(task.stageState, task.stage.steps);
  const first = fewestFaults(script, task, faults);
  if (first?.refutation.broken !== 'shared-id') return first;
  const past = fewestFaults({ ...script, allowSharedIds: true }, task, faults);
  if (past === null || past.refutation.broken === 'stuck') return first;
  return { ...past, findings: [sharedIdFinding(task, first.refutation)] };
}

function fewestFaults(
  script: Script,
  { stageState, replicated }: StageTask,
  most: number,
): FoundCounterexample | null {
  for (let faults = 0; faults <= most; faults += 1) {
    const { refutation, states, transitions } = prove(script, stageState, { faults }, replicated);
    if (refutation !== null)
      return { script, refutation, faults, explored: { states, transitions }, findings: [] };
  }
  return null;
}

function prove(
  script: Script,
  stageState: StageState,
  bounds: ProofBounds,
  replicated: readonly Replicated[],
): ScriptProof {
  const refutation = staleRefutation(stageState, script.steps);
  if (refutation !== null) return { verdict: 'unsafe', refutation, states: 0, transitions: 0, bytes: 0 };
  const canComplete = completionCheck();
  return proveScript(script, bounds, (observed) => canComplete({ ...stageState, ...observed }), replicated);
}

/** The step whose prediction never holds, so that nothing after it was explored. Null for a sound plan. */
export function reachFindings({ stageState, stage }: StageTask): readonly Finding[] {
  const steps = provedSteps(stage.steps);
  const reached = stepsReached(scriptOf(stageState, steps));
  if (reached >= steps.length) return [];
  const before = reached === 0 ? undefined : steps[reached - 1];
  const what =
    before === undefined
      ? `Stage ${stage.number} cannot start: its first step expects servers to serve that cannot`
      : `The serving members that the plan expects after step ${before.id} (${before.kind} ${before.host}) are impossible: ${before.serving.length === 0 ? 'none' : formatList(before.serving)}`;
  return [
    {
      rule: 'never-reached',
      severity: 'error',
      subject: `stage ${stage.number}`,
      message: `${what}. A run would stop there. Later steps were not explored.`,
      remedy: 'Correct `serving` or the order of the steps, or make the plan again with `succession plan`.',
    },
  ];
}

/** The verdict for the whole plan. */
export function verdictOf(parts: readonly Verdict[]): Verdict {
  if (parts.includes('unsafe')) return 'unsafe';
  return parts.includes('unproved') ? 'unproved' : 'safe';
}

function sharedIdFinding({ stage }: StageTask, { counterexample, step }: Refutation): Finding {
  return {
    rule: 'shared-id',
    severity: 'error',
    subject: `stage ${stage.number}`,
    message: `From step ${provedSteps(stage.steps)[step]?.id ?? '?'} on: ${counterexample.at(-1) ?? ''} The counterexample continues after that and shows what happens to the writes.`,
    remedy: 'Stop and fence the old server before another one starts with its id.',
  };
}
