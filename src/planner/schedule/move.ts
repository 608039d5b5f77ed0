// The steps of a move. They are those of a rebuild, with a fence and the move of the name before the member starts again.

import type { Address } from '../../model/ensemble.js';
import type { MoveState, StepKind } from '../../model/stage.js';
import type { StageState } from '../stage-state.js';
import type { PlannedAction } from './planned-step.js';

const starts: readonly StepKind[] = ['install', 'start', 'update'];

/** `steps`: the order for the member as if it stayed on its machine. */
export function withMove(
  { move, servers }: StageState,
  steps: readonly PlannedAction[],
): readonly PlannedAction[] {
  if (move === undefined) return steps;
  const { member, phase } = move;
  const start = steps.findIndex(({ kind, host }) => host === member && starts.includes(kind));
  const isFenced = servers.some(({ address, fenced }) => address === member && fenced);
  const kinds = [...(phase === 'before' && !isFenced ? (['fence'] as const) : []), 'move' as const];
  const added =
    phase === 'done' || start === -1 ? [] : kinds.map((kind) => ({ kind, host: member, reason: '' }));
  return steps
    .toSpliced(Math.max(start, 0), 0, ...added)
    .map((step) =>
      step.host === member ? { ...step, reason: reasonsOf(move)[step.kind] ?? step.reason } : step,
    );
}

function reasonsOf({ member, host, phase }: MoveState): Partial<Record<StepKind, string>> {
  const machine = (words: string): Address => (host === member ? 'its former machine' : words);
  return {
    seed: `its new machine ${host} copies all data as an observer`,
    ...(phase === 'before' ? { stop: 'the machine that it leaves must not vote any more' } : {}),
    fence: 'two machines must never run with its id',
    move: `${member} must point at ${machine(host)} now`,
    install: `it votes again on ${machine(host)}, with the same id and the same server list`,
  };
}
