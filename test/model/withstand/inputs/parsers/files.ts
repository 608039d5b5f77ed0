// The files of a run and of a lab. A crash, a full disk or another version can have written them.

import { recipientsSchema } from '../../../../../src/operations/run/run-choices.js';
import { dashboardAddressSchema } from '../../../../../src/cli/watch/dashboard-address.js';
import { keptStagesSchema } from '../../../../../src/operations/history/measured-times.js';
import { windowFigures, windowSamples } from '../../../../../src/clients/write-probe/ledger-figures.js';
import { decodeEntry } from '../../../../../src/clients/write-probe/ledger.js';
import { PendingWrites } from '../../../../../src/clients/write-probe/pending-writes.js';
import { eventMessage } from '../../../../../src/engine/journal/event-registry.js';
import { applyRecord, foldJournal } from '../../../../../src/engine/journal/fold-journal.js';
import { liveReadingSchema } from '../../../../../src/engine/journal/live-state.js';
import { firstDigest, readJournalText } from '../../../../../src/engine/journal/read-journal.js';
import { decisionSchema } from '../../../../../src/engine/contract/approvals.js';
import { settingsFor } from '../../../../../src/engine/contract/settings.js';
import { readAnswer } from '../../../../../src/lab/processes/daemon-client.js';
import { daemonSchema, labPlanSchema } from '../../../../../src/lab/processes/lab-files.js';
import { jsonIn } from '../../../../../src/model/json-text.js';
import type { Parser } from '../parser.js';
import { smallPlan } from './operator.js';

const header = { seq: 0, at: '2026-11-23T06:31:44.000Z', previous: firstDigest };
const started = {
  ...header,
  kind: 'run-started',
  schema: 'succession.journal/1',
  version: '1',
  run: 'r',
  purpose: 'apply',
  cluster: 'c',
  clusterFile: '/c',
  by: 'a',
  plan: smallPlan,
  settings: settingsFor(2000, 0),
} as const;
const server = {
  address: 'a',
  port: 'open',
  mode: 'leader',
  zxid: '0x1',
  epoch: 1,
  serverId: 1,
  syncedFollowers: 2,
  ensemble: null,
  evidence: '',
};
const step = { id: '1.1', kind: 'stop', host: 'a', reason: '', failureTolerance: 0, serving: [] } as const;
const running = foldJournal([
  started,
  { ...header, kind: 'stage-started', stage: 1, leader: null, epoch: 1, servers: [] },
  { ...header, kind: 'step-intent', step },
]);
const events = [
  { kind: 'stage-started', stage: 1, leader: 'a', epoch: 1, servers: [server] },
  { kind: 'step-intent', step },
  { kind: 'step-acted', id: '1.1', result: 'done', evidence: ['a'] },
  { kind: 'step-done', id: '1.1', tookMs: 9, heldMs: 1, gate: { leader: 'a', epoch: 1, servers: [] } },
  { kind: 'task-done', id: 't', tookMs: 1, evidence: [], outputs: {}, ignoredBy: null },
  { kind: 'approval-given', id: 'a', by: 'b', via: 'command', from: 'c' },
  { kind: 'stage-done', stage: 1, ensemble: [{ id: 1, address: 'a' }], epoch: 2 },
  {
    kind: 'writes-verified',
    acknowledged: 9,
    members: [{ address: 'a', checked: 9, lost: 0, examples: [] }],
  },
  { kind: 'rollback-started', by: 'a', undoes: 1, stage: smallPlan.stages[0] },
  { kind: 'run-resumed', by: 'a', version: '1', clockSetMs: -5000 },
];
const window = { fromMs: 0, toMs: 1000 };

/** A file that is JSON with a schema. */
function jsonFile(
  name: string,
  file: string,
  schema: { safeParse(value: unknown): { success: boolean } },
  seed: object,
): Parser {
  return {
    name,
    files: [file],
    seeds: [JSON.stringify(seed)],
    parse: (text) => schema.safeParse(jsonIn(text)).success,
  };
}

export const fileParsers: readonly Parser[] = [
  {
    name: 'journal',
    files: ['engine/journal/read-journal'],
    seeds: [started, ...events].map((event) => `${JSON.stringify({ ...header, ...event })}\n`),
    parse: (text) => {
      const reading = readJournalText(text);
      const [record] = reading.kind === 'read' ? reading.records : [];
      return record && { message: eventMessage(record, applyRecord(running, record)) };
    },
  },
  {
    name: 'ledger',
    files: ['clients/write-probe/ledger', 'cli/watch/ledger-tail'],
    seeds: [
      '{"kind":"start","at":1,"root":"/r","incarnation":"i"}',
      '{"kind":"acknowledged","at":5,"client":0,"number":7,"via":"a","czxid":"0x1f"}',
      '{"kind":"counted","at":900,"fromMs":5,"count":9,"longestGapMs":100}',
      '{"kind":"verified","at":5,"parent":"/r/i/0-0","count":9,"members":["a"]}',
      '{"kind":"clock","at":5,"byMs":-9}',
    ],
    parse: (text) => {
      const entry = decodeEntry(text);
      if (entry === undefined) return false;
      for (const reader of [new PendingWrites(), windowFigures(window), windowSamples(window, 4)])
        reader.add(entry);
      return true;
    },
  },
  jsonFile('live.json', 'operations/run/live-file', liveReadingSchema, {
    schema: 'succession.live/1',
    at: 1,
    pid: 7,
    gate: null,
    services: [server],
    servicesAt: 1,
    writeProbe: {
      acknowledged: 1,
      unknown: 0,
      readsMissing: 0,
      sinceLastWriteMs: 1,
      longestGapMs: 1,
      unavailableMs: 0,
      interruptedMs: 0,
    },
    task: null,
    pausing: false,
  }),
  jsonFile('decision about an approval', 'operations/run/approval-channel', decisionSchema, {
    approved: true,
    by: 'a',
    via: 'command',
    from: 'b',
  }),
  jsonFile('notify.json', 'operations/run/run-choices', recipientsSchema, {
    schema: 'succession.notify/1',
    notifyCommand: 'cat',
    notifyUrl: 'https://chat.example/hook',
  }),
  jsonFile('page.json', 'cli/watch/dashboard-address', dashboardAddressSchema, {
    token: 'a'.repeat(32),
    port: 80,
  }),
  jsonFile('report.json', 'operations/history/measured-times', keptStagesSchema, {
    stages: [
      {
        stage: 1,
        kind: 'replace',
        method: 'restart',
        title: '',
        reason: '',
        from: [],
        ensemble: [],
        startedAt: header.at,
        endedAt: null,
        tookMs: 1,
        elections: 1,
        acknowledged: 1,
        longestGapMs: 1,
        unavailableMs: 9,
        steps: [],
      },
    ],
  }),
  jsonFile('plan of a lab', 'lab/processes/lab-files', labPlanSchema, {
    schema: 'succession.lab-plan/1',
    addresses: ['a'],
    java: 'j',
    classPath: 'c',
    lingerMs: 1,
  }),
  jsonFile('daemon of a lab', 'lab/processes/lab-files', daemonSchema, { pid: 7, subnet: 1, token: 't' }),
  {
    name: 'answer of a lab',
    files: ['lab/processes/daemon-client'],
    seeds: ['ok 7 a', 'down a'],
    parse: readAnswer,
  },
];
