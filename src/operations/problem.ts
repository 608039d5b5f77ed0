// Why an operation can't do its work. Code within an operation throws a `ProblemError`, and `operate` returns
// the problem as a value. Each command loads this module, so it imports only types.

import type { LockHolder } from '../engine/contract/cluster-lock.js';
import type { Failure } from '../engine/contract/failure.js';
import type { OfferedOption } from '../engine/contract/host-problem.js';
import type { Checked } from '../model/fault.js';
import type { Finding } from '../planner/plan.js';
import type { Verification } from '../planner/verify/verification.js';

/** An expected reason why an operation ends without a result. `lines` say what is wrong, and what helps. */
export type Problem =
  /** The request, or a file that it names, is wrong. */
  | { readonly kind: 'bad-input'; readonly lines: readonly string[] }
  /** The change contradicts the ensemble, for example by removing a host that is no member. */
  | { readonly kind: 'invalid-change'; readonly findings: readonly Finding[] }
  /** The `master_list` of a DC/OS configuration file differs from the members. */
  | { readonly kind: 'other-master-list'; readonly file: string; readonly findings: readonly Finding[] }
  /** The given plan breaks a safety rule, or misses its target. */
  | { readonly kind: 'unsafe-plan'; readonly verification: Verification }
  /** The cluster, or this machine, is not as the request assumes. */
  | { readonly kind: 'not-as-expected'; readonly lines: readonly string[] }
  /** The hosts can't run the plan. `offeredOptions`: those of `apply` that lift the refusal under a condition. */
  | {
      readonly kind: 'not-ready';
      readonly failure: Failure;
      readonly offeredOptions?: readonly OfferedOption[];
    }
  /** A living process drives a run on the cluster. `advice`: further lines that say what helps. */
  | { readonly kind: 'run-active'; readonly by: LockHolder; readonly advice: readonly string[] }
  /** Another process of this machine does the same work. */
  | { readonly kind: 'in-use'; readonly lines: readonly string[] }
  /** Something on this machine has ended the work, such as a full disk. It can be repeated or resumed. */
  | { readonly kind: 'interrupted'; readonly lines: readonly string[] }
  /** The caller's signal was aborted before anything was changed. */
  | { readonly kind: 'aborted' };

/** The result of any operation that a problem has ended. `message`: the problem as text for people. */
export interface Failed {
  readonly kind: 'failed';
  readonly problem: Problem;
  readonly message: string;
}

/** Carries a problem from where it is found to the end of its operation. */
export class ProblemError extends Error {
  override readonly name = 'ProblemError';
  readonly problem: Problem;

  constructor(problem: Problem) {
    super('lines' in problem ? problem.lines[0] : problem.kind);
    this.problem = problem;
  }
}

/** Bad input: the fault, its place and the remedy. */
export function badInput(...lines: readonly string[]): ProblemError {
  return new ProblemError({ kind: 'bad-input', lines });
}

/** The cluster or this machine is not as expected: what was found, and the remedy. */
export function notAsExpected(...lines: readonly string[]): ProblemError {
  return new ProblemError({ kind: 'not-as-expected', lines });
}

/** Throws when the caller has aborted the operation. */
export function refuseIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted === true) throw new ProblemError({ kind: 'aborted' });
}

/** Throws bad input with every fault, its place and its remedy. Neighbours with one remedy print it once. */
export function valueOf<T>(checked: Checked<T>): T {
  if (checked.ok) return checked.value;
  throw badInput(
    ...checked.faults.flatMap(({ place, message, rule, remedy }, index) => [
      `${place}: ${message} (${rule})`,
      ...(checked.faults[index + 1]?.remedy === remedy ? [] : [`  ${remedy}`]),
    ]),
  );
}
