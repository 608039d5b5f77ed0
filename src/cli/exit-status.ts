// Exit statuses, and the error that sets one.

import type { Problem } from '../operations/problem.js';

/** Documented in docs/reference/commands.md, "Exit status". */
export const exitStatus = {
  done: 0,
  internal: 1,
  badInput: 2,
  noSafePlan: 3,
  stopped: 4,
  notAsExpected: 5,
  locked: 6,
  failing: 7,
} as const;

export type ExitStatus = (typeof exitStatus)[keyof typeof exitStatus];

/** Ends the command with a status. The lines say why, and what to do. */
export class CommandError extends Error {
  override readonly name = 'CommandError';
  readonly status: ExitStatus;
  readonly lines: readonly string[];

  constructor(status: ExitStatus, lines: readonly string[]) {
    super(lines[0] ?? 'the command failed');
    this.status = status;
    this.lines = lines;
  }
}

const statusByProblem: Readonly<Record<Problem['kind'], ExitStatus>> = {
  'bad-input': exitStatus.badInput,
  'invalid-change': exitStatus.badInput,
  'other-master-list': exitStatus.badInput,
  'unsafe-plan': exitStatus.noSafePlan,
  interrupted: exitStatus.stopped,
  aborted: exitStatus.stopped,
  'not-as-expected': exitStatus.notAsExpected,
  'not-ready': exitStatus.notAsExpected,
  'run-active': exitStatus.locked,
  'in-use': exitStatus.locked,
};

export function exitStatusOf({ kind }: Problem): ExitStatus {
  return statusByProblem[kind];
}
