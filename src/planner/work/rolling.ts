// The kinds of rolling work. `factsOf` says how they differ for the planner and the engine: a reboot, for example, takes
// its host away. A file that has its own answer for each kind, such as a sentence or an action, uses a switch.

import type { VersionStep } from '../../model/change/upgrade.js';
import type { Address } from '../../model/ensemble.js';

/** The pods that stay, with their addresses and their template, while the containers of their servers restart. */
export type KeptPods =
  | { readonly kind: 'all' }
  /** Each pod whose successor would be the same. The plan has found that those in `except` need a successor. */
  | { readonly kind: 'unchanged'; readonly except: readonly Address[] };

export type RollingKind =
  | { readonly kind: 'restart' }
  | { readonly kind: 'container'; readonly kept: KeptPods }
  /** The operator's command installs `versions.to`. Both versions are equal in a last round that only changes a setting. */
  | { readonly kind: 'upgrade'; readonly versions: VersionStep }
  /** Each host reboots while its server is stopped. The configuration stays. */
  | { readonly kind: 'reboot'; readonly limitMs: number };

export interface RestartFacts {
  readonly verb: 'restart' | 'reboot';
  /** Whether a restart is all that happens to a server, apart from its configuration and the operator's command. */
  readonly isPlain: boolean;
  /** Each server must report `to` after its step. Null: it keeps its version. */
  readonly versions: VersionStep | null;
  /** How long a host usually does not answer during its step, and after which time the run stops. Null: it stays up. */
  readonly hostAway: { readonly usualMs: number; readonly limitMs: number } | null;
}

/** An allowance: a virtual machine is faster, and a large server slower. */
const usualRebootMs = 120_000;

export function factsOf(how: RollingKind): RestartFacts {
  switch (how.kind) {
    case 'restart':
    case 'container':
      return { verb: 'restart', isPlain: true, versions: null, hostAway: null };
    case 'upgrade': {
      const { versions } = how;
      return { verb: 'restart', isPlain: false, versions, hostAway: null };
    }
    case 'reboot': {
      const hostAway = { usualMs: usualRebootMs, limitMs: how.limitMs };
      return { verb: 'reboot', isPlain: false, versions: null, hostAway };
    }
  }
}
