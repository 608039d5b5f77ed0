// Derives the values of a plan that follow from its stages and steps.

import { renumbered } from '../model/ensemble.js';
import { familyOf } from '../model/family.js';
import { withHandoverFinding } from './client-impact.js';
import { expectedOf } from './route/build-stages.js';
import { type MeasuredElections, waitsForExhibitor } from './durations.js';
import type { Expected, Finding, Plan, Stage, Step } from './plan.js';
import { ownCommandFinding } from './findings/request-findings.js';
import { stepFindings } from './findings/step-findings.js';
import { awaitedMachines } from './shortcuts.js';
import { prepareStages } from './verify/verify-plan.js';
import { playSteps } from './predict/predict.js';
import { rollingWorkOf } from './work/stage-work.js';

/** A plan with derived values, and the values in the file that differ. */
export interface DerivedPlan {
  readonly plan: Plan;
  /** Such as `step 1.2: failure tolerance is -1, the file says 0`. */
  readonly differences: readonly string[];
}

/** Rules of the findings that follow from the steps alone. */
const derivedRules = ['full-stop', 'quorum-gap', 'low-failure-tolerance', 'slow-election', 'own-command'];

/**
 * Derives everything that follows from the stages and steps: failure tolerances, leaders, serving members,
 * elections, expected times and warnings. The caller runs the proof, because it can take long. A stage that
 * cannot be explored stays unchanged; `verifyPlan` reports the reason.
 */
export function derivePlan(plan: Plan, measured?: MeasuredElections): DerivedPlan {
  const family = familyOf(plan.zookeeper);
  if (family === undefined) return { plan, differences: [] };
  const stages: Stage[] = [];
  const differences: string[] = [];
  for (const stage of plan.stages) {
    // A stage starts with the predicted leader, not with the one in the file.
    const prepared = prepareStages({ ...plan, stages: [...stages, stage] }).at(-1);
    if (prepared?.kind !== 'task') {
      stages.push(stage);
      continue;
    }
    const { steps } = playSteps(prepared.task.stageState, stage.steps);
    const moved = renumbered(stage.from, stage.ensemble);
    differences.push(
      ...differencesAt(`stage ${stage.number}`, { renumbered: moved }, { renumbered: stage.renumbered }),
      ...steps.flatMap((step, index) => {
        const inFile = stage.steps[index];
        return inFile === undefined
          ? []
          : differencesAt(`step ${step.id}`, predictionOf(step), predictionOf(inFile));
      }),
    );
    stages.push({ ...stage, renumbered: moved, steps });
  }
  const basis = { ...plan, family };
  const own = expectedOf(stages, { ...basis, measured: undefined });
  differences.push(...differencesAt('expected', comparablePart(own, plan.expected), plan.expected));
  const derived = expectedOf(stages, { ...basis, measured });
  // A plan of 0.1.0 whose figures are still right stays as it is, so that it keeps its fingerprint.
  const isStillRight = plan.expected.ifStartRefused === undefined && !waitsForExhibitor(own);
  const expected = isStillRight ? withoutSupervisedTimes(derived) : derived;
  const others = plan.findings.filter((finding) => !derivedRules.includes(finding.rule));
  // A file must not hide a command.
  const commands = [...new Set(stages.flatMap((stage) => rollingWorkOf(stage)?.whileStopped ?? []))].map(
    ownCommandFinding,
  );
  const findings = [...commands, ...stepFindings(stages, awaitedMachines(plan), family), ...others];
  return { plan: withHandoverFinding({ ...plan, stages, expected, findings }), differences };
}

/** The derived values that the file must agree with. */
function comparablePart(own: Expected, inFile: Expected): Partial<Expected> {
  const { elections, rebuiltHosts, configurationRounds, unavailableMs } = own;
  const isEarlier = inFile.ifStartRefused === undefined;
  if (inFile.measuredStages === 0) return isEarlier ? withoutSupervisedTimes(own) : own;
  // Measured times belong to the machine that made the plan. But 0.1.0 left out the wait for Exhibitor.
  const counts = { elections, rebuiltHosts, configurationRounds };
  return isEarlier && waitsForExhibitor(own) ? { ...counts, unavailableMs } : counts;
}

function withoutSupervisedTimes(expected: Expected): Expected {
  const { elections, unavailableMs, measuredStages, rebuiltHosts, configurationRounds } = expected;
  return { elections, unavailableMs, measuredStages, rebuiltHosts, configurationRounds };
}

function predictionOf({
  failureTolerance,
  serving,
  leader,
  elections,
}: Step): Readonly<Record<string, unknown>> {
  return { failureTolerance, serving, leader, elections };
}

function differencesAt(place: string, derived: object, inFile: object): readonly string[] {
  const values = new Map(Object.entries(inFile));
  return Object.entries(derived).flatMap(([name, value]) => {
    const [ours, theirs] = [JSON.stringify(value), JSON.stringify(values.get(name))];
    return ours === theirs ? [] : [`${place}: ${name} is ${ours}, the file says ${theirs}`];
  });
}

/** Number of differences that are named. */
const maxNamed = 5;

/** One warning for all differences. Empty when there are none. */
export function differenceFindings(differences: readonly string[]): readonly Finding[] {
  if (differences.length === 0) return [];
  const more = differences.length - maxNamed;
  return [
    {
      rule: 'wrong-prediction',
      severity: 'warning',
      subject: 'plan',
      message: `The file's predictions are wrong. ${differences.slice(0, maxNamed).join('; ')}${more > 0 ? `; and ${more} more` : ''}.`,
      remedy:
        'A run uses the derived values. Make the plan again with `succession plan` to correct the file.',
    },
  ];
}
