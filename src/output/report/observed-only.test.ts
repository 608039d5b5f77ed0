// A report claims only what the run has observed.

import { expect, test } from 'vitest';
import { measured, plan, records, stateAfter } from '../../../test/support/run-model/sample-run.js';
import { GapMeter } from '../../clients/write-probe/gaps.js';
import type { JournalRecord, RunEvent } from '../../engine/journal/events.js';
import { foldJournal } from '../../engine/journal/fold-journal.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { at, invariant } from '../../model/invariant.js';
import { planPath } from '../dashboard/plan-path.js';
import { buildReport, reportMarkdown } from './report-document.js';
import { reportFacts } from './report-facts.js';
import type { RunReport } from './report.js';

/** The sample run up to its first finished step, `stop 10.0.0.2`, and then these events. */
function runWith(...events: readonly RunEvent[]): { state: RunState; report: RunReport } {
  const more = events.map((event, index): JournalRecord => {
    const { seq, at: time, previous } = at(records, 5 + index);
    return { seq, at: time, previous, ...event };
  });
  const all = [...records.slice(0, 5), ...more];
  const state = foldJournal(all);
  invariant(state !== null, 'the journal has records');
  return { state, report: buildReport({ state, records: all, measured }) };
}

const failure = {
  code: 'action-failed',
  responsible: 'cluster',
  message: 'm',
  seen: [],
  expected: '',
  next: [],
} as const;
const down = stateAfter(10).serversAtStop.map((server) => ({
  ...server,
  mode: null,
  port: 'refused' as const,
}));

test('the report of a stopped run starts with the ensemble at the stop, also without its failure', () => {
  const { state, report } = runWith({ kind: 'run-stopped', failure, servers: down });
  const forTerminal = buildReport({ state: { ...state, failure: null }, records, measured });
  for (const shown of [report, forTerminal]) {
    expect(reportFacts(shown)[0]).toMatchObject({ label: 'Service', tone: 'bad' });
    expect(shown.hosts.find(({ address }) => address === '10.0.0.3')?.role).toBe('silent');
  }
});

test('roles from an earlier gate have their time, and say nothing about the stop', () => {
  const { report } = runWith({ kind: 'run-stopped', failure });
  expect(report.healthSeenAt).toBe(at(records, 4).at);
  expect(reportFacts(report)[0]).toMatchObject({
    text: expect.stringContaining('not known') as string,
    tone: 'warn',
  });
});

test('a quorum that acknowledges no write is no proof that clients could write', () => {
  const { report } = runWith({ kind: 'run-stopped', failure, servers: stateAfter(10).serversAtStop });
  const gaps = [{ at: at(records, 3).at, tookMs: 2100, cause: null }];
  const availability = { startedAt: report.startedAt, bucketMs: 1000, acknowledged: [], gaps };
  expect(reportFacts(report)[0]?.text).toMatch(/^At the last check, clients could write/);
  expect(reportFacts({ ...report, availability })[0]?.tone).toBe('bad');
});

test('the time between two processes of a run is not measured', () => {
  const fromMs = Date.parse(at(records, 0).at);
  const meter = new GapMeter(fromMs, Infinity);
  meter.begin(fromMs);
  meter.acknowledge(fromMs + 100);
  meter.begin(fromMs + 8100);
  const total = { acknowledged: 1, longestGapMs: 100, unavailableMs: 0, absentMs: meter.read().absentMs };
  const samples = { fromMs, bucketMs: 1000, acknowledged: [], gaps: [], absences: meter.absences() };
  const report = buildReport({ state: stateAfter(records.length), records, measured: { total, samples } });
  expect(reportFacts(report).find(({ label }) => label === 'Service')).toMatchObject({
    text: 'No gap in the writes while the run watched',
    points: [expect.stringContaining('Not measured for 8.0 s')],
  });
  expect(reportMarkdown(report)).toContain('from 16:00:00 to 16:00:08');
});

const planned = at(plan.stages, 0).steps.slice(1);

test('a fence that the stop has already done is no deviation, and keeps its place', () => {
  const event = {
    kind: 'steps-reordered',
    leader: '10.0.0.3',
    planned,
    remaining: planned.slice(1),
  } as const;
  // A resumed run of an earlier release records it again.
  const { state, report } = runWith(event, event);
  expect(report).toMatchObject({ deviations: [], unneededSteps: ['fence 10.0.0.2: already done'] });
  expect(report.history.at(-1)?.text).toBe('fence 10.0.0.2: already done');
  const path = at(planPath(state), 0).steps.map(({ step, progress }) => `${step.kind} ${progress}`);
  expect(path.slice(0, 3)).toEqual(['stop done', 'fence unneeded', 'install planned']);
});

test('another order is a deviation, also if it leaves out the fence', () => {
  const remaining = planned.slice(1).toReversed();
  const { report } = runWith({ kind: 'steps-reordered', leader: '10.0.0.1', planned, remaining });
  expect([report.deviations.length, report.unneededSteps?.length]).toEqual([1, 1]);
});

test('after --set, the report says where the settings must change too', () => {
  const report = buildReport({ state: stateAfter(records.length), records, measured });
  const toDo = reportFacts({ ...report, purpose: 'apply', tasks: [], settings: ['syncLimit=8'] }).at(-1);
  expect(toDo?.more).toContain('zookeeper.settings');
});
