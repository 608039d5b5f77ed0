// Decides after which stages the agents get the new list of masters. A round over the agents takes long, so
// it is postponed for as long as their list still has enough living masters.

import { type Address, addressesIn, type Ensemble, idOf, sameEnsemble } from '../../../../model/ensemble.js';
import type { Plan, Stage } from '../../../../planner/plan.js';
import { clusterVersion } from '../../versions.js';

export type ListedStage = Pick<Stage, 'number' | 'from' | 'ensemble' | 'fresh'>;

/** The part of a plan that matters here. The agents start with the list `from`. */
export type ListedPlan = Pick<Plan, 'from' | 'down' | 'halfDone'> & {
  readonly stages: readonly ListedStage[];
};

/** The masters at the start of the plan that are not down. */
export function runningMasters({ from, down }: Pick<ListedPlan, 'from' | 'down'>): readonly Address[] {
  return addressesIn(from).filter((address) => !down.includes(address));
}

/** The hosts that any stage installs. */
export function installedHosts({ stages }: ListedPlan): readonly Address[] {
  return [...new Set(stages.flatMap((stage) => stage.fresh))];
}

/**
 * Masters of an agent's list that should live throughout a stage. While one of them restarts, the agent uses
 * another (`packages/bootstrap` in dcos/dcos picks a master of the list, and repeats that on failure).
 */
const enough = 2;

/**
 * Whether the agents must get the list of `stage` after it. `next`: the ensemble after the following stage.
 * Null: `stage` is the last one, and the agents must end with the list of the masters.
 */
export function needsAgentRound(plan: ListedPlan, stage: ListedStage, next: Ensemble | null): boolean {
  return roundAfter(plan, stage, next, agentsListDuring(plan, stage));
}

/** The list that the agents have during `stage`. */
export function agentsListDuring(plan: ListedPlan, stage: ListedStage): readonly Address[] {
  const last = plan.stages.find((other) => other.number === stage.number - 1);
  // An undone stage was never completed. The stage that undoes it can be missing in the plan.
  const undone = last !== undefined && undoes(stage, last) ? last : null;
  const done = plan.stages.filter((other) => other.number < stage.number && other !== undone);
  let listed = addressesIn(plan.from);
  for (const [index, earlier] of done.entries()) {
    const next = done[index + 1] ?? undone ?? stage;
    if (roundAfter(plan, earlier, next.ensemble, listed)) listed = addressesIn(earlier.ensemble);
  }
  return listed;
}

/** Whether an agent with an outdated list has a living master in it until its first update. */
export function livesUntilRound(plan: ListedPlan, listed: readonly Address[]): boolean {
  const present = addressesIn(plan.from);
  for (const [index, stage] of plan.stages.entries()) {
    if (livingMasters(plan, stage, [stage.from, stage.ensemble], listed, []) < 1) return false;
    if (roundAfter(plan, stage, plan.stages[index + 1]?.ensemble ?? null, present)) return true;
  }
  return true;
}

function undoes(stage: ListedStage, other: ListedStage): boolean {
  if (sameEnsemble(other.from, other.ensemble)) return false;
  return sameEnsemble(stage.from, other.ensemble) && sameEnsemble(stage.ensemble, other.from);
}

function roundAfter(
  plan: ListedPlan,
  stage: ListedStage,
  next: Ensemble | null,
  listed: readonly Address[],
): boolean {
  const present = addressesIn(stage.ensemble);
  if (next === null)
    return listed.length !== present.length || listed.some((address) => !present.includes(address));
  const living = (list: readonly Address[]): number =>
    livingMasters(plan, stage, [stage.ensemble, next], list, stage.fresh);
  return living(listed) < enough && living(listed) < living(present);
}

/**
 * How many masters of a list live throughout the change from one ensemble to the next. `renewed` ones are not
 * down any more.
 */
function livingMasters(
  { down, stages }: ListedPlan,
  { number }: ListedStage,
  [from, to]: readonly [Ensemble, Ensemble],
  listed: readonly Address[],
  renewed: readonly Address[],
): number {
  const installed = [
    ...renewed,
    ...stages.filter((stage) => stage.number < number).flatMap((stage) => stage.fresh),
  ];
  const living = listed.filter(
    (address) =>
      [from, to].every((ensemble) => idOf(ensemble, address) !== undefined) &&
      (!down.includes(address) || installed.includes(address)),
  );
  // The same ensemble again means a rebuild: one master is away meanwhile.
  return living.length - (sameEnsemble(from, to) ? 1 : 0);
}

// Which masters are still down after a stage, and what waits for them. Depends on the plan only.

type Cluster = Parameters<typeof clusterVersion>[0];

/** Members that were down when the plan was made, and that no stage up to this one has installed again. */
export function downAfter(plan: ListedPlan, stage: ListedStage): readonly Address[] {
  const installed = installedBy(plan, stage);
  return plan.down.filter(
    (master) => idOf(stage.ensemble, master) !== undefined && !installed.includes(master),
  );
}

/** Members that the stages up to this one have installed, in a plan that began with members down. */
export function renewedBy(plan: ListedPlan, stage: ListedStage): readonly Address[] {
  if (plan.down.length === 0) return [];
  return installedBy(plan, stage).filter((master) => idOf(stage.ensemble, master) !== undefined);
}

/** A stage that undoes another has the number after the undone one, and is not in the plan. */
function installedBy({ stages }: ListedPlan, { number, fresh }: ListedStage): readonly Address[] {
  const before = stages.filter((stage) => stage.number < number).flatMap((stage) => stage.fresh);
  return [...new Set([...before, ...fresh])];
}

/**
 * The dead masters without which no service can start on other masters. None if a majority or the own server
 * is enough.
 */
export function blockedBy(cluster: Cluster, down: readonly Address[]): readonly Address[] {
  return clusterVersion(cluster).bootstrapGate === 'all' ? down : [];
}

/**
 * The earlier stages whose tasks had to wait because no service could start. This stage does their work too.
 */
export function postponedTo(cluster: Cluster, plan: ListedPlan, stage: ListedStage): readonly ListedStage[] {
  const before = plan.stages.filter((other) => other.number < stage.number);
  const last = before.at(-1);
  // A stage that did not wait has done the work of all earlier ones.
  return last !== undefined && blockedBy(cluster, downAfter(plan, last)).length > 0 ? before : [];
}
