import { expect, test } from 'vitest';
import { plainPalette } from '../text/palette.js';
import { documentText } from '../text/document-text.js';
import { statusDocument } from './status.js';
import type { ClusterStatus, MemberStatus } from './status-schema.js';

const member: MemberStatus = {
  id: 1,
  address: '10.0.0.1',
  mode: 'leader',
  epoch: 4,
  zxid: '0x400000001',
  version: '3.4.8',
  running: true,
  enabled: true,
  noAnswer: null,
};
const status: ClusterStatus = {
  schema: 'succession.status/1',
  cluster: 'west',
  leader: '10.0.0.1',
  failureTolerance: 0,
  writes: 'yes',
  conflicts: [],
  members: [member, { ...member, id: 2, address: '10.0.0.2', mode: 'follower' }],
  run: null,
};

test('a plain ensemble has no columns for other services', () => {
  expect(documentText(statusDocument(status), plainPalette)).not.toMatch(/mesos|[Aa]gents/);
});

test('an observer is shown as an observer while it does not serve', () => {
  const observer = { ...member, id: 4, address: '10.0.0.4', mode: null, observer: true };
  const down = { ...observer, id: 5, running: false };
  const text = documentText(statusDocument({ ...status, members: [member, observer, down] }), plainPalette);
  expect(text).toContain('observer, not serving');
  expect(text).toContain('observer, stopped');
});

test('Exhibitor, Mesos and the agents are shown beside ZooKeeper, and a missing answer as -', () => {
  const services = {
    members: [
      { address: '10.0.0.1', states: { exhibitor: 'serving', mesos: 'elected, recovered' } },
      { address: '10.0.0.2', states: { exhibitor: 'latent', mesos: null } },
    ],
    registrations: [{ hosts: 'agents', listed: 3, registered: 2, unregistered: ['10.0.1.3'] }],
    refusals: [],
  };
  expect(documentText(statusDocument({ ...status, services }), plainPalette)).toBe(
    [
      'west: 10.0.0.1 leads',
      'The ensemble tolerates no failure: the next one can stop all writes.',
      '',
      'id  address   role      epoch  version  starts at boot  exhibitor  mesos',
      ' 1  10.0.0.1  leader        4  3.4.8    yes             serving    elected, recovered',
      ' 2  10.0.0.2  follower      4  3.4.8    yes             latent     -',
      '',
      'Registered agents: 2 of 3; not 10.0.1.3.',
      '',
    ].join('\n'),
  );
});

test('members with the same reason for no answer share a line', () => {
  const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'].map((address, index) => ({
    ...member,
    address,
    mode: null,
    noAnswer: index < 2 ? 'connection refused' : 'no route to host',
  }));
  const text = documentText(statusDocument({ ...status, members }), plainPalette);
  expect(text.split('\n').filter((line) => line.includes('not answer'))).toEqual([
    '10.0.0.1 and 10.0.0.2 do not answer: connection refused',
    '10.0.0.3 does not answer: no route to host',
  ]);
});

test('hosts that fail in the same way share a line', () => {
  const members = ['10.0.0.1', '10.0.0.2'].map((address) => ({
    ...member,
    address,
    noAnswer: `connect to ${address} port 22: refused`,
    noAnswerCause: 'unreachable',
  }));
  const text = documentText(statusDocument({ ...status, members }), plainPalette);
  expect(text.split('\n').filter((line) => line.includes('port 22'))).toEqual([
    'The hosts 10.0.0.1 and 10.0.0.2 do not answer. The first: connect to 10.0.0.1 port 22: refused',
  ]);
});
