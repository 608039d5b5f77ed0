// A run in the middle of its first stage, as the dashboard sees it.

import type { JournalRecord, RunEvent } from '../../../src/engine/journal/events.js';
import type { LiveReading } from '../../../src/engine/journal/live-state.js';
import { settingsFor } from '../../../src/engine/contract/settings.js';
import { plan } from './sample-run.js';

const first = plan.stages[0]?.steps[0];
if (first === undefined) throw new Error('no step');
const service = {
  port: 'open',
  zxid: '0x400000001',
  epoch: 4,
  serverId: null,
  syncedFollowers: null,
  ensemble: null,
  evidence: '',
} as const;
/** Refuses connections. */
export const down = { ...service, port: 'refused', mode: null, epoch: null, zxid: null } as const;
export const leading = { ...service, address: '10.0.0.3', mode: 'leader' } as const;
const gate = {
  leader: '10.0.0.3',
  epoch: 4,
  servers: [{ ...service, address: '10.0.0.1', mode: 'follower' }, leading, { ...down, address: '10.0.0.2' }],
} as const;
const events: readonly RunEvent[] = [
  {
    kind: 'run-started',
    schema: 'succession.journal/1',
    version: 'test',
    run: 'r1',
    purpose: 'apply',
    cluster: 'payments',
    clusterFile: '/c.yaml',
    by: 'ana@ops',
    plan,
    settings: settingsFor(2000, 1000),
  },
  { kind: 'stage-started', stage: 1, epoch: 4, leader: '10.0.0.3', servers: [] },
  {
    kind: 'approval-requested',
    id: 'stage-1',
    subject: { kind: 'stage', stage: 1 },
    question: 'begin stage 1?',
    about: ['it replaces 10.0.0.2'],
  },
  { kind: 'step-intent', step: first },
  { kind: 'step-acted', id: first.id, result: 'done', evidence: [] },
  { kind: 'step-done', id: first.id, tookMs: 900, heldMs: 6000, gate },
];
export const records = events.map((event, seq): JournalRecord => ({
  seq,
  at: new Date(1_800_000_000_000 + seq * 1000).toISOString(),
  previous: '0',
  ...event,
}));
export const live: LiveReading = {
  schema: 'succession.live/1',
  at: 0,
  pid: 1,
  gate: null,
  services: [
    { ...service, address: '10.0.0.1', mode: 'follower' },
    { ...service, address: '10.0.0.2', mode: null, epoch: null, zxid: null },
    { ...service, address: '10.0.0.25', mode: null, epoch: null, zxid: null },
    { ...service, address: '10.0.0.3', mode: 'leader' },
  ],
  servicesAt: 0,
  writeProbe: {
    acknowledged: 1,
    unknown: 0,
    readsMissing: 0,
    sinceLastWriteMs: 1,
    longestGapMs: 0,
    unavailableMs: 0,
  },
  task: null,
  pausing: false,
};
