// The plan of a recovery: one stage without steps. Tasks do its work, because all servers stop and start together.

import { missingFrom } from '../../model/change.js';
import { type Address, type Ensemble, idOf } from '../../model/ensemble.js';
import type { Plan } from '../plan.js';
import { withSchema } from '../formats.js';
import { stageOf, workOf } from '../work/stage-work.js';
import type { Recovery } from './recovery.js';

/** A lost server, and the host that gets its server id. */
export interface LostAndNew {
  readonly lost: Address;
  readonly added: Address;
}

/** The servers after a recovery. A gone host without a replacement leaves the server list. */
export function serversAfter(
  servers: Ensemble,
  gone: readonly Address[],
  replacements: readonly LostAndNew[],
): Ensemble {
  return servers.flatMap(({ id, address }) => {
    const after = gone.includes(address) ? replacements.find(({ lost }) => lost === address)?.added : address;
    return after === undefined ? [] : [{ id, address: after }];
  });
}

/** The inverse of {@link serversAfter}, for the members and the observers of a plan. */
export function replacementsIn({ from, to, observers }: Plan): readonly LostAndNew[] {
  const after = [...to, ...(observers?.to ?? [])];
  return [...from, ...(observers?.from ?? [])].flatMap(({ id, address: lost }) => {
    const added = after.find((server) => server.id === id)?.address ?? lost;
    return added === lost ? [] : [{ lost, added }];
  });
}

export interface RecoveryParts extends Pick<
  Plan,
  'createdBy' | 'cluster' | 'platform' | 'idPolicy' | 'zookeeper' | 'from' | 'to'
> {
  readonly observers: { readonly from: Ensemble; readonly to: Ensemble };
  readonly recovery: Recovery;
}

/** Nothing is proved about a recovery: it can lose the writes that only the lost hosts had. */
export function recoveryPlan({ recovery, observers, from, to, ...about }: RecoveryParts): Plan {
  const gone = recovery.gone.filter((address) => idOf(from, address) !== undefined);
  const frame = {
    number: 1,
    kind: 'recover',
    from,
    ensemble: to,
    renumbered: [],
    fresh: missingFrom(from, to),
    fullStop: true,
    reason: 'All servers stop. Each gets the same data, a much higher epoch and the new server list.',
    steps: [],
  } as const;
  return withSchema({
    ...about,
    consents: { allowRebuild: true, allowOutage: true, allowRenumber: false },
    leader: recovery.leaders[0]?.host ?? null,
    down: gone,
    gone,
    from,
    to,
    ...(observers.from.length === 0 ? {} : { observers }),
    stages: [stageOf(frame, { kind: 'recovery', recovery })],
    proof: { verdict: 'unproved', faults: 0, states: 0, counterexample: null },
    expected: { elections: 1, unavailableMs: 0, measuredStages: 0, rebuiltHosts: 0, configurationRounds: 1 },
    alternatives: [],
    findings: [],
  });
}

/** What the plan recovers. Null for every other plan. */
export function recoveryOf({ stages }: Pick<Plan, 'stages'>): Recovery | null {
  return stages.map(workOf).find((work) => work.kind === 'recovery')?.recovery ?? null;
}
