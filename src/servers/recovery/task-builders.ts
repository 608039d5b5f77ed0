// The two forms of a recovery's tasks: those that change hosts, and those that only read.

import type { Outcome } from '../../engine/contract/platform.js';
import type { Task, TaskContext, TaskReading } from '../../engine/contract/task.js';
import type { TaskOutputs } from '../../engine/contract/task-data.js';
import type { TaskKind } from '../../engine/contract/task-kinds.js';
import { isCalledOff, untilAnswered, withSecondTry } from '../../engine/recovery/late-answers.js';

/**
 * A task whose scripts find out by themselves what is left to do. So each process performs it until it has succeeded.
 * After a lost connection it is performed once more, and then the run stops with that cause. From the first stop on,
 * it has more patience: see late-answers.ts.
 */
export function repeatableTask(
  kind: TaskKind,
  sentence: string,
  perform: (context: TaskContext) => Promise<Outcome>,
): Task {
  let last: (Outcome & { readonly outputs?: TaskOutputs }) | null = null;
  return {
    id: kind,
    kind,
    sentence,
    check: async () => ({
      kind: last?.kind === 'done' ? 'done' : 'to-do',
      evidence: last?.evidence ?? [],
      outputs: last?.outputs ?? {},
    }),
    perform: async (context) => {
      const isLastTry = last !== null;
      const stop = context.journal.tasks().find((task) => task.kind === 'stop-all');
      // A refusal to stop the servers is final.
      const attempt = (): Promise<Outcome> =>
        stop?.done ? withSecondTry(context, () => perform(context)) : perform(context);
      last = await (isLastTry && stop !== undefined ? untilAnswered(context, attempt) : attempt());
      return last.kind === 'unknown' && isLastTry && !isCalledOff(context)
        ? { ...last, kind: 'failed' }
        : last;
    },
  };
}

/** A task that only reads: its check is done or refuses. */
export function readingTask(
  kind: TaskKind,
  sentence: string,
  check: (context: TaskContext) => Promise<TaskReading>,
): Task {
  return { id: kind, kind, sentence, check, perform: async () => ({ kind: 'done', evidence: [] }) };
}
