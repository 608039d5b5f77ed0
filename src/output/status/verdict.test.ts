import { expect, test } from 'vitest';
import { sampleStatus } from '../../../test/support/sample-status.js';
import type { CheckCode } from '../../engine/contract/check-codes.js';
import { unchecked, memberFinding } from '../../engine/contract/member-checks.js';
import { documentText } from '../text/document-text.js';
import { plainPalette } from '../text/palette.js';
import { nagiosResult } from './monitors.js';
import { statusDocument } from './status.js';
import { judgeStatus } from './verdict.js';

const on = (code: CheckCode, host = 'zk1') => memberFinding(code, host, 'a | b\nc', '');
const silent = { running: null, noAnswer: 'its host key has changed' };
const mesosDown = { members: [{ address: 'zk1', states: { mesos: null } }], registrations: [], refusals: [] };

test.each([
  ['nothing', 'healthy', 0, sampleStatus()],
  ['advice', 'healthy', 0, sampleStatus([on('members-differ')])],
  ['a lasting limit', 'healthy', 0, sampleStatus([unchecked('peer-unreachable', 'zk1', '', '')])],
  ['a disk that fills', 'at-risk', 1, sampleStatus([on('disk-low')])],
  ['a session whose end stops all servers', 'at-risk', 1, sampleStatus([on('large-session')])],
  ['a defect', 'at-risk', 1, sampleStatus([on('files-differ')])],
  [
    'a defect beside an unread member',
    'at-risk',
    1,
    sampleStatus([on('files-differ'), on('not-read', 'zk2')]),
  ],
  ['a stopped member', 'at-risk', 1, sampleStatus([], { mode: null, running: false })],
  ['a member that has just died', 'at-risk', 1, sampleStatus([on('cause-unknown')])],
  ['a dead host', 'at-risk', 1, sampleStatus([on('not-read')], { ...silent, mode: null })],
  ['no member to spare', 'at-risk', 1, sampleStatus([], {}, { failureTolerance: 0 })],
  ['a silent Mesos master', 'at-risk', 1, sampleStatus([], {}, { services: mesosDown })],
  ['other data', 'failing', 2, sampleStatus([on('data-differ'), on('not-read', 'zk2')])],
  ['no quorum', 'failing', 2, sampleStatus([], {}, { writes: 'no' })],
  ['an unread member', 'unknown', 3, sampleStatus([on('not-read')])],
  ['no login', 'unknown', 3, sampleStatus([], silent)],
  ['a closed client port', 'unknown', 3, sampleStatus([], { mode: null, noAnswer: 'timed out' })],
  ['too few answers', 'unknown', 3, sampleStatus([], {}, { writes: 'unknown' })],
])('%s: %s', (_, verdict, exitStatus, status) => {
  expect([judgeStatus(status).verdict, nagiosResult(status).exitStatus]).toEqual([verdict, exitStatus]);
});

test('an unread member is named first, and does not count', () => {
  const status = sampleStatus([on('not-read')]);
  expect(status.failureTolerance).toBe(0);
  expect(documentText(statusDocument(status), plainPalette).split('\n').slice(1, 3)).toEqual([
    'Unknown: zk1 was not read.',
    'The ensemble perhaps tolerates no failure: it is unknown whether zk1 could start again.',
  ]);
});

test('the text of a host stays text for Nagios', () => {
  expect(nagiosResult(sampleStatus([on('disk-low')])).text).toMatch(
    /^ZOOKEEPER WARNING - [^|\n]+\| failure_tolerance=1\n[^|\n]+\n$/,
  );
});

test('a suspended member is known not to serve', () => {
  const frozen = { mode: null, noAnswer: 'timed out', noAnswerCause: 'client-port' };
  const members = sampleStatus().members.map((member) => Object.assign(member, frozen));
  const findings = members.map(({ address }) =>
    Object.assign(on('not-serving', address), { suspended: true } as const),
  );
  const statuses = [
    sampleStatus(findings.slice(0, 1), frozen),
    sampleStatus(findings, {}, { members, writes: 'unknown' }),
    sampleStatus(findings.slice(0, 1), {}, { members, writes: 'unknown' }),
  ];
  expect(statuses.map((status) => judgeStatus(status).verdict)).toEqual(['at-risk', 'failing', 'unknown']);
});

test.each([
  ['3.4.10', 'zookeeper', [], /ZOOKEEPER-2845.*3\.9\.4.*help upgrade$/],
  ['3.8.0', 'kubernetes', [], /ZOOKEEPER-4685.*3\.9\.4.*help kubernetes$/],
  ['3.4.10', 'dcos', [], /ZOOKEEPER-2845.*upgrade of DC\/OS/],
  ['3.9.3', 'zookeeper', [on('bad-release')], null],
  ['3.9.4', 'zookeeper', [], null],
] as const)(
  'a known loss of %s on %s stands once, fits the window, and is no defect',
  (version, platform, findings, line) => {
    const members = sampleStatus().members.map((member) => Object.assign(member, { version }));
    const status = sampleStatus(findings, {}, { members, platform });
    const lines = documentText(statusDocument(status), plainPalette, 80).split('\n');
    const items = lines.join('\n').replaceAll('\n    ', ' ').split('\n');
    expect(items.filter((one) => one.includes('lose writes'))).toEqual(
      line ? [expect.stringMatching(line)] : [],
    );
    expect(lines.filter((one) => one.length > 80)).toEqual([]);
    expect(judgeStatus(status)).toEqual({ verdict: 'healthy', reasons: [] });
  },
);
