import { expect, test } from 'vitest';
import { plan, records, stateAfter } from '../../../test/support/run-model/sample-run.js';
import type { TaskState, RunState } from '../../engine/journal/run-state.js';
import { remainingMs } from './time-left.js';
import { timetable } from '../plan/timetable.js';

const startedAt = stateAfter(1).startedAt;
const minuteMs = 60_000;

function task(kind: TaskState['kind'], atMs: number, tookMs: number | null): TaskState {
  const ended = { at: atMs + (tookMs ?? 0), evidence: [], outputs: {}, ignoredBy: null };
  const done = tookMs === null ? null : { ...ended, tookMs };
  const place: TaskState['place'] =
    kind === 'agents'
      ? { when: 'after-stage', stage: 1 }
      : { when: kind === 'preflight' ? 'before-run' : 'after-run', stage: null };
  const untold = { part: null, sentence: '', agents: null, agentResults: [], result: null };
  return { id: kind, kind, place, ...untold, startedAt: atMs, done };
}

/** With the look at everything that comes before the first stage on DC/OS. */
function lookedAt(state: RunState, ...more: readonly TaskState[]): RunState {
  return { ...state, tasks: [task('preflight', startedAt, 1000), ...state.tasks, ...more] };
}

test('at its start a run takes as long as its plan says', () => {
  expect(remainingMs(stateAfter(1), startedAt)).toBe(timetable(plan, null).totalMs);
});

test('a fast step does not shorten the estimate of slower ones', () => {
  // Stopped in 700 ms, fenced not yet: an installation, an update twice, and the hour's watch are still to come.
  const left = remainingMs(lookedAt(stateAfter(5)), startedAt + 5000);
  expect(left).toBeGreaterThan(60 * minuteMs + 10 * minuteMs);
  expect(left).toBeLessThan(timetable(plan, null).totalMs);
});

test('present work counts with its remaining time, and skipped work does not count', () => {
  const installing = lookedAt(stateAfter(6));
  const later = remainingMs(installing, startedAt + 3 * minuteMs);
  expect(remainingMs(installing, startedAt + minuteMs) - later).toBe(2 * minuteMs);
  // Agents are done; no certificates were looked at, and the names and the watch come next.
  expect(remainingMs(stateAfter(15), startedAt + minuteMs)).toBe(61 * minuteMs);
});

test('a soak has parts, and the time left is never negative', () => {
  const near = lookedAt(stateAfter(12));
  const left = (...tasks: readonly TaskState[]): number =>
    remainingMs({ ...near, tasks: [...near.tasks, ...tasks] }, startedAt + 200 * minuteMs) / minuteMs;
  expect(left(task('agents', startedAt, null))).toBe(61);
  const soaks = [task('soak', startedAt, 30 * minuteMs), task('soak', startedAt + 190 * minuteMs, null)];
  const plannedTasks = {
    beforeRun: [],
    stages: [],
    afterRun: [{ kind: 'soak', sentence: '', ms: 60 * minuteMs }],
  };
  const told = { ...near, plan: { ...plan, plannedTasks }, tasks: [...near.tasks, ...soaks] };
  expect(remainingMs(told, startedAt + 200 * minuteMs)).toBe(20 * minuteMs);
});

test('a rehearsal has no tasks around its stages, and a finished run has no time left', () => {
  const rehearsal = { ...stateAfter(1), purpose: 'rehearsal' } as const;
  expect(remainingMs(rehearsal, startedAt)).toBeLessThan(minuteMs);
  expect(remainingMs(stateAfter(records.length), startedAt)).toBe(0);
});

test('a quiet time counts until its end', () => {
  const settleMs = 15 * minuteMs;
  const quiet = { kind: 'settle', sentence: 'stay quiet', ms: settleMs } as const;
  const plannedTasks = { beforeRun: [], stages: [{ before: [], after: [quiet] }], afterRun: [] };
  const state = { ...stateAfter(1), plan: { ...plan, plannedTasks } };
  const steps = remainingMs(state, startedAt) - settleMs;
  expect(steps).toBe(timetable({ ...plan, plannedTasks }, null).totalMs - settleMs);
  const subject = { kind: 'quiet-time', stage: 1, step: '1.1' } as const;
  const wanted = { id: 'q', subject, question: '', about: [], requestedAt: startedAt, given: null };
  const resting = { ...state, approvals: [{ ...wanted, until: startedAt + settleMs }] };
  expect(remainingMs(resting, startedAt + minuteMs)).toBe(steps + settleMs - minuteMs);
});
