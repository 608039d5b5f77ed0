import { afterEach, describe, expect, test, vi } from 'vitest';
import { records, stateAfter } from '../../../test/support/run-model/sample-run.js';
import { type Screen, screen } from '../../../test/support/commands/screen.js';
import type { WriteProbe } from '../../engine/contract/write-probe.js';
import type { WriteProbeReading } from '../../model/write-probe.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { applyRecord } from '../../engine/journal/fold-journal.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { plainPalette } from '../../output/text/palette.js';
import { liveArea } from '../terminal/live-area.js';
import { type RunDisplay, runDisplay } from './run-display.js';
import type { CommandContext } from '../terminal/terminal.js';

const flowing: WriteProbeReading = {
  acknowledged: 812,
  unknown: 0,
  readsMissing: 0,
  sinceLastWriteMs: 12,
  longestGapMs: 834,
  unavailableMs: 834,
};
let reading = flowing;
let display: RunDisplay | null = null;

afterEach(() => {
  display?.end();
  reading = flowing;
});

function now(): number {
  return Date.parse(records[3]?.at ?? '');
}

/** The display of a run in a window of 80 × 24. */
function shownIn(window: Screen): RunDisplay {
  const area = liveArea(window.write, window.size);
  const terminal = { err: area.print, area, size: window.size, repaints: true, now };
  const context = { terminal, palette: plainPalette, quiet: false, verbose: false, output: 'text' };
  const writeProbe: Pick<WriteProbe, 'read'> = { read: () => reading };
  display = runDisplay(context as unknown as CommandContext, writeProbe, () => false);
  return display;
}

function service(address: string, mode: ServiceObservation['mode']): [string, ServiceObservation] {
  const port = mode === null ? 'refused' : 'open';
  const untold = { version: null, serverId: null, ensemble: null, digestMismatches: null };
  const seen = { at: 0, zxid: null, epoch: 1, syncedFollowers: null, leaderUptimeMs: null, evidence: '' };
  return [address, { ...untold, ...seen, address, port, mode }];
}

const asks: JournalRecord = {
  seq: 2,
  at: records[2]?.at ?? '',
  previous: '',
  kind: 'approval-requested',
  id: 'stage-1',
  subject: { kind: 'stage', stage: 1 },
  question: 'begin stage 1, replace?',
  about: [],
};

describe('the display of a run', () => {
  test('follows the servers and the write probe while a person is asked', async () => {
    const window = screen(80, 24);
    const { onRecord, onServices } = shownIn(window);
    onRecord(asks, applyRecord(stateAfter(2), asks));
    onServices(
      new Map([
        service('10.0.0.1', 'follower'),
        service('10.0.0.2', 'follower'),
        service('10.0.0.3', 'leader'),
      ]),
    );
    await vi.waitFor(async () =>
      expect(await window.lines()).toContainEqual(expect.stringMatching(/^3 of 3/)),
    );
    onServices(new Map([service('10.0.0.1', null), service('10.0.0.2', null), service('10.0.0.3', null)]));
    reading = { ...flowing, sinceLastWriteMs: 15_000 };
    await vi.waitFor(async () => {
      const lines = await window.lines();
      expect(lines).toContainEqual(expect.stringMatching(/^0 of 3/));
      expect(lines).toContainEqual(expect.stringContaining('15.0 s'));
    });
  });

  test.each([
    ['a paused run', -1, 1],
    ['a finished run, whose report follows', undefined, 0],
  ])('leaves the whole log of %s', async (_, end, frames) => {
    const window = screen(80, 24);
    const shown = shownIn(window);
    let state: RunState | null = null;
    for (const record of records.slice(0, end)) {
      state = applyRecord(state, record);
      shown.onRecord(record, state);
    }
    shown.end();
    const lines = await window.lines();
    const times = lines.flatMap((line) => /^\d\d:\d\d:\d\d/.exec(line) ?? []);
    expect(times.length).toBeGreaterThan(10);
    expect(times).toEqual([...times].sort());
    expect(lines.filter((line) => line.startsWith('apply r1'))).toHaveLength(frames);
    expect(lines.filter((line) => /^812 .*834 ms/.test(line))).toHaveLength(frames);
  });
});
