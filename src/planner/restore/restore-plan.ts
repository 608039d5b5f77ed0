// The plan of a restore. It has no stage, because no server changes: tasks do its work.

import { withSchema } from '../formats.js';
import type { Plan } from '../plan.js';
import { recoverySourceWords } from '../recovery/recovery-wording.js';
import type { Restore } from './restore.js';

export function restorePlan(
  about: Pick<Plan, 'createdBy' | 'cluster' | 'platform' | 'idPolicy' | 'zookeeper' | 'from'>,
  restore: Restore,
): Plan {
  return withSchema({
    ...about,
    to: about.from,
    consents: { allowRebuild: false, allowOutage: false, allowRenumber: false },
    leader: null,
    down: [],
    gone: [],
    stages: [],
    restore,
    proof: { verdict: 'unproved', faults: 0, states: 0, counterexample: null },
    expected: { elections: 0, unavailableMs: 0, measuredStages: 0, rebuiltHosts: 0, configurationRounds: 0 },
    alternatives: [],
    findings: [],
  });
}

/** `restore /app to /app-restored`. */
export function restoreWords({ path, to }: Pick<Restore, 'path' | 'to'>): string {
  return `restore ${path}${to === path ? '' : ` to ${to}`}`;
}

export function restoreSourceWords({ source }: Restore): string {
  return source.kind === 'overwritten' ? `the kept values in ${source.path}` : recoverySourceWords(source);
}

/** What follows if a restore leaves numbers low. It lacks its last full stop. */
export const lowNumbersRisk =
  'A low counter gives new znodes numbers that were used before, so that applications skip them or fail, often without an error. A low version can make their writes fail';

export function lowNumberWords({ path, what, wanted, reached }: Restore['beyondLimit'][number]): string {
  return `${path}: ${what} ${reached} instead of ${wanted}`;
}

/** The child that raises a counter. One transaction creates and deletes it, so no client can read it. Watches still fire. */
export const passingChild = 'succession-restore-child';
