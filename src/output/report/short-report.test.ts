// The short report has each harm and all that is unusual, and nothing else.

import { expect, test } from 'vitest';
import { measured, records, sampleReport, stateAfter } from '../../../test/support/run-model/sample-run.js';
import type { Failure } from '../../engine/contract/failure.js';
import type { TaskOutputs } from '../../engine/contract/task-data.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import { at } from '../../model/invariant.js';
import { plainPalette } from '../text/palette.js';
import { buildReport, reportText } from './report-document.js';
import type { RunReport } from './report.js';

const sessions = [
  { id: '0x1', address: '10.0.1.7' },
  { id: '0x2', address: '10.0.1.8' },
];
const before = { clientSessions: { connections: 2, missing: 0, listed: sessions } };
const after = (stage: number, ended?: typeof sessions): TaskOutputs => ({
  clientSessions: { stage, connections: 2, missing: 0, ...(ended && { ended }) },
});

/** A replacement that went as planned, whose tasks have these outputs. */
function reportWith(...outputs: readonly TaskOutputs[]): RunReport {
  const report = buildReport({ state: stateAfter(records.length), records, measured });
  return {
    ...report,
    hosts: report.hosts.map((host) => ({ ...host, role: host.idAfter === null ? 'silent' : 'follower' })),
    tasks: outputs.map((one) => ({ ...at(sampleReport.tasks, 0), ignoredBy: null, outputs: one })),
    verdict: { failures: [], defects: [], dataCompared: 'digests' },
  };
}

function linesOf(report: RunReport, extent: 'short' | 'full' = 'short', columns = 80): readonly string[] {
  return [...reportText(report, plainPalette, columns, extent)].join('').trimEnd().split('\n');
}

const textOf = (...args: Parameters<typeof linesOf>): string =>
  linesOf(...args)
    .join(' ')
    .replaceAll(/\s+/g, ' ');

test('a replacement that went as planned ends in eight lines, and --details has the rest', () => {
  const report = reportWith(before, after(1, []), {
    backups: [{ host: '10.0.0.1', folder: '/data/succession-backup/r1', bytes: 1 }],
    connectionString: '10.0.0.1:2181,10.0.0.25:2181,10.0.0.3:2181',
    serverList: [{ id: 2, host: '10.0.0.25', value: '10.0.0.25:2888:3888', role: 'participant' }],
  });
  expect(linesOf(report, 'short', 90)).toHaveLength(8);
  expect(textOf(report)).toContain('10.0.0.1:2181,10.0.0.25:2181,10.0.0.3:2181');
  for (const usual of [
    'Curator',
    'write probe',
    '/data/succession-backup/r1',
    'server.2=',
    'Keep the disks',
    'ana@ops',
  ]) {
    expect(textOf(report)).not.toContain(usual);
    expect(textOf(report, 'full')).toContain(usual);
  }
});

test('an ended session stays in the summary if a later stage could not list the sessions', () => {
  expect(textOf(reportWith(before, after(1, sessions.slice(1)), after(2)))).toMatch(
    /with losses.*1 of 2 client sessions did not survive, from 10\.0\.1\.8.*Check your applications/,
  );
});

test('sessions that were not compared after the last stage have not survived for certain', () => {
  const report = reportWith(before, after(1, []));
  const stages = [...report.stages, { ...at(report.stages, 0), stage: 2 }];
  expect(textOf(report)).toContain('survived');
  expect(textOf({ ...report, stages })).toContain('Whether sessions have expired is not known');
});

const failure: Failure = {
  code: 'lost-writes',
  responsible: 'tool',
  message: 'acknowledged writes are missing on 10.0.0.1',
  seen: ['10.0.0.1: 3 of 900'],
  expected: 'every acknowledged write on every member',
  next: [
    'keep all disks, also those of removed members, and compare the members with each other and the backup',
  ],
};

test.each([
  ['lost-writes', /with losses.*missing on 10\.0\.0\.1 \(10\.0\.0\.1: 3 of 900\)/],
  ['soak', /Service.*UTC, acknowledged/],
] as const)('a stop for %s stays in the summary after a resume', (code, expected) => {
  const { seq, at: time, previous } = at(records, 9);
  const stop: JournalRecord = { seq, at: time, previous, kind: 'run-stopped', failure: { ...failure, code } };
  const report = buildReport({ state: stateAfter(records.length), records: records.with(9, stop), measured });
  expect(textOf(report)).toMatch(expected);
});

test('tasks that an agent has lost stay in the summary after its repeated update, and count once', () => {
  const state = stateAfter(records.length);
  const result = { agent: '10.0.1.1', remedy: '', isReached: true, tasks: 10 };
  const agentResults = [
    { ...result, result: 'failed', lostTasks: 2, seen: 'it lost 2 of 10 tasks' },
    { ...result, result: 'failed', lostTasks: 3, seen: 'it lost 3 of 10 tasks' },
    { ...result, result: 'done', lostTasks: 0, seen: '' },
  ] as const;
  const tasks = [{ ...at(state.tasks, 0), agentResults }];
  expect(textOf(buildReport({ state: { ...state, tasks }, records, measured }))).toMatch(
    /with losses.*3 tasks lost on 1 agent\. - 10\.0\.1\.1: it lost 3 of 10 tasks\. To do Check Mesos/,
  );
});

const stopped = (other: Partial<Failure>): RunReport => ({
  ...reportWith(),
  status: 'stopped',
  failure: { ...failure, ...other },
});

test.each(['short', 'full'] as const)('the %s report of a stop ends with its commands', (extent) => {
  expect(linesOf(stopped({}), extent).slice(-2)).toEqual([
    '    continue: succession resume r1',
    '    roll back: succession rollback r1',
  ]);
});

test('only a command is wider than the window', () => {
  const command = `succession resume r1 --gone ${'zk1.'.repeat(20)}example`;
  const lines = linesOf(stopped({ commands: [{ command, purpose: 'go on without it' }] }), 'short', 60);
  expect(lines.filter((line) => line.length > 60).map((line) => line.trim())).toEqual([command]);
});

test('a failure that can be ignored has the command with that option', () => {
  expect(linesOf(stopped({ code: 'audit' })).at(-1)).toMatch(/ succession resume r1 --ignore audit$/);
});

test('a planned wait is no stop, and offers no command that would only wait again', () => {
  const commands = [{ command: 'succession resume r1 --clients-ready', purpose: 'continue' }];
  const text = textOf(stopped({ code: 'dns', isPlanned: true, commands }));
  expect(text).not.toMatch(/stopped|--ignore/i);
  expect(text.match(/succession resume r1(?: --\S+)?/g)).toEqual([commands[0]?.command]);
});
