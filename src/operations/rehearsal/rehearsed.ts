// The outcome of a rehearsal, on real or on simulated servers.

import type { RunOutcome } from '../run/conclude-run.js';

/** How the run of a rehearsal has ended, and what is left of its servers. */
export type Rehearsed = RunOutcome & {
  readonly servers:
    | { readonly kind: 'removed' }
    /** The run has not finished, so its lab waits `lingerMs` for `resume` or `rollback`. */
    | {
        readonly kind: 'kept';
        readonly directory: string;
        readonly clusterFile: string;
        readonly lingerMs: number;
      }
    /** A simulation can't be continued, but `repeatCommand` repeats it. */
    | { readonly kind: 'simulated'; readonly eventsFile: string; readonly repeatCommand: string };
};
