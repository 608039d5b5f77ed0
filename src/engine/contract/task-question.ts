// A question that a task asks the operators, because its work has a cost that the plan could not show.

/** `about`: what the answer decides, one line each. */
export interface TaskQuestion {
  readonly question: string;
  readonly about: readonly string[];
}

/** Unlike the refusal of a stage or a step, `declined` does not pause the run: the task decides what follows. */
export type TaskAnswer =
  | { readonly kind: 'approved' | 'declined'; readonly by: string }
  /** No person attends the run, or the operator has paused or stopped it. */
  | { readonly kind: 'unanswered' };
