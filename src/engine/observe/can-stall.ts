import { needsRemedy } from '../../model/releases.js';
import type { RunState } from '../journal/run-state.js';
import type { Services } from './cluster-snapshot.js';
import { releasesMet } from './release-rules.js';

/** Whether the run has met a release on which a late vote can lose writes: see loop/stalled-election.ts. */
export function canElectionStall(state: RunState, services: Services = new Map()): boolean {
  return needsRemedy(releasesMet(state, services), 'hold');
}
