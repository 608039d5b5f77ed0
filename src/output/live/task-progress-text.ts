// The text of a task's progress.

import type { TaskProgress } from '../../engine/contract/task-data.js';
import { duration } from '../../model/duration.js';

/** More addresses than these do not fit on a line. */
const MAX_NAMED = 4;

/** One line, without a full stop. `now` in ms since the epoch. */
export function taskProgressText(progress: TaskProgress, now: number): string {
  switch (progress.kind) {
    case 'agents': {
      const { done, total, atWork, faults, leftMs, note } = progress;
      const more = atWork.length > MAX_NAMED ? ', …' : '';
      const named = atWork.length === 0 ? '' : ` (${atWork.slice(0, MAX_NAMED).join(', ')}${more})`;
      return [
        `${done} of ${total} agents done`,
        `${atWork.length} at work${named}`,
        ...(faults.length === 0 ? [] : [`${faults.length} failed`]),
        ...(leftMs === null || leftMs === 0 ? [] : [`about ${duration(leftMs)} left`]),
        ...(note === undefined ? [] : [note]),
      ].join(', ');
    }
    case 'soak':
      return `watching the ensemble, ${duration(Math.max(0, progress.until - now))} left`;
    case 'waiting': {
      const [first = 'a condition', ...more] = progress.for;
      const others = more.length === 0 ? '' : ` and ${more.length} more`;
      const left = progress.leftMs === null ? '' : `, ${duration(progress.leftMs)} left`;
      return `waiting for: ${first}${others}${left}`;
    }
    case 'count':
      return `${progress.done} of ${progress.total} ${progress.what}`;
    case 'note':
      return progress.text;
  }
}

/** When a quiet time ends by itself; null for an approval. Both in ms since the epoch. */
export function untilWords(until: number | undefined, now: number): string | null {
  return until === undefined ? null : `The run continues by itself in ${duration(Math.max(0, until - now))}.`;
}
