import type { Replacement } from '../address-sets/address-list.js';
import type { Address } from '../ensemble.js';

/**
 * A combination of single changes. Each host can be in only one. `replace`, `remove` and `rebuild` also name
 * observers.
 */
export interface Edits {
  readonly kind: 'edits';
  readonly replace: readonly Replacement[];
  readonly add: readonly Address[];
  readonly remove: readonly Address[];
  readonly rebuild: readonly Address[];
  readonly observers?: {
    readonly add: readonly Address[];
    /** Observers that become voting members. */
    readonly promote: readonly Address[];
    /** Voting members that become observers. */
    readonly demote: readonly Address[];
  };
}
