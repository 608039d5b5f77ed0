/** What the tests have made of some mutants. */
export interface Tally {
  readonly detected: number;
  /** For each mutant that no test has noticed, its place and its change. */
  readonly survivors: readonly string[];
}
