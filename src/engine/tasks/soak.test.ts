import { describe, expect, test } from 'vitest';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import { exampleTrial } from '../../../test/support/run-model/model-plans.js';
import { expectEnd, type Trial, trialsFolder } from '../../../test/support/run-model/model-run.js';
import type { ApprovalDecision } from '../contract/approvals.js';
import type { Task } from '../contract/task.js';
import { pendingSoak, soakedMs, soakLeftMs, soakPieces } from '../journal/soak-state.js';
import { resumeRun } from '../lifecycle/lifecycle.js';

const minuteMs = 60_000;
const soakMs = 12 * minuteMs;
const trials = trialsFolder();
const ana = { approved: true, by: 'ana@ops', via: 'command', from: 'ops' } as const;
const none = () => [];
const lastChecks: Task = {
  id: 'end.checks',
  kind: 'checks',
  sentence: 'check again',
  check: async () => ({ kind: 'done', evidence: [] }),
  perform: async () => ({ kind: 'done', evidence: [] }),
};
const tasks = { beforeRun: none, beforeStage: none, afterStage: none, afterRun: none };

/** A replacement with a soak. `during` gets the time since the soak's first request, and can decide. */
async function soakTrial(
  during: (sinceMs: number, trial: Trial) => ApprovalDecision | null | void = () => null,
): Promise<Trial> {
  const trial = await exampleTrial(trials, 'one of three replaced', '3.8.0');
  let begunAt: number | undefined;
  trial.runTasks = { ...tasks, soakMs, afterSoak: () => [lastChecks] };
  trial.approvalChannel = {
    forget: async () => undefined,
    open: () => (begunAt ??= trial.cluster.servers.now),
    poll: async () => during(trial.cluster.servers.now - (begunAt ?? 0), trial) ?? null,
    close: () => undefined,
  };
  return trial;
}

function resumeWithSoak(trial: Trial, ms: number) {
  const options = { backup: true, ignore: [], load: { clients: 1, pauseMs: 1 }, notify: [], soakMs: ms };
  return resumeRun({ ...trial.session()[0], options }, trial.folder);
}

async function pausedAfterSevenMinutes(): Promise<Trial> {
  let hasPaused = false;
  const trial = await soakTrial((sinceMs, own) => {
    if (sinceMs >= 7 * minuteMs && !hasPaused) own.pauseRequested = hasPaused = true;
  });
  expect(await trial.start()).toMatchObject({ kind: 'paused' });
  trial.pauseRequested = false;
  return trial;
}

function expectAbout(ms: number, minutes: number): void {
  expect(Math.abs(ms - minutes * minuteMs)).toBeLessThan(5000);
}

describe('the soak', () => {
  test('lasts its time, before the last checks', async () => {
    const trial = await soakTrial();
    expect(await trial.start()).toEqual({ kind: 'finished' });
    const state = await trial.state();
    expect(state.tasks.map(({ id }) => id)).toEqual(['soak.1', 'soak.2', 'soak.3', 'end.checks']);
    expectAbout(soakedMs(state), 12);
    expect(state.approvals).toMatchObject([{ given: { via: 'timer' } }]);
    expectEnd(trial);
  });

  test('leaves no record if the plan has a soak of 0', async () => {
    const trial = await soakTrial();
    Object.assign(trial.plan, { soakMs: 0 });
    expect(await trial.start()).toEqual({ kind: 'finished' });
    expect(await trial.state()).toMatchObject({ tasks: [{ id: 'end.checks' }], approvals: [] });
  });

  test('ends when a person ends it, and the journal has that person and the time', async () => {
    const trial = await soakTrial((sinceMs) => (sinceMs >= 6 * minuteMs ? ana : null));
    expect(await trial.start()).toEqual({ kind: 'finished' });
    const state = await trial.state();
    expectAbout(soakedMs(state), 6);
    expect(soakLeftMs(state, soakMs, state.lastAt)).toBe(0);
    expect(state.approvals).toMatchObject([{ given: { by: 'ana@ops', via: 'command' } }]);
    expect(soakPieces(state).at(-1)?.done?.evidence.join()).toMatch(/6 min 0\d s of 12 min.*ana@ops/);
    expect(state.tasks.at(-1)?.id).toBe('end.checks');
    expectEnd(trial);
  });

  test('pauses within seconds, and the pause does not count', async () => {
    const trial = await pausedAfterSevenMinutes();
    trial.cluster.servers.advance(30 * minuteMs);
    const paused = await trial.state();
    expectAbout(soakLeftMs(paused, soakMs, trial.cluster.servers.now), 5);
    const resumedAt = trial.cluster.servers.now;
    expect(await trial.resume()).toEqual({ kind: 'finished' });
    expectAbout(trial.cluster.servers.now - resumedAt, 5);
    expect((await trial.state()).tasks.filter(({ done }) => done === null)).toEqual([]);
  });

  test.each([
    [0, 7, 'op@model'],
    [5, 7, 'op@model'],
    [20, 20, 'the timer'],
  ])('resumed after 7 min with a length of %i min, watches for %i min', async (length, watched, by) => {
    const trial = await pausedAfterSevenMinutes();
    expect(await resumeWithSoak(trial, length * minuteMs)).toEqual({ kind: 'finished' });
    const state = await trial.state();
    expectAbout(soakedMs(state), watched);
    expect(state.approvals).toMatchObject([{ given: { by } }]);
  });

  test('is completed after the death of its process at any of its records', async () => {
    for (let survived = 0; survived < 6; survived += 1) {
      const trial = await soakTrial((sinceMs) => (sinceMs >= 6 * minuteMs ? ana : null));
      let seen = 0;
      trial.onRecord = (_, { approvals }) => {
        if (approvals.length > 0 && seen++ === survived) throw new Crash();
      };
      expect(await trial.start()).toEqual({ kind: 'crashed' });
      expect(await trial.resume()).toEqual({ kind: 'finished' });
      const state = await trial.state();
      expect(state.tasks.filter(({ done }) => done === null)).toEqual([]);
      expect(state.approvals).toMatchObject([{ given: { by: 'ana@ops' } }]);
    }
  });

  test('stops the run if a member stays down, and a rollback does not wait for the soak', async () => {
    const trial = await soakTrial((sinceMs, { cluster }) => {
      if (sinceMs >= minuteMs) cluster.servers.halt('10.0.0.25');
    });
    expect(await trial.start()).toMatchObject({
      kind: 'stopped',
      failure: { code: 'soak', message: expect.stringMatching(/^the soak has failed: /) as unknown },
    });
    expect(soakPieces(await trial.state())).toMatchObject([{ result: 'failed', done: null }]);
    trial.onRecord = ({ kind }) => {
      if (kind === 'rollback-started') throw new Crash();
    };
    expect(await trial.rollback()).toEqual({ kind: 'crashed' });
    expect(pendingSoak(await trial.state())).toBeUndefined();
  });

  test.each([
    [soakMs, 12],
    [0, 5],
  ])(
    'continues one that an earlier release left in its second piece, with %i ms',
    async (length, minutes) => {
      const trial = await soakTrial();
      // Earlier releases had fixed pieces and no request, and an interrupted piece ended as `unknown`.
      const piece = (number: number): Task => {
        let isDone = false;
        return {
          id: `soak.${number}`,
          kind: 'soak',
          sentence: 'watch the ensemble for 12 min',
          part: { number, count: 3 },
          check: async () => ({ kind: isDone ? 'done' : 'to-do', evidence: [] }),
          perform: async () => {
            trial.pauseRequested = number === 2;
            if (number === 2) return { kind: 'unknown', reason: 'stopped', evidence: [], remedy: '' };
            trial.cluster.servers.advance(5 * minuteMs);
            isDone = true;
            return { kind: 'done', evidence: [] };
          },
        };
      };
      trial.runTasks = { ...tasks, afterRun: () => [1, 2, 3].map(piece) };
      expect(await trial.start()).toMatchObject({ kind: 'paused' });
      Object.assign(trial, { pauseRequested: false, runTasks: { ...tasks, soakMs: length } });
      expect(await trial.resume()).toEqual({ kind: 'finished' });
      const state = await trial.state();
      expectAbout(soakedMs(state), minutes);
      expect(state.tasks.filter(({ done }) => done === null)).toEqual([]);
    },
  );
});
