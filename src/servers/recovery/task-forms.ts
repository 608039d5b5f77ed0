// The two forms of a recovery's tasks: those that change hosts, and those that only read.

import type { Outcome } from '../../engine/contract/platform.js';
import type { Task, TaskContext, TaskReading } from '../../engine/contract/task.js';
import type { TaskOutputs } from '../../engine/contract/task-data.js';
import type { TaskKind } from '../../engine/contract/task-kinds.js';

/**
 * A task whose scripts find out by themselves what is left to do. So each process performs it until it has succeeded.
 * After a lost connection it is performed once more, and then the run stops with that cause.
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
      last = await perform(context);
      const isInterrupted = context.signal.aborted || context.pauseRequested();
      return last.kind === 'unknown' && isLastTry && !isInterrupted ? { ...last, kind: 'failed' } : last;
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
