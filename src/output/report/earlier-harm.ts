// Losses that the last state of a run no longer shows: a `resume` repeats the lookup or the update that has found them.

import type { JournalRecord } from '../../engine/journal/events.js';
import type { RunState } from '../../engine/journal/run-state.js';
import type { ReportBody } from './report.js';

export function harmIn(
  { tasks }: RunState,
  records: readonly JournalRecord[],
): Pick<ReportBody, 'alarms' | 'agentNotes'> {
  const alarms = records.flatMap((record) => {
    if (record.kind !== 'run-stopped') return [];
    const { code, message, seen } = record.failure;
    return code === 'lost-writes' || code === 'soak' ? { at: record.at, code, message, seen } : [];
  });
  // A repeated update can name the same tasks again, so each agent counts once in a round, with its largest loss.
  const agentNotes = tasks.flatMap(({ agentResults }) => {
    const notes = agentResults
      .filter(({ result, seen, lostTasks }) => lostTasks > 0 || (result === 'done' && seen !== ''))
      .toSorted((a, b) => a.lostTasks - b.lostTasks);
    return [
      ...new Map(notes.map(({ agent, lostTasks, seen }) => [agent, { agent, lostTasks, seen }])).values(),
    ];
  });
  return { ...(alarms.length > 0 && { alarms }), ...(agentNotes.length > 0 && { agentNotes }) };
}
