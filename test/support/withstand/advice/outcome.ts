// How a case has ended.

/**
 * Each kind is a demand that the case has missed. A case without a miss is `named`.
 *
 * - `no-cause`: the closing message, which is the text after the live log, has the cause's own words (closing-message.ts).
 * - `no-host`: the line with these words names the faulty host, or has no host and stands below a heading that names it.
 * - `not-in-json`: the same holds for `failure` in the run's JSON report.
 * - `late`: the message comes within a minute of the planned end of the step or task. Otherwise the case ends there. A busy
 *   machine can cause this miss, so the output has the load average.
 * - `same-refusal`: no refusal comes twice.
 * - `no-way-on`: the printed commands lead to a `status` that succeeds and offers nothing.
 * - `unhealthy`: three members then serve each write that a client got acknowledged during the case.
 */
export interface Miss {
  readonly kind: 'late' | 'no-cause' | 'no-host' | 'not-in-json' | 'same-refusal' | 'no-way-on' | 'unhealthy';
  readonly seen: string;
}

/** `harmless`: the run has finished with a healthy ensemble, because the fault never mattered. */
export type Outcome =
  | { readonly kind: 'named' | 'harmless' }
  | { readonly kind: 'missed'; readonly misses: readonly Miss[]; readonly lostWrites: number };
