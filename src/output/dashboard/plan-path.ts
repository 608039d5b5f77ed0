// The stages and steps of a plan: done, running, planned.

import type { Stage } from '../../planner/plan.js';
import type { TakenStep } from '../../engine/journal/events.js';
import type { RunState, StageProgress, StepState } from '../../engine/journal/run-state.js';
import { isSameStep } from '../../engine/journal/unneeded-steps.js';

/** A step that was taken, or that the plan still has. */
export interface PathStep {
  readonly step: TakenStep;
  readonly progress: 'done' | 'unneeded' | 'interrupted' | 'running' | 'planned';
  /** Null: it has not begun, or was not needed. */
  readonly taken: StepState | null;
  /** Its position among the planned steps of the stage, from 1; null: the plan does not have it. */
  readonly position: number | null;
}

export interface PathStage {
  readonly stage: Stage;
  readonly progress: 'done' | 'running' | 'interrupted' | 'planned' | 'not rolled back yet' | 'rolled back';
  readonly tookMs: number | null;
  readonly steps: readonly PathStep[];
}

/** All stages. Their started steps come first, then the planned ones. */
export function planPath(state: RunState): readonly PathStage[] {
  return state.plan.stages.map((stage) => {
    const begun = state.stages.find((progress) => progress.number === stage.number);
    const isAtWork = state.status === 'running';
    // When a run stops, its last step has no end.
    const steps = stepsOf(stage, begun).map((step) =>
      step.progress === 'running' && !isAtWork ? { ...step, progress: 'interrupted' as const } : step,
    );
    const isOver = begun !== undefined && begun.endedAt !== null;
    const isUndone = stage.number === state.undoes;
    return {
      stage,
      progress: isUndone ? undoneProgress(state) : stageProgress(begun, isAtWork),
      tookMs: isOver ? begun.tookMs : null,
      steps: isUndone ? steps.filter((step) => step.progress !== 'planned') : steps,
    };
  });
}

function stageProgress(begun: StageProgress | undefined, isAtWork: boolean): PathStage['progress'] {
  if (begun === undefined) return 'planned';
  if (begun.endedAt !== null) return 'done';
  return isAtWork ? 'running' : 'interrupted';
}

/** The stage of a rollback is the last one of its plan. */
function undoneProgress({ plan, stages }: RunState): PathStage['progress'] {
  const back = plan.stages.at(-1)?.number;
  const isBack = stages.some(({ number, endedAt }) => number === back && endedAt !== null);
  return isBack ? 'rolled back' : 'not rolled back yet';
}

/** The started steps of a stage, then its planned ones. The engine can change their order. */
export function stepsOf(stage: Stage, begun: StageProgress | undefined): readonly PathStep[] {
  const left = stage.steps.map((step, index): PathStep => ({
    step,
    progress: 'planned',
    taken: null,
    position: index + 1,
  }));
  const begunSteps = (begun?.steps ?? []).map((taken): PathStep => {
    const { step, interruptedAt } = taken;
    const at = left.findIndex((next) => isSameStep(step, next.step));
    // An interrupted step is repeated.
    const [match] = at === -1 || interruptedAt !== null ? [] : left.splice(at, 1);
    return { step, progress: progressOf(taken), taken, position: match?.position ?? null };
  });
  for (const step of (begun?.unneeded ?? []).toReversed()) {
    const at = left.findIndex((next) => isSameStep(step, next.step));
    const [match] = at === -1 ? [] : left.splice(at, 1);
    if (match !== undefined) begunSteps.splice(step.after, 0, { ...match, progress: 'unneeded' });
  }
  return begun !== undefined && begun.endedAt !== null ? begunSteps : [...begunSteps, ...left];
}

function progressOf({ done, interruptedAt }: StepState): PathStep['progress'] {
  if (done !== null) return 'done';
  return interruptedAt === null ? 'running' : 'interrupted';
}
