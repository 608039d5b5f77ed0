// The checks before a change. Each platform has a list of them, and `runChecks` runs the list.

import type { HostProblem } from './host-problem.js';
import type { TaskOutputs } from './task-data.js';

/**
 * Examines one aspect of the hosts, such as their disks or the network between them. `Subject` is what the
 * platform gives to all its checks: the plan, the way to reach the hosts, and what was read from them.
 *
 * A check changes nothing, and does not throw because of a host. It must not depend on another check,
 * because all checks run at the same time.
 */
export type Check<Subject> = (subject: Subject) => CheckResult | Promise<CheckResult>;

/** What one check found, or all checks of a list. */
export interface CheckResult {
  readonly problems: readonly HostProblem[];
  /** Facts for the journal that need no remedy, one line each: `complete on all masters: etcd`. */
  readonly notes: readonly string[];
  /** What later tasks of the run need to know. Each key belongs to one check. */
  readonly outputs: TaskOutputs;
}

/** The result of a check that has no outputs. */
export function checked(problems: readonly HostProblem[] = [], notes: readonly string[] = []): CheckResult {
  return { problems, notes, outputs: {} };
}

/**
 * Runs all checks at the same time, so that the operator learns every problem at once. Problems and notes
 * have the order of `checks`.
 */
export async function runChecks<Subject>(
  checks: readonly Check<Subject>[],
  subject: Subject,
): Promise<CheckResult> {
  const results = await Promise.all(checks.map(async (check) => check(subject)));
  return {
    problems: results.flatMap(({ problems }) => problems),
    notes: results.flatMap(({ notes }) => notes),
    outputs: results.reduce<TaskOutputs>((all, { outputs }) => ({ ...all, ...outputs }), {}),
  };
}
