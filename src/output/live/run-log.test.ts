import { expect, test } from 'vitest';
import { records, stateAfter } from '../../../test/support/run-model/sample-run.js';
import type { JournalRecord, RunEvent } from '../../engine/journal/events.js';
import { at } from '../../model/invariant.js';
import { ShortLog } from './run-log.js';

const place = { when: 'before-run', stage: null } as const;
const intent = { kind: 'task-intent', id: 't', task: 'checks', place, sentence: 'look' } as const;
const acted = { kind: 'task-acted', id: 't', result: 'done', evidence: [] } as const;
const done = { kind: 'task-done', id: 't', tookMs: 1, evidence: [], outputs: {}, ignoredBy: null } as const;
const routine = { ...done, isRoutine: true } as const;

/** For each event, the kinds whose lines are printed at that moment. */
function printed(...events: readonly RunEvent[]): readonly string[] {
  const [log, { seq, at: time, previous }] = [new ShortLog(), at(records, 1)];
  return events.map((event) => {
    const record: JournalRecord = { seq, at: time, previous, ...event };
    return log.add(record, stateAfter(1), event.kind === 'task-acted' ? null : event.kind).join(' ');
  });
}

test('a task that has only looked, and has found nothing unusual, prints nothing', () => {
  expect(printed(intent, routine)).toEqual(['', '']);
});

test('a task that finds something, or is ignored, prints its name and its result', () => {
  for (const end of [done, { ...routine, ignoredBy: 'ana' }])
    expect(printed(intent, end)).toEqual(['', 'task-intent task-done']);
});

test('a task that acts prints its name, and one that stops servers does so before it acts', () => {
  expect(printed(intent, acted, routine)).toEqual(['', 'task-intent', '']);
  expect(printed({ ...intent, task: 'stop-all' })).toEqual(['task-intent']);
});
