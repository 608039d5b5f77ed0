import { checked, type CheckResult } from '../../../engine/contract/host-check.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import { type CockroachNode, leftoversOf, type StoresReading } from '../tasks/databases/leftovers.js';
import type { Departure } from '../tasks/databases/etcd-reading.js';
import { readStores, storesOf } from '../tasks/databases/stores.js';
import { type Preflight } from './check-subject.js';

/**
 * Checks that no master has the last copy of data in CockroachDB or etcd, as the task after each stage does.
 */
export async function checkStores(preflight: Preflight): Promise<CheckResult> {
  const { cluster, plan, blockers } = preflight;
  const { cockroach, etcd } = storesOf(cluster);
  if (!cockroach && !etcd) return checked();
  const departure = { left: [], masters: addressesIn(plan.from), fresh: [], down: plan.down, late: [] };
  const answers = await readStores(preflight, departure);
  const { reading, blocked } =
    blockers.length === 0 ? { reading: answers, blocked: [] } : withoutBlocked(answers, departure);
  const { cockroachNodes, isEtcdOff, faults, notes } = leftoversOf(reading, departure, cluster);
  const healthy = [...(cockroach ? ['CockroachDB'] : []), ...(etcd && !isEtcdOff ? ['etcd'] : [])];
  return checked(faults, [
    ...(plan.down.length === 0
      ? [`every master is a member, and no fault is reported: ${healthy.join(' and ')}`]
      : []),
    ...blocked.map((line) => `${line}; it can't start until the run replaces ${blockers.join(', ')}`),
    ...cockroachNodes.map(
      (id) => `CockroachDB: node ${id} is of an earlier master or install; the run removes it after a stage`,
    ),
    ...notes,
  ]);
}

/** Separates the databases that can't start while dead masters block the services. */
function withoutBlocked(
  { cockroach, etcd }: StoresReading,
  { masters, down }: Departure,
): { readonly reading: StoresReading; readonly blocked: readonly string[] } {
  const views = etcd?.filter((view) => view.kind !== 'unknown') ?? [];
  const nodes = cockroach?.kind === 'known' ? cockroach.nodes : [];
  const dead = masters.filter((address) => !down.includes(address) && latestIsDead(nodes, address));
  // The ranges of blocked nodes are available again when these have started.
  const ranges = dead.length === 0 ? {} : { underReplicated: 0, unavailable: 0 };
  return {
    reading: {
      cockroach:
        cockroach?.kind === 'known'
          ? {
              kind: 'known',
              nodes: nodes.map((node) => ({
                ...node,
                ...ranges,
                ...(dead.includes(node.address) && { live: null }),
              })),
            }
          : null,
      etcd: views.length === 0 ? null : views,
    },
    blocked: [
      ...(cockroach?.kind === 'unknown' ? [`CockroachDB: ${cockroach.reason}`] : []),
      ...dead.map((address) => `CockroachDB: the node of ${address} is dead`),
      ...(etcd ?? []).flatMap((view) =>
        view.kind === 'unknown' ? [`etcd on ${view.address}: ${view.reason}`] : [],
      ),
    ],
  };
}

/** A master can have nodes of earlier installs. The highest id is the present one. */
function latestIsDead(nodes: readonly CockroachNode[], address: Address): boolean {
  const own = nodes.filter((node) => node.address === address).sort((a, b) => b.id - a.id);
  return own[0]?.live === false;
}
