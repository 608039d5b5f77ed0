// The shortcuts that a cluster allows. They are safe for these reasons:
//
// - The early start gives a master the state that it has whenever one of its units restarts while another master is down
//   (`try_shortcut` in dcos_internal_utils/exhibitor.py, 1.9.10 to 2.1.0). CockroachDB (register.py) and etcd (etcd_discovery.py)
//   change their membership only at the first start, so a new master gets no early start.
// - With a new number of masters, CockroachDB also sets its number of replicas (cockroachdb-change-config.py). The vendor lets that
//   happen before all masters serve in 1.13.10, 2.0.6 and 2.1.1. The early start of Enterprise waits, and no other order helps: the
//   proof of Mesos' log accepts only those that update all old masters first.
// - The leader's znodes are deleted by the names that they had before the stop, and a later master has other names. Their sessions
//   would end 10 s later, but in any order, and a new leader must not count the stopped replica.
// - The route only makes a connection fail at once that would fail after a timeout.

import type { Shortcut } from '../../../../planner/plan.js';

interface Edition {
  readonly variant: 'open' | 'enterprise';
  readonly security?: string | undefined;
}

export function allowedShortcuts({ variant, security }: Edition): readonly Shortcut[] {
  return [
    'early-start',
    // What the `bootstrap` of Enterprise does with a new number of masters is not published.
    ...(variant === 'open' ? (['early-start-at-new-size'] as const) : []),
    // Under strict security, ACLs protect the nodes of Mesos.
    ...(security === 'strict' ? [] : (['leader-node'] as const)),
    'unreachable-route',
  ];
}

/** For a plan without a cluster file. Its order must also suit Enterprise. */
export const shortcutsOfUnknownCluster: readonly Shortcut[] = allowedShortcuts({ variant: 'enterprise' });
