import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';
import { measured, records, stateAfter } from '../../../test/support/run-model/sample-run.js';
import { applyRecord } from '../../engine/journal/fold-journal.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { isCutInFrame, liveFrame } from '../live/terminal-display.js';
import { colourPalette, plainPalette } from '../text/palette.js';
import { recordLine } from '../../cli/run/run-display.js';
import { buildReport, reportMarkdown, reportText } from './report-document.js';

const writeProbe = {
  acknowledged: 812,
  unknown: 1,
  readsMissing: 0,
  sinceLastWriteMs: 12,
  longestGapMs: 834,
  unavailableMs: 834,
};
const window = { columns: 100, rows: 40 };

describe('views of a run', () => {
  test.each([
    [{ state: 'led', leader: '10.0.0.2', forMs: 9000, leaderlessMs: 0 }, 'Mesos: 10.0.0.2 leads'],
    [
      { state: 'leaderless', leader: null, forMs: 3000, leaderlessMs: 5000 },
      'Mesos: no leader for 3.0 s; 5.0 s without a leader so far',
    ],
  ] as const)('a frame shows Mesos below the writes: %j', (mesos, line) => {
    const view = { state: stateAfter(7), gate: null, services: null, task: null, writeProbe, mesos };
    const frame = liveFrame({ ...view, now: 1_764_000_009_000, pausing: false }, window, plainPalette);
    expect(frame[frame.findIndex((text) => text.startsWith('812 writes')) + 1]).toBe(line);
  });

  test('a frame in the middle of a stage matches its golden file', async () => {
    const services = new Map([
      [
        '10.0.0.3',
        {
          address: '10.0.0.3',
          at: 0,
          port: 'open',
          mode: 'leader',
          zxid: null,
          epoch: 1,
          version: null,
          serverId: 3,
          ensemble: null,
          syncedFollowers: 1,
          leaderUptimeMs: null,
          digestMismatches: null,
          evidence: '',
        } as const,
      ],
    ]);
    const condition = {
      code: 'all-serving',
      label: 'serving',
      state: 'wait',
      seen: '2 of 3 (10.0.0.25 missing)',
      failureCode: null,
      about: ['10.0.0.25'],
    } as const;
    const gate = {
      conditions: [condition],
      services,
      waitedMs: 2100,
      limitMs: 120_000,
      heldMs: 0,
      holdMs: 6000,
    };
    const frame = liveFrame(
      {
        state: stateAfter(7),
        gate,
        writeProbe,
        now: 1_764_000_009_000,
        pausing: false,
        task: null,
        services,
      },
      window,
      plainPalette,
    );
    await expect(`${frame.join('\n')}\n`).toMatchFileSnapshot('../../../test/golden/view/frame.txt');
  });

  test('a frame shows the progress of the present task', () => {
    const task = {
      kind: 'agents',
      total: 3,
      done: 1,
      atWork: ['10.0.1.1', '10.0.1.2'],
      faults: [],
      leftMs: null,
    } as const;
    const view = { gate: null, writeProbe, now: 1_764_000_013_000, pausing: false, task, services: null };
    const frame = liveFrame({ ...view, state: stateAfter(13) }, window, plainPalette).join('\n');
    expect(frame).toMatch(/▸ .*agents.*\n {2}1 of 3 .*10\.0\.1\.1, 10\.0\.1\.2/);
    expect(liveFrame({ ...view, state: stateAfter(15) }, window, plainPalette).join('\n')).not.toContain(
      'agents',
    );
  });

  test('no line of a frame is longer than the terminal, coloured or not, and none of the gate is lost', () => {
    const conditions = ['serving', 'synced followers', 'Mesos'].map((label) => {
      return {
        code: label,
        label,
        state: 'wait',
        seen: '2 of 3 (10.0.0.25 missing)',
        failureCode: null,
        about: [],
      } as const;
    });
    const waits = { waitedMs: 2100, limitMs: 120_000, heldMs: 0, holdMs: 6000 };
    const gate = { conditions, services: new Map(), ...waits };
    const view = {
      state: stateAfter(7),
      gate,
      writeProbe,
      now: 1_764_000_009_000,
      pausing: true,
      task: null,
      services: null,
    };
    const frame = liveFrame(view, { ...window, columns: 34 }, plainPalette);
    expect(Math.max(...frame.map((line) => line.length))).toBeLessThanOrEqual(34);
    expect(frame.join(' ').replaceAll(/ +/g, ' ')).toContain(
      '2 of 3 (10.0.0.25 missing) (2.1 s of at most 2 min 00 s).',
    );
    const coloured = liveFrame(view, { ...window, columns: 34 }, colourPalette).map((line) =>
      stripVTControlCharacters(line),
    );
    expect(coloured).toEqual(frame);
  });

  test('the log of a run matches its golden file', async () => {
    let state: RunState | null = null;
    const lines: string[] = [];
    for (const record of records) {
      state = applyRecord(state, record);
      const line = recordLine(record, state);
      if (line !== null) lines.push(line);
    }
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('../../../test/golden/view/log.txt');
  });

  test('the reports of a finished and of a stopped run match their golden files', async () => {
    const finished = buildReport({ state: stateAfter(records.length), records, measured });
    const stopped = buildReport({ state: stateAfter(10), records: records.slice(0, 10), measured });
    await expect([...reportText(finished, plainPalette)].join('')).toMatchFileSnapshot(
      '../../../test/golden/view/report.txt',
    );
    await expect(reportMarkdown(finished)).toMatchFileSnapshot('../../../test/golden/view/report.md');
    await expect([...reportText(stopped, plainPalette)].join('')).toMatchFileSnapshot(
      '../../../test/golden/view/stopped.txt',
    );
  });

  test('the report of a simulation lists the injected faults', async () => {
    const simulation = { seed: 42, faults: 2, clients: 3, pauseMs: 20, down: [] };
    const state: RunState = { ...stateAfter(records.length), purpose: 'simulation', simulation };
    const struck = ['t=00012.340 s  crash  10.0.0.3  back in 3000 ms'];
    const report = buildReport({ state, records, measured, injected: struck });
    await expect([...reportText(report, plainPalette)].join('')).toMatchFileSnapshot(
      '../../../test/golden/view/simulated.txt',
    );
    await expect(reportMarkdown(report)).toMatchFileSnapshot('../../../test/golden/view/simulated.md');
  });
});

test('only a word that is wider than the window needs a line outside the frame', () => {
  const hosts = Array.from({ length: 6 }, (_, index) => `zk${index}.example.org:2181`);
  expect(isCutInFrame(`Use ${hosts.join()}`, 100)).toBe(true);
  expect(isCutInFrame(`Use ${hosts.join()}`, 140)).toBe(false);
  expect(isCutInFrame(`Use ${hosts.join(', ')}`, 100)).toBe(false);
});
