import { describe, expect, test } from 'vitest';
import { records } from '../../../test/support/run-model/sample-run.js';
import type { JournalRecord, RunEvent } from '../../engine/journal/events.js';
import { foldJournal } from '../../engine/journal/fold-journal.js';
import { liveFrame } from '../live/terminal-display.js';
import { planPath } from '../dashboard/plan-path.js';
import { plainPalette } from '../text/palette.js';
import { buildReportBody } from './report-body.js';
import { timedWork } from './timed-work.js';

const writeProbe = {
  acknowledged: 812,
  unknown: 1,
  readsMissing: 0,
  sinceLastWriteMs: 12,
  longestGapMs: 834,
  unavailableMs: 834,
};
const begunMs = Date.parse(records[0]?.at ?? '');

function at(seconds: number, event: RunEvent): JournalRecord {
  return { ...event, seq: 0, previous: '', at: new Date(begunMs + seconds * 1000).toISOString() };
}

/** The process dies during its first step, 3 s after the step's start. */
const killed = records.slice(0, 3);
const intent = killed[2];
if (intent?.kind !== 'step-intent') throw new Error('no step');
const died = at(5, { kind: 'fewer-faults-tolerated', before: 1, after: 0, remaining: [] });
const resumed = at(60, { kind: 'run-resumed', by: 'bo@ops', version: '0.1.0' });
const repeated = at(62, { ...intent, step: { ...intent.step, id: '1.2' } });

function stateOf(...later: readonly JournalRecord[]) {
  const state = foldJournal([...killed, died, ...later]);
  if (state === null) throw new Error('no state');
  return state;
}

describe('a step that was interrupted, and is repeated after a resume', () => {
  test('shows on the terminal as interrupted, with its time until then', () => {
    const view = {
      state: stateOf(resumed, repeated),
      gate: null,
      writeProbe,
      pausing: false,
      task: null,
      services: null,
    };
    const frame = liveFrame({ ...view, now: begunMs + 70_000 }, { columns: 100, rows: 40 }, plainPalette);
    expect(frame.filter((line) => line.includes('stop '))).toEqual([
      '  ✘ stop     10.0.0.2  interrupted after 3.0 s',
      '  ▸ stop     10.0.0.2  8.0 s',
    ]);
  });

  test('lies ahead again until it is repeated', () => {
    const view = {
      state: stateOf(resumed),
      gate: null,
      writeProbe,
      pausing: false,
      task: null,
      services: null,
    };
    const frame = liveFrame({ ...view, now: begunMs + 61_000 }, { columns: 100, rows: 40 }, plainPalette);
    expect(frame.filter((line) => line.includes('stop '))).toEqual([
      '  ✘ stop     10.0.0.2  interrupted after 3.0 s',
      '  · stop     10.0.0.2',
    ]);
  });

  test('ends on the dashboard when its process died', () => {
    const total = { acknowledged: 0, longestGapMs: 0, unavailableMs: 0 };
    const state = stateOf(resumed, repeated);
    const [first, second] = timedWork(buildReportBody({ state, records: [], measured: { total } }));
    expect(first).toMatchObject({ id: '1.1', toMs: begunMs + 5000 });
    expect(second).toMatchObject({ id: '1.2', toMs: Infinity });
    const steps = planPath(state)[0]?.steps ?? [];
    expect(steps.slice(0, 3)).toMatchObject([
      { step: { id: '1.1', kind: 'stop' }, progress: 'interrupted' },
      { step: { id: '1.2', kind: 'stop' }, progress: 'running', position: 1 },
      { step: { kind: 'fence' }, progress: 'planned', position: 2 },
    ]);
  });
});
