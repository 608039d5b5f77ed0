// What a platform reports about a host that must be empty, because a plan installs a new member there.

import type { Address } from '../../model/ensemble.js';

/** `seen` follows the address in a sentence: `10.0.0.4` + `has files of an earlier DC/OS: /opt/mesosphere`. */
export type UsedHost =
  /** No cluster is known to need the host. `command` sets its data aside, and empties it; the operator runs it there. */
  | { readonly kind: 'removable'; readonly address: Address; readonly seen: string; readonly command: string }
  /** A cluster can need the host, so `remedy` deletes nothing. */
  | { readonly kind: 'in-use'; readonly address: Address; readonly seen: string; readonly remedy: string };

/** A new host that is not empty, or that has not answered. */
export type NewHostFinding =
  UsedHost | { readonly kind: 'unknown'; readonly address: Address; readonly reason: string };

/** What the operator can do. A command is the end of the line, so that it is easy to copy. */
export function usedHostRemedy(host: UsedHost): string {
  switch (host.kind) {
    case 'removable':
      return `check the address. Only if no cluster needs this host or its data, run there: ${host.command}`;
    case 'in-use':
      return host.remedy;
  }
}
