import type { Address } from '../../model/ensemble.js';
import { needsRemedy } from '../../model/releases.js';
import { gatesOf, isRollback, type RunState, stepInFlight } from '../journal/run-state.js';
import type { Services } from './cluster-snapshot.js';
import { releasesMet } from './release-rules.js';

/** Whether the run has met a release on which a late vote can lose writes: see loop/stalled-election.ts. */
export function canElectionStall(state: RunState, services: Services = new Map()): boolean {
  return needsRemedy(releasesMet(state, services), 'hold');
}

/** The host of an open step that ends a leader there. If its server is stopped, the run holds it, and it is not at fault. */
export function heldLeader(state: RunState): Address | null {
  const open = stepInFlight(state);
  if (open === null || isRollback(state) || !canElectionStall(state)) return null;
  const { kind, host } = open.step;
  const before = gatesOf(state);
  return ['restart', 'update'].includes(kind) && open.result !== 'failed' && before.at(-1)?.leader === host
    ? host
    : null;
}
