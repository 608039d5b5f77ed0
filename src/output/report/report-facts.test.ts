import { expect, test } from 'vitest';
import { measured, records, stateAfter } from '../../../test/support/run-model/sample-run.js';
import { at } from '../../model/invariant.js';
import { plainPalette } from '../text/palette.js';
import { buildReport, reportMarkdown, reportText } from './report-document.js';
import { reportFacts, reportTopics } from './report-facts.js';
import type { RunReport } from './report.js';

const withIgnored = buildReport({ state: stateAfter(records.length), records, measured });
const finished: RunReport = { ...withIgnored, tasks: [] };

/** The answers that need attention, by their labels. */
function tonesOf(report: RunReport): object {
  return Object.fromEntries(reportFacts(report).flatMap(({ label, tone }) => (tone ? [[label, tone]] : [])));
}

test('a run that went as planned needs no attention', () => {
  expect(tonesOf(finished)).toEqual({});
});

/** The lines of one answer of the summary, as one text. */
function answerOf(report: RunReport, wanted: string): string {
  const { more, points = [] } =
    reportFacts(report).find(({ label }) => label === wanted) ?? expect.fail(wanted);
  return [more, ...points].join(' ');
}

/** All facts about one topic, also the usual ones. */
function factsOf(report: RunReport, wanted: string): string {
  const { statements } = reportTopics(report).find(({ label }) => label === wanted) ?? expect.fail(wanted);
  return statements.map(({ text }) => text).join(' ');
}

const toDo = (line: string) => answerOf({ ...finished, purpose: 'apply', settings: [line] }, 'To do');

test('after a run that opens a port with TLS, clients can move to it', () => {
  expect(toDo('secureClientPort=2281')).toContain('move to port 2281');
  expect(toDo('secureClientPortAddress=zk1')).not.toContain('move to port');
});

test('lost writes are an alarm', () => {
  const members = [{ address: '10.0.0.1', checked: 900, lost: 2, examples: ['a', 'b'] }];
  const report = { ...finished, verifiedWrites: { acknowledged: 900, lost: 2, members } };
  expect(tonesOf(report)).toEqual({ Data: 'bad' });
  expect([...reportText(report, plainPalette)].join('')).toMatch(
    /Lost writes\n.*examples\n.*10\.0\.0\.1 +900 +2 +a, b/,
  );
});

test('a file has the last 1,000 steps, and the text for a terminal has all', () => {
  const stages = finished.stages.slice(0, 1).map((stage) => {
    const steps = Array.from({ length: 1001 }, (_, index) => ({ ...at(stage.steps, 0), id: `9.${index}` }));
    return { ...stage, steps };
  });
  const file = reportMarkdown({ ...finished, stages });
  expect([file.includes('| 9.0 |'), file.includes('| 9.1 |'), file.includes('1000 of 1001')]).toEqual([
    false,
    true,
    true,
  ]);
  const pieces = [...reportText({ ...finished, stages }, plainPalette, undefined, 'full')];
  expect(pieces.length).toBeGreaterThan(2);
  expect(new Set(pieces.join('').match(/^ +9\.\d+ {2}/gm)).size).toBe(1001);
});

test('more time without writes than planned needs attention', () => {
  const unavailableMs = finished.expected.unavailableMs + 1;
  expect(tonesOf({ ...finished, total: { ...finished.total, unavailableMs } })).toEqual({ Service: 'warn' });
});

test('an ignored check must be repaired', () => {
  expect(tonesOf(withIgnored)).toEqual({ 'To do': 'warn' });
});

test('a stopped run names who must act, and whether clients can write', () => {
  const { health } = finished;
  if (health === null) throw new Error('no health');
  const failure = {
    code: 'member-down',
    responsible: 'operator',
    message: '10.0.0.1 is down',
    seen: [],
    expected: 'it runs',
    next: [],
  } as const;
  const stopped = { ...finished, status: 'stopped', failure } as const;
  const tones = (writes: 'yes' | 'no', failureTolerance: number | null): object =>
    tonesOf({ ...stopped, health: { ...health, writes, failureTolerance } });
  expect(tones('yes', 1)).toEqual({ 'To do': 'bad' });
  expect(tones('yes', 0)).toEqual({ Service: 'warn', 'To do': 'bad' });
  expect(tones('no', null)).toEqual({ Service: 'bad', 'To do': 'bad' });
});

test('the report names new members that do not start after a reboot', () => {
  const [task] = withIgnored.tasks;
  if (task === undefined) throw new Error('no task');
  const tasks = [{ ...task, ignoredBy: null, outputs: { withoutBoot: ['10.0.0.4'] } }];
  expect(answerOf({ ...finished, purpose: 'apply', tasks }, 'To do')).toContain('Nothing on 10.0.0.4 starts');
  expect(
    answerOf({ ...finished, purpose: 'apply', hosts: [], tasks: [...withIgnored.tasks, ...tasks] }, 'To do'),
  ).toMatch(/ignored by.*Nothing on 10\.0\.0\.4 starts/);
});

test('the report names the clients of removed members, and the data from before the run', () => {
  const [task] = withIgnored.tasks;
  if (task === undefined) throw new Error('no task');
  const clients = [{ address: '10.0.1.7', connections: 1 }];
  const outputs = {
    formerClients: [{ member: '10.0.0.2', clients, connections: 1, lost: ['10.0.1.7'] }],
    backups: [{ host: '10.0.0.1', folder: '/data/succession-backup/x', bytes: 1 }],
  };
  const report = { ...finished, purpose: 'apply', tasks: [{ ...task, ignoredBy: null, outputs }] } as const;
  expect(answerOf(report, 'To do')).toContain('10.0.1.7 is connected to no member now.');
  expect(factsOf(report, 'Data')).not.toContain('succession-backup');
  expect([...reportText(report, plainPalette, 200, 'full')].join('')).toContain(
    '/data/succession-backup/x on 10.0.0.1.',
  );
  expect(reportMarkdown({ ...report, purpose: 'rehearsal' })).not.toContain('backup');
});

const serviceOf = (report: RunReport) => factsOf(report, 'Service');

test('the summary speaks of Mesos only if the gates have asked it, and says what they missed', () => {
  expect(finished).not.toHaveProperty('mesos');
  expect(serviceOf(finished)).not.toContain('Mesos');
  const step = at(records, 4);
  const mesos = { leaderlessMs: 93_000, unknownMs: 12_000 };
  const asked = [...records, { ...step, mesos }, { ...step, mesos }];
  const report = buildReport({ state: stateAfter(records.length), records: asked, measured });
  // The first step took 700 ms, and has no record of Mesos.
  expect(report.mesos).toEqual({ leaderlessMs: 186_000, unknownMs: 24_700 });
  expect(serviceOf(report)).toMatch(/No Mesos master led for about 3 min 06 s.* another 24\.7 s/);
  const unseen = { ...report, mesos: { ...mesos, leaderlessMs: 0 } };
  expect(serviceOf(unseen)).toMatch(/never saw Mesos without a leading master.* 12\.0 s it is not known/);
});

const later = (seconds: number): string =>
  new Date(Date.parse(at(records, records.length - 1).at) + seconds * 1000).toISOString();

test('the times of Mesos add up, and the time between two processes is unknown', () => {
  const step = at(records, 4);
  const mesos = { leaderlessMs: 2000, unknownMs: 0, watchedMs: 30_000, belowQuorumMs: 500, leaderChanges: 1 };
  const resumed = {
    seq: 0,
    previous: '',
    at: later(70),
    kind: 'run-resumed',
    by: 'cy@ops',
    version: '0',
  } as const;
  const watched = [
    ...records,
    { ...step, at: later(10), mesos },
    resumed,
    { ...step, at: later(100), mesos },
  ];
  const report = buildReport({ state: stateAfter(records.length), records: watched, measured });
  expect(report.mesos).toEqual({
    leaderlessMs: 4000,
    // The sample run was resumed once before, after 9 s.
    unknownMs: 69_000,
    watchedMs: 60_000,
    belowQuorumMs: 1000,
    leaderChanges: 2,
  });
  expect(serviceOf(report)).toMatch(/No Mesos master led for about 4\.0 s.*another 1 min 09 s.*2 failovers/);
});

test('the summary says how much of the run was soak, and who ended it', () => {
  const piece = { ...at(withIgnored.tasks, 0), kind: 'soak', tookMs: 150_000 } as const;
  const changeOf = (via: string) => {
    const given = { at: finished.endedAt, by: 'cy@ops', via, from: '' };
    const approvals = [{ id: 'soak', question: '', about: [], requestedAt: finished.startedAt, given }];
    return factsOf({ ...finished, tasks: [piece, piece], approvals }, 'Change');
  };
  expect(changeOf('command')).toContain('5 min 00 s of that was the soak, which cy@ops ended early');
  expect(changeOf('timer')).toContain('5 min 00 s of that was the soak.');
  expect(factsOf(finished, 'Change')).not.toContain('soak');
});
