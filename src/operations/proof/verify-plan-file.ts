// Proves a plan file.

import { derivePlan, differenceFindings } from '../../planner/derive-plan.js';
import type { Finding, Plan, Stage } from '../../planner/plan.js';
import { structureFindings, incompleteFindings } from '../../planner/verify/verify-findings.js';
import {
  prepareStages,
  proveStage,
  reachFindings,
  simplestCounterexample,
  verdictOf,
  type StageTask,
} from '../../planner/verify/verify-plan.js';
import type { OnStage } from '../../planner/request.js';
import type { StageVerification, Verification } from '../../planner/verify/verification.js';
import { playSteps } from '../../planner/predict/predict.js';
import { laterRuleFindings } from '../../planner/verify/later-rules.js';

export interface ProofOptions {
  /** The file's name, for the document. */
  readonly name: string;
  readonly faults: number;
  readonly onStage?: OnStage;
}

type Explored = Pick<StageVerification, 'verdict' | 'states' | 'transitions' | 'tookMs'>;

/** Proves every stage and checks the structure of the plan. */
export function verifyPlan(plan: Plan, options: ProofOptions): Verification {
  const begun = performance.now();
  const prepared = prepareStages(plan);
  const findings: Finding[] = [...structureFindings(plan)];
  const stages = prepared.map((stage): StageVerification => {
    if (stage.kind === 'obstacle') {
      findings.push(...stage.findings);
      return lineOf(stage.stage, nothing);
    }
    const { task } = stage;
    options.onStage?.(task.stage.number, prepared.length);
    const exploration = explored(task, options.faults);
    if (exploration.verdict === 'unsafe') return refuted(task, exploration, options.faults, findings);
    const unreached = reachFindings(task);
    findings.push(
      ...unreached,
      ...incompleteFindings(task.stage, playSteps(task.stageState, task.stage.steps).end),
    );
    return lineOf(task.stage, unreached.length === 0 ? exploration : { ...exploration, verdict: 'unproved' });
  });
  const verdict = verdictOf(stages.map((stage) => stage.verdict));
  const wrong = findings.some((finding) => finding.severity === 'error');
  findings.push(...differenceFindings(derivePlan(plan).differences), ...laterRuleFindings(plan));
  return {
    schema: 'succession.verification/1',
    plan: options.name,
    zookeeper: plan.zookeeper,
    // A plan with errors is not safe to run, even if every step keeps the rules.
    verdict: verdict === 'safe' && wrong ? 'unproved' : verdict,
    faults: options.faults,
    states: stages.reduce((sum, stage) => sum + stage.states, 0),
    tookMs: Math.round(performance.now() - begun),
    stages,
    findings,
  };
}

const nothing: Explored = { verdict: 'unproved', states: 0, transitions: 0, tookMs: 0 };

function explored(task: StageTask, faults: number): Explored {
  const begun = performance.now();
  const { verdict, states, transitions } = proveStage(task, { faults });
  const tookMs = performance.now() - begun;
  return { verdict: verdict === 'cut-short' ? 'unproved' : verdict, states, transitions, tookMs };
}

/** The result for an unsafe stage, with its simplest counterexample. Adds to `findings`. */
function refuted(
  task: StageTask,
  exploration: Explored,
  faults: number,
  findings: Finding[],
): StageVerification {
  const begun = performance.now();
  const found = simplestCounterexample(task, faults);
  const tookMs = exploration.tookMs + performance.now() - begun;
  if (found === null) return lineOf(task.stage, { ...exploration, tookMs });
  findings.push(...found.findings);
  return {
    ...lineOf(task.stage, { ...exploration, ...found.explored, tookMs }),
    breaksWith: found.faults,
    counterexample: found.refutation.counterexample,
  };
}

function lineOf(stage: Stage, exploration: Explored): StageVerification {
  return {
    stage: stage.number,
    kind: stage.kind,
    steps: stage.steps.length,
    ...exploration,
    tookMs: Math.round(exploration.tookMs),
    breaksWith: null,
    counterexample: null,
  };
}
