// The journal of a run with every kind of failure, as an example for the views.

import { dcosRequest, planFrom } from './plan-request.js';
import type { Plan } from '../../../src/planner/plan.js';
import { sortedEnsemble } from '../../../src/model/ensemble.js';
import type { JournalRecord, RunEvent } from '../../../src/engine/journal/events.js';
import type { ServerReport } from '../../../src/model/server-report.js';
import { foldJournal } from '../../../src/engine/journal/fold-journal.js';
import type { RunState } from '../../../src/engine/journal/run-state.js';
import { settingsFor } from '../../../src/engine/contract/settings.js';
import { buildReport } from '../../../src/output/report/report-document.js';
import type { Measured } from '../../../src/output/report/report-body.js';
import type { RunReport } from '../../../src/output/report/report.js';

/** Replaces one of three members. */
export const plan: Plan = planFrom({
  ...dcosRequest,
  zookeeper: '3.8.0',
  current: sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.3']),
  change: { kind: 'target', addresses: ['10.0.0.1', '10.0.0.25', '10.0.0.3'] },
  leader: '10.0.0.3',
});

function report(address: string, mode: ServerReport['mode']): ServerReport {
  const zxid = mode === null ? null : '0x100000004';
  return {
    address,
    port: mode === null ? 'refused' : 'open',
    mode,
    zxid,
    epoch: mode === null ? null : 1,
    serverId: null,
    syncedFollowers: null,
    ensemble: null,
    evidence: mode === null ? 'connection refused' : `${mode}, zxid ${zxid}`,
  };
}

const servers = [report('10.0.0.1', 'follower'), report('10.0.0.3', 'leader')];
const step = {
  id: '1.1',
  kind: 'stop',
  host: '10.0.0.2',
  reason: 'it makes way',
  failureTolerance: 0,
  serving: ['10.0.0.1', '10.0.0.3'],
} as const;
const install = {
  ...step,
  id: '1.2',
  kind: 'install',
  host: '10.0.0.25',
  reason: 'it joins at once',
} as const;
const events: readonly RunEvent[] = [
  {
    kind: 'run-started',
    schema: 'succession.journal/1',
    version: '0.1.0',
    run: 'r1',
    purpose: 'apply',
    cluster: 'payments',
    clusterFile: '/c.yaml',
    by: 'ana@ops',
    plan,
    settings: settingsFor(2000, 1000),
  },
  {
    kind: 'stage-started',
    stage: 1,
    epoch: 1,
    leader: '10.0.0.3',
    servers: [...servers, report('10.0.0.2', 'follower'), report('10.0.0.25', null)],
  },
  { kind: 'step-intent', step },
  { kind: 'step-acted', id: '1.1', result: 'done', evidence: ['stopped'] },
  { kind: 'step-done', id: '1.1', tookMs: 700, heldMs: 0, gate: { leader: '10.0.0.3', epoch: 1, servers } },
  { kind: 'step-intent', step: install },
  { kind: 'step-acted', id: '1.2', result: 'unknown', evidence: ['the connection broke'] },
  { kind: 'reseed', stage: 1, host: '10.0.0.1', evidence: 'mismatches: 71 on 10.0.0.1' },
  {
    kind: 'steps-reordered',
    leader: '10.0.0.1',
    planned: [
      { kind: 'update', host: '10.0.0.1' },
      { kind: 'update', host: '10.0.0.3' },
    ],
    remaining: [
      { kind: 'update', host: '10.0.0.3' },
      { kind: 'update', host: '10.0.0.1' },
    ],
  },
  {
    kind: 'run-stopped',
    failure: {
      code: 'member-down',
      responsible: 'cluster',
      message: '10.0.0.1 is down',
      servers,
      seen: [],
      expected: 'it runs',
      next: ['start it'],
    },
  },
  { kind: 'run-resumed', by: 'bo@ops', version: '0.1.0' },
  { kind: 'stage-done', stage: 1, ensemble: plan.to, epoch: 2 },
  {
    kind: 'task-intent',
    id: '1.agents',
    task: 'agents',
    place: { when: 'after-stage', stage: 1 },
    sentence: 'give 3 agents the new masters',
  },
  { kind: 'task-acted', id: '1.agents', result: 'done', evidence: [] },
  {
    kind: 'task-done',
    id: '1.agents',
    tookMs: 92_000,
    evidence: ['10.0.1.1: registered, 2 tasks kept'],
    outputs: {},
    ignoredBy: null,
  },
  {
    kind: 'task-intent',
    id: 'dns',
    task: 'dns',
    place: { when: 'after-run', stage: null },
    sentence: 'see that the names point to the new masters',
  },
  {
    kind: 'task-done',
    id: 'dns',
    tookMs: 800,
    evidence: ['master.example.test: 10.0.0.2'],
    outputs: {},
    ignoredBy: 'bo@ops',
  },
  {
    kind: 'writes-verified',
    acknowledged: 900,
    members: [{ address: '10.0.0.1', checked: 900, lost: 0, examples: [] }],
  },
  { kind: 'run-finished' },
];
/** A run that stopped, was resumed and finished, with one second between records. */
export const records: readonly JournalRecord[] = events.map((event, seq): JournalRecord => ({
  seq,
  at: new Date(1_764_000_000_000 + seq * 1000).toISOString(),
  previous: '',
  ...event,
}));

/** The state after its first records. */
export function stateAfter(count: number): RunState {
  const state = foldJournal(records.slice(0, count));
  if (state === null) throw new Error('no state');
  return state;
}

/** The measurements of its write probe. */
export const measured: Measured = {
  total: { acknowledged: 900, longestGapMs: 834, unavailableMs: 834 },
  stages: new Map([[1, { acknowledged: 850, longestGapMs: 834, unavailableMs: 834 }]]),
};

const startedAt = records[0]?.at ?? '';

/** A report with content in every section. */
export const sampleReport: RunReport = {
  ...buildReport({ state: stateAfter(records.length), records, measured }),
  failure: stateAfter(10).failure,
  simulation: { seed: 42, faults: 2, injected: ['t=00012.340 s  crash  10.0.0.3  back in 3000 ms'] },
  availability: {
    startedAt,
    bucketMs: 1000,
    acknowledged: [50, 48, 0, 31, null, null, 50, 51, 50],
    gaps: [
      { at: new Date(Date.parse(startedAt) + 2000).toISOString(), tookMs: 834, cause: '1.1' },
      { at: new Date(Date.parse(startedAt) + 6100).toISOString(), tookMs: 600, cause: null },
    ],
  },
  approvals: [
    {
      id: 'stage-1',
      question: 'Begin stage 1?',
      about: ['1.1 stop 10.0.0.2'],
      requestedAt: startedAt,
      given: { at: startedAt, by: 'ana@ops', via: 'dashboard', from: '10.0.9.4' },
    },
  ],
};
