// Shortcuts: measures beside a step that shorten an outage. The proof depends on none of them. If one fails, the run
// only waits longer. The platform says which of them a cluster allows, and takes them.
//
// - `early-start`: the dependent service of an updated member starts as soon as that member's own ZooKeeper serves.
//   In a stage that changes the number of members, it waits until as many serve as the platform demands. That still saves the
//   time until the supervisor reports them.
// - `early-start-at-new-size`: it does not wait for them in such a stage either.
// - `leader-node`: when the process of the dependent service's leader has ended, the run deletes its ephemeral znodes.
// - `unreachable-route`: during an election, the members do not wait for a lost machine (`slow-elections.ts`).

import { type Address, type Ensemble, sameEnsemble } from '../model/ensemble.js';
import type { ZooKeeperFamily } from '../model/family.js';
import type { Plan, ServiceGate, Shortcut, Stage } from './plan.js';
import { slowElections } from './slow-elections.js';

/** For a plan that does not know the version of its platform: the gate with the longest wait. */
const assumedServiceGate: ServiceGate = 'all';

/** What decides when the dependent service starts. */
export type GateBasis = Pick<Plan, 'serviceGate' | 'shortcuts'>;

/** The gate of the platform itself, without a shortcut. */
export function usualGate({ serviceGate }: GateBasis): ServiceGate {
  return serviceGate ?? assumedServiceGate;
}

/** The shortcut by which updated members start early in a change from one list to the other, or null. */
export function earlyStartIn(basis: GateBasis, from: Ensemble, to: Ensemble): Shortcut | null {
  if (usualGate(basis) === 'own' || sameEnsemble(from, to)) return null;
  const fitting: readonly Shortcut[] =
    from.length === to.length ? ['early-start'] : ['early-start-at-new-size', 'early-start'];
  return fitting.find((shortcut) => basis.shortcuts?.includes(shortcut)) ?? null;
}

/** What the dependent service of an updated member waits for in a change from one list to the other. */
export function gateOfUpdated(basis: GateBasis, from: Ensemble, to: Ensemble): ServiceGate {
  const skipsGate = from.length === to.length ? 'early-start' : 'early-start-at-new-size';
  return earlyStartIn(basis, from, to) === skipsGate ? 'own' : usualGate(basis);
}

/** The gate that the order of the steps must respect. Empty if only ZooKeeper decides the order. */
export function gateOfOrder(
  basis: GateBasis,
  from: Ensemble,
  to: Ensemble,
): { readonly serviceGate?: ServiceGate } {
  if (basis.shortcuts === undefined) return {};
  return { serviceGate: gateOfUpdated(basis, from, to) };
}

/** The lost machines that elections wait for. */
export function awaitedMachines({ gone, shortcuts }: Pick<Plan, 'gone' | 'shortcuts'>): readonly Address[] {
  return shortcuts?.includes('unreachable-route') === true ? [] : gone;
}

/** Those of the allowed shortcuts for which these stages have a use. */
export function usedShortcuts(
  allowed: GateBasis & Pick<Plan, 'gone'>,
  stages: readonly Stage[],
  family: ZooKeeperFamily,
): readonly Shortcut[] {
  const isUsed = (shortcut: Shortcut): boolean => {
    switch (shortcut) {
      case 'early-start':
      case 'early-start-at-new-size':
        return stages.some(({ from, ensemble }) => earlyStartIn(allowed, from, ensemble) === shortcut);
      case 'leader-node':
        return stages.some(({ from }) => from.length > 1);
      case 'unreachable-route':
        return slowElections(stages, allowed.gone, family).length > 0;
    }
  };
  return allowed.shortcuts?.filter(isUsed) ?? [];
}
