import type { Task } from '../../../engine/contract/task.js';
import { durationText } from '../wait-until-ready.js';

/** A resumed run repeats one piece at most. */
const pieceMs = 300_000;

/**
 * Watches the ensemble at the end of the run. Each piece is a task of its own in the journal. `soakMs` 0: no
 * tasks.
 */
export function soakTasks(soakMs: number): readonly Task[] {
  const count = Math.ceil(soakMs / pieceMs);
  return Array.from({ length: count }, (_, index) => {
    const leftMs = soakMs - index * pieceMs;
    const holdMs = Math.min(pieceMs, leftMs);
    let summary: string | null = null;
    return {
      id: `soak.${index + 1}`,
      kind: 'soak',
      sentence: `watch the ensemble for ${durationText(soakMs)}`,
      ...(count === 1 ? {} : { part: { number: index + 1, count } }),
      lastsMs: holdMs,
      check: async () =>
        summary === null
          ? { kind: 'to-do', evidence: [`${durationText(leftMs)} left`] }
          : { kind: 'done', evidence: [summary] },
      perform: async ({ watchEnsemble, progress, now }) => {
        progress({ kind: 'soak', until: now() + leftMs });
        const end = await watchEnsemble(holdMs);
        if (end.kind === 'interrupted')
          return { kind: 'unknown', reason: 'the run was stopped', evidence: [], remedy: '' };
        if (end.kind === 'failed') {
          const { message, seen: evidence, next } = end.failure;
          return { kind: 'failed', reason: message, evidence, remedy: next.join('; ') };
        }
        const { longestBreakMs, elections } = end;
        summary = [
          longestBreakMs === 0
            ? `all conditions held for ${durationText(holdMs)}`
            : `watched for ${durationText(holdMs)}; a condition failed for up to ${Math.ceil(longestBreakMs / 1000)} s and recovered by itself`,
          ...(elections === null || elections === 0 ? [] : [`elections: ${elections}`]),
        ].join('; ');
        return { kind: 'done', evidence: [] };
      },
    };
  });
}
