// On which machine each member is. No host can tell that: while a name moves, it leads to either machine.

import type { Address } from '../../model/ensemble.js';
import type { MovePhase } from '../../model/stage.js';
import type { Stage } from '../../planner/plan.js';
import type { MoveMachine } from '../../planner/work/move.js';
import { moveOf } from '../../planner/work/stage-work.js';
import type { RunState, StepState } from './run-state.js';

/** The plan and the progress of a run, which need not have begun. */
export type MoveProgress = Pick<RunState, 'plan' | 'stages' | 'undoes'>;

/** The steps of this kind that the run has begun in the stage with this number. */
function stepsOf(
  { stages }: MoveProgress,
  number: number | null,
  kind: 'move' | 'install',
): readonly StepState[] {
  const steps = stages.find((stage) => stage.number === number)?.steps ?? [];
  return steps.filter(({ step }) => step.kind === kind);
}

/** How far the name has moved in this stage. A rollback need not move back a name that has never begun to move. */
export function movePhase(state: MoveProgress, { number }: Pick<Stage, 'number'>): MovePhase {
  const moves = stepsOf(state, number, 'move');
  if (moves.length > 0) return moves.some(({ result }) => result === 'done') ? 'done' : 'begun';
  return state.undoes === number - 1 && stepsOf(state, state.undoes, 'move').length === 0 ? 'done' : 'before';
}

/** Whether the new machine of this stage can have voted. The old one then lacks writes that its id has acknowledged. */
export function hasNewMachineStarted(state: MoveProgress, { number }: Pick<Stage, 'number'>): boolean {
  return stepsOf(state, number, 'install').length > 0;
}

/**
 * The machine that each name of a move means now. A member is on its new machine from the start of the step `move` on: the old
 * one is fenced by then, and can lose its address at any moment.
 */
export function machinesNow(state: MoveProgress): ReadonlyMap<Address, MoveMachine> {
  const machines = new Map<Address, MoveMachine>();
  for (const stage of state.plan.stages) {
    const move = moveOf(stage);
    if (move === null) continue;
    machines.set(move.to.host, move.to);
    machines.set(move.member, movePhase(state, stage) === 'before' ? move.from : move.to);
  }
  return machines;
}
