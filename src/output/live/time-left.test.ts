import { describe, expect, test } from 'vitest';
import { plan, records, stateAfter } from '../../../test/support/run-model/sample-run.js';
import type { TaskState, RunState } from '../../engine/journal/run-state.js';
import { taskTraits } from '../../engine/contract/task-kinds.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { remainingMs } from './time-left.js';
import { timetable } from '../plan/timetable.js';

const startedAt = stateAfter(1).startedAt;
const minuteMs = 60_000;
const dcosTraits = traitsOf('dcos');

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
  expect(left).toBeGreaterThan(60 * minuteMs + dcosTraits.stepMs.install + 2 * dcosTraits.stepMs.update);
  expect(left).toBeLessThan(timetable(plan, null).totalMs);
});

test('present work counts with its remaining time, and skipped work does not count', () => {
  const installing = lookedAt(stateAfter(6));
  const later = remainingMs(installing, startedAt + 3 * minuteMs);
  expect(remainingMs(installing, startedAt + minuteMs) - later).toBe(2 * minuteMs);
  // Agents are done; no certificates were looked at, and the names, the watch and the last checks come next.
  expect(remainingMs(stateAfter(15), startedAt + minuteMs)).toBe(61.5 * minuteMs);
});

test('a soak has parts, and the time left is never negative', () => {
  const near = lookedAt(stateAfter(12));
  const left = (...tasks: readonly TaskState[]): number =>
    remainingMs({ ...near, tasks: [...near.tasks, ...tasks] }, startedAt + 200 * minuteMs) / minuteMs;
  expect(left(task('agents', startedAt, null))).toBe(61.5);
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

const planned = (kind: string) => ({ kind, sentence: '' });

const at = (when: TaskState['place']['when'], record: TaskState): TaskState => ({
  ...record,
  place: { when, stage: when.endsWith('stage') ? 1 : null },
});

describe('a record belongs to the planned task at its own place', () => {
  const soak = { ...planned('soak'), ms: 60 * minuteMs };
  const plannedTasks = {
    beforeRun: [planned('checks'), planned('backup')],
    stages: [
      {
        before: [planned('authority')],
        after: [planned('agents'), planned('certificates'), planned('authority'), planned('agents')],
      },
    ],
    afterRun: [soak, planned('checks')],
  };
  const withTasks = { ...plan, plannedTasks };
  const totalMs = timetable(withTasks, null).totalMs;
  const left = (count: number, tasks: readonly TaskState[], now = startedAt): number =>
    remainingMs({ ...stateAfter(count), plan: withTasks, tasks }, now);

  test('the checks before the run are not those at its end', () => {
    expect(left(1, [at('before-run', task('checks', startedAt, null))], startedAt + 2000)).toBe(
      totalMs - 2000,
    );
  });

  test('a task before a stage is not the one of its kind after the stage', () => {
    expect(left(1, [at('before-stage', task('authority', startedAt, null))])).toBe(totalMs - 90_000);
  });

  test('the first of two tasks of one kind is not the second', () => {
    const rest = (15 + 2 + 15 + 60) * minuteMs + 10_000 + 30_000;
    expect(left(12, [at('after-stage', task('agents', startedAt, null))])).toBe(rest);
  });

  test('a run without tasks before its first stage keeps the later ones', () => {
    expect(left(3, [])).toBeGreaterThan(soak.ms + 2 * taskTraits.agents.estimateMs);
  });

  test.each([
    ['its own', withTasks],
    ['the usual', plan],
  ])('in the soak, a plan with %s tasks loses a minute each minute', (_, soaking) => {
    const lefts = Array.from({ length: 60 }, (_unused, minute) => {
      const pieces = Array.from({ length: Math.floor(minute / 5) + 1 }, (_none, index) => ({
        ...task('soak', startedAt + index * 5 * minuteMs, index * 5 + 5 <= minute ? 5 * minuteMs : null),
        part: { number: index + 1, count: 12 },
      }));
      // Every fifth minute is between two pieces.
      const begun = minute > 0 && minute % 5 === 0 ? pieces.slice(0, -1) : pieces;
      const tasks = [at('before-run', task('checks', startedAt, 30_000)), ...begun];
      return remainingMs({ ...stateAfter(12), plan: soaking, tasks }, startedAt + minute * minuteMs);
    });
    expect(lefts).toEqual(lefts.map((_ms, minute) => (60 - minute) * minuteMs + 30_000));
  });

  test('the soak has the length of --soak, also in a run without other tasks', () => {
    const chosen = { ...stateAfter(12), plan: { ...plan, soakMs: 15 * minuteMs }, tasks: [] };
    expect(remainingMs(chosen, startedAt)).toBe(15 * minuteMs);
    const load = { clients: 1, pauseMs: 100 };
    const options = { backup: true, ignore: [], load, notify: [], soakMs: 5 * minuteMs };
    expect(remainingMs({ ...chosen, options }, startedAt)).toBe(5 * minuteMs);
    expect(timetable(chosen.plan, null).soakMs).toBe(15 * minuteMs);
  });

  test('a soak that has ended early counts no more', () => {
    const tasks = [task('soak', startedAt, minuteMs), task('checks', startedAt + minuteMs, null)];
    expect(left(12, tasks, startedAt + minuteMs)).toBe(30_000);
  });
});
