// The steps of a plan: a path of all steps, and one of them with its reason and the predicted ensemble.

import { capital } from '../src/model/wording.js';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { type RunState, stepTookMs } from '../src/engine/journal/run-state.js';
import { duration } from '../src/model/duration.js';
import { picturePlanned } from '../src/output/dashboard/ensemble-picture.js';
import { type PathStage, type PathStep, planPath } from '../src/output/dashboard/plan-path.js';
import { harmWords, type PlanBreak } from '../src/output/dashboard/plan-draft.js';
import { Quorum, Ring } from '../src/output/html/ensemble-ring.js';
import { tolerates } from '../src/output/status/health-wording.js';
import type { Plan } from '../src/planner/plan.js';
import { unneededWord } from '../src/engine/journal/unneeded-steps.js';
import { stageChange } from '../src/planner/wording.js';
import { stepVerb } from '../src/planner/work/stage-work.js';

/** A step with its stage. */
interface StageStep {
  readonly stage: PathStage;
  readonly step: PathStep;
}

/** All steps, and the one whose prediction is shown. */
export interface PlanWalk {
  readonly plan: Plan;
  readonly breaks: readonly PlanBreak[];
  readonly stages: readonly PathStage[];
  readonly all: readonly StageStep[];
  /** Index of the shown step in `all`; -1: none. */
  readonly at: number;
  /** Null: back to the beginning. */
  readonly choose: (next: StageStep | null) => void;
}

/**
 * `breaks`: of a plan that was not started; null for a run. Until the reader chooses a step, a run shows none, and a plan
 * the one at which it goes wrong, or its first.
 */
export function usePlanWalk(state: RunState, breaks: readonly PlanBreak[] | null): PlanWalk {
  const [chosen, setChosen] = useState<string | null>(null);
  const stages = planPath(state);
  const all = stages.flatMap((stage) => stage.steps.map((step) => ({ stage, step })));
  const found = all.findIndex((entry) => keyOf(entry) === chosen);
  const first =
    breaks === null
      ? -1
      : Math.max(
          0,
          all.findIndex(({ step }) => harmAt(breaks, step) !== null),
        );
  return {
    plan: state.plan,
    breaks: breaks ?? [],
    stages,
    all,
    at: found === -1 ? first : found,
    choose: (next) => setChosen(next && keyOf(next)),
  };
}

function harmAt(breaks: readonly PlanBreak[], { step }: PathStep): string | null {
  const found = breaks.find((one) => one.step === step.id);
  return found === undefined ? null : harmWords[found.rule][1];
}

function keyOf({ stage, step }: StageStep): string {
  return `${stage.stage.number} ${step.taken === null ? 'planned' : 'taken'} ${step.step.id}`;
}

const progressSigns = { done: '✓', unneeded: '✓', interrupted: '✘', running: '▶', planned: '' } as const;

/** A button for each step. Steps without failure tolerance are marked. */
export function PlanPath({
  walk: { stages, all, at, choose, breaks },
}: {
  readonly walk: PlanWalk;
}): JSX.Element {
  const shown = all[at];
  return (
    <ol class="stages">
      {stages.map((stage) => (
        <li key={stage.stage.number} class={stage.progress === 'rolled back' ? 'stage rolled' : 'stage'}>
          <h3>
            {stage.stage.number}. {capital(stageChange(stage.stage))} <small>{stageWords(stage)}</small>
          </h3>
          <ol class="path">
            {stage.steps.map((step) => {
              const key = keyOf({ stage, step });
              const harm = harmAt(breaks, step);
              return (
                <li
                  key={key}
                  class={harm !== null ? 'breaks' : step.progress === 'unneeded' ? 'done' : step.progress}
                  aria-current={step.progress === 'running' ? 'step' : undefined}
                >
                  <button
                    type="button"
                    aria-pressed={shown !== undefined && keyOf(shown) === key}
                    onClick={() => choose({ stage, step })}
                  >
                    <span class="mark" aria-hidden="true">
                      {harm === null ? progressSigns[step.progress] : '!'}
                    </span>
                    <span class="kind">{stepVerb(step.step.kind, stage.stage)}</span>
                    <span class="host">{step.step.host}</span>
                    {step.progress === 'unneeded' ? (
                      <span class="risk">{unneededWord(step.step)}</span>
                    ) : (
                      <>
                        <Tolerance failures={step.step.failureTolerance} />
                        {harm !== null && <span class="risk bad">{harm}</span>}
                        <span class="hidden">, {step.progress}</span>
                      </>
                    )}
                  </button>
                </li>
              );
            })}
          </ol>
        </li>
      ))}
    </ol>
  );
}

function Tolerance({ failures }: { readonly failures: number }): JSX.Element | null {
  if (failures > 0) return null;
  return failures === 0 ? (
    <span class="risk warn">tolerates 0</span>
  ) : (
    <span class="risk bad">no service</span>
  );
}

function stageWords({ progress, tookMs }: PathStage): string {
  if (progress === 'done' && tookMs !== null) return `done in ${duration(tookMs)}`;
  return progress === 'planned' ? '' : progress;
}

/** The shown step: the predicted ensemble, its reason, and buttons to the steps around it. */
export function ShownStep({ walk }: { readonly walk: PlanWalk }): JSX.Element | null {
  const { plan, all, at, choose } = walk;
  const shown = all[at];
  if (shown === undefined) return null;
  const { step, progress, taken, position } = shown.step;
  const { failureTolerance: failures } = step;
  const picture = position === null ? null : picturePlanned(plan, shown.stage.stage, position);
  const harm = harmAt(walk.breaks, shown.step);
  const tookMs = taken && stepTookMs(taken);
  const took = tookMs === null ? '' : `${progress === 'interrupted' ? ' after' : ' in'} ${duration(tookMs)}`;
  return (
    <>
      <div class="step-head">
        <h2 id="step-title" aria-live="polite">
          {step.id} {capital(stepVerb(step.kind, shown.stage.stage))} {step.host}{' '}
          <small>
            {progress === 'planned'
              ? ''
              : `${progress === 'unneeded' ? unneededWord(step) : progress}${took}; `}
            predicted result
          </small>
        </h2>
        <p class="steppers">
          <button type="button" aria-disabled={at === 0} onClick={() => choose(all[at - 1] ?? shown)}>
            ‹ Previous step
          </button>
          <button
            type="button"
            aria-disabled={at === all.length - 1}
            onClick={() => choose(all[at + 1] ?? shown)}
          >
            Next step ›
          </button>
        </p>
      </div>
      <div class="drawn step">
        {picture !== null && <Ring picture={picture} />}
        <div class="beside">
          {harm !== null && <p class="notice bad">At this step, the plan {harm}.</p>}
          {harm === null && picture !== null && <Quorum picture={picture} state={null} />}
          <div>
            <p>{`${capital(step.reason)}.`}</p>
            {harm === null && (
              <p class={failures > 0 ? 'soft' : failures === 0 ? 'warn' : 'bad'}>
                {failures < 0
                  ? 'No service during this step.'
                  : `During this step, the ensemble ${tolerates(failures)}.`}
              </p>
            )}
          </div>
        </div>
      </div>
    </>
  );
}
