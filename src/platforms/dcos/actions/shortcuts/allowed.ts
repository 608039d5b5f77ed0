// The shortcuts that a cluster allows. docs/internals/decisions.md has the reasons, with their sources.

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
