// Journals the start of a stage, the end of a step, and deviations from the plan.

import type { Address } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { EngineHost } from '../run/run.js';
import { hasBegun } from '../observe/observe-stage.js';
import { type RunState, stepInFlight } from '../journal/run-state.js';
import type { StateReading } from '../observe/stage-state.js';
import type { StepAction } from '../journal/events.js';
import { isTaken } from './take-step.js';
import type { GateResult } from '../gate/wait-for-gate.js';

/** What a process remembers between two steps of a stage. A new process starts without it. */
export interface Memory {
  /** The steps that should come next. */
  expected: readonly StepAction[] | 'as planned' | 'anything';
  /** The epoch in which a gate has held for its whole time; null: none yet. Until the next election, no gate needs to hold. */
  heldEpoch: number | null;
  /** The epoch in which the last stage has ended without a hold, so that the next one could begin its preparation; null: none. */
  owedEpoch: number | null;
  /** When the present step began, by `elapsedMs`; null: another process began it. */
  begunMs: number | null;
  /** Further faults of the last proof; null: no proof yet. */
  faults: number | null;
}

/** A gate that passes ends the step before it, unless its host shows that the step is incomplete. */
export async function recordProgress(
  host: EngineHost,
  stage: Stage,
  { stageState, loaded }: StateReading & { readonly kind: 'state' },
  gate: GateResult & { readonly kind: 'passed' },
  { begunMs }: Memory,
): Promise<void> {
  const state = host.log.state();
  if (!hasBegun(state, stage)) {
    await host.log.append({ kind: 'stage-started', stage: stage.number, ...gate.evidence, loaded });
    return;
  }
  const inFlight = stepInFlight(state);
  if (inFlight === null || !isTaken(inFlight.step, stageState)) return;
  await host.log.append({
    kind: 'step-done',
    id: inFlight.step.id,
    tookMs: begunMs === null ? Math.max(0, host.now() - inFlight.startedAt) : host.elapsedMs() - begunMs,
    heldMs: gate.heldMs,
    gate: gate.evidence,
    loaded,
  });
}

function stepsToTake(state: RunState, stage: Stage): readonly StepAction[] {
  const taken = state.stages.find((begun) => begun.number === stage.number)?.steps ?? [];
  const done = taken.filter((step) => step.done !== null);
  return stage.steps
    .filter((planned) => !done.some(({ step }) => isSameAction(step, planned)))
    .map(({ kind, host }) => ({ kind, host }));
}

function isSameAction(one: StepAction, other: StepAction): boolean {
  return one.kind === other.kind && one.host === other.host;
}

/** Journals that the remaining steps are not the expected ones. */
export async function recordOrder(
  host: EngineHost,
  stage: Stage,
  expected: Memory['expected'],
  remaining: readonly StepAction[],
  leader: Address | null,
): Promise<void> {
  if (expected === 'anything') return;
  const planned = expected === 'as planned' ? stepsToTake(host.log.state(), stage) : expected;
  const isExpected =
    planned.length === remaining.length &&
    planned.every((step, index) => {
      const found = remaining[index];
      return found !== undefined && isSameAction(step, found);
    });
  if (!isExpected) await host.log.append({ kind: 'steps-reordered', leader, planned, remaining });
}

/** Journals once that the rest tolerates fewer faults than the plan: something has failed already. */
export async function recordBound(
  host: EngineHost,
  memory: Memory,
  faults: number,
  remaining: readonly StepAction[],
): Promise<void> {
  const before = memory.faults ?? host.log.state().plan.proof.faults;
  memory.faults = faults;
  if (faults >= before) return;
  await host.log.append({ kind: 'fewer-faults-tolerated', before, after: faults, remaining });
}
