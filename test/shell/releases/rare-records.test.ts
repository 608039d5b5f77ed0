// Records of the first release that its recorded runs do not contain. They are written here after its source code, and each is
// checked against that release's own schema.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { decodeEntry } from '../../../src/clients/write-probe/ledger.js';
import { firstDigest, readJournalText } from '../../../src/engine/journal/read-journal.js';
import { firstRelease, samplePath, unpack } from './samples.js';

const update = { kind: 'update', host: 'zk1' };
const stop = { kind: 'stop', host: 'zk2' };
const failure = { message: 'a server that is not in the plan runs', seen: [], expected: 'none', next: [] };
const gate = (...seen: string[]) => ({
  kind: 'step-done',
  id: '1.1',
  tookMs: 1,
  heldMs: 0,
  gate: { leader: null, epoch: null, seen },
});

test.each([
  [
    {
      kind: 'deviation',
      message:
        'the rest of the stage is ordered anew (zk3 leads): stop zk2, upgrade zk1 instead of upgrade zk1, stop zk2',
      remaining: ['stop zk2', 'upgrade zk1'],
    },
    { kind: 'steps-reordered', leader: 'zk3', planned: [update, stop], remaining: [stop, update] },
  ],
  [
    {
      kind: 'deviation',
      message: 'the rest of the stage is ordered anew (nobody leads): stop zk2 instead of nothing',
      remaining: ['stop zk2'],
    },
    { kind: 'steps-reordered', leader: null, planned: [], remaining: [stop] },
  ],
  [
    {
      kind: 'deviation',
      message: 'something has failed already: the rest is proved for 1 further fault, not 2',
      remaining: ['upgrade zk1'],
    },
    { kind: 'fewer-faults-tolerated', before: 2, after: 1, remaining: [update] },
  ],
  [
    { kind: 'run-stopped', failure: { ...failure, code: 'intruder', blame: 'cluster' } },
    { failure: { ...failure, code: 'unexpected-server', responsible: 'cluster' } },
  ],
  [
    { kind: 'approval-given', id: 'stage-2', by: 'ops', via: 'page', from: '127.0.0.1' },
    { via: 'dashboard' },
  ],
  [
    { kind: 'approval-wanted', id: 'stage-12', question: 'begin?', about: [] },
    { kind: 'approval-requested', subject: { kind: 'stage', stage: 12 } },
  ],
  [
    { kind: 'duty-intent', id: 'soak.2', duty: 'soak', sentence: 'watch the ensemble for 1 h, part 2 of 12' },
    {
      kind: 'task-intent',
      sentence: 'watch the ensemble for 1 h',
      part: { number: 2, count: 12 },
      place: { when: 'after-run', stage: null },
    },
  ],
  [
    { kind: 'duty-intent', id: '2.authority-gone', duty: 'authority', sentence: 'remove the key' },
    { task: 'authority', place: { when: 'after-stage', stage: 2 } },
  ],
  [
    {
      kind: 'duty-done',
      id: '1.authority',
      tookMs: 1,
      evidence: [],
      facts: { authorityKey: 'ab' },
      waivedBy: null,
    },
    { kind: 'task-done', outputs: { authorityKey: 'ab' }, ignoredBy: null },
  ],
  [
    gate(
      'zk1: silent: no answer',
      'zk2: port open, not serving',
      'zk3: srvr is not allowed (4lw.commands.whitelist)',
    ),
    {
      gate: {
        servers: [
          { address: 'zk1', port: 'silent', mode: null },
          { address: 'zk2', port: 'open', mode: null },
          { address: 'zk3', port: 'open', mode: null, isStatusUnknown: true },
        ],
      },
    },
  ],
  [
    gate('zk1: leader, 2 synced followers, zxid 0x300000002, version 3.8.0', 'zk2: connection refused'),
    { gate: { servers: [{ mode: 'leader', syncedFollowers: 2, epoch: 3 }, { port: 'refused' }] } },
  ],
])('%j', (event, expected) => {
  const record = { seq: 0, at: '2026-01-01T00:00:00.000Z', previous: firstDigest, ...event };
  const file = join(unpack(samplePath(firstRelease, 'schemas.tar.gz')), 'schemas/journal-record.json');
  // oxlint-disable-next-line typescript/no-unsafe-argument -- `fromJSONSchema` refuses what is no schema
  z.fromJSONSchema(JSON.parse(readFileSync(file, 'utf8'))).parse(record);
  expect(readJournalText(`${JSON.stringify(record)}\n`)).toMatchObject({ kind: 'read', records: [expected] });
});

test.each(['unknown', 'missing'])('a write in the ledger that is %s', (kind) => {
  const entry = decodeEntry(JSON.stringify({ k: kind, t: 5, c: 1, n: 7, via: 'zk1' }));
  expect(entry).toEqual({ kind, at: 5, client: 1, number: 7, via: 'zk1', czxid: null });
});
