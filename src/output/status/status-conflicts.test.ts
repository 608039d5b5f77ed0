// `status` names contradictions between members, and never calls such an ensemble healthy.

import { expect, test } from 'vitest';
import { type Ensemble, ensembleOf } from '../../model/ensemble.js';
import type { Hosts } from '../../engine/observe/cluster-snapshot.js';
import type { HostObservation } from '../../engine/contract/observation.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { plainPalette } from '../text/palette.js';
import { documentMarkdown } from '../text/document-markdown.js';
import { documentText } from '../text/document-text.js';
import { clusterStatus, statusDocument } from './status.js';

const list = (...addresses: readonly string[]): Ensemble =>
  ensembleOf(addresses.map((address, index) => ({ id: index + 1, address })));
const members = list('10.0.0.1', '10.0.0.2', '10.0.0.3');

type Seen = Partial<ServiceObservation> & Pick<ServiceObservation, 'mode'>;

function statusOf(seen: Readonly<Record<string, Seen>>, run: string | null = null, hosts: Hosts = new Map()) {
  const services = Object.entries(seen).map(([address, rest], index): [string, ServiceObservation] => {
    const standalone = rest.mode === 'standalone';
    const about = { port: 'open', zxid: '0x700000001', epoch: 7, version: '3.8.0' } as const;
    const figures = { leaderUptimeMs: null, digestMismatches: null, evidence: '' };
    const serverId = standalone ? 0 : index + 1;
    const synced = rest.mode === 'leader' ? 2 : null;
    const ensemble = standalone ? null : members;
    const given = { address, at: 0, ...about, ...figures, serverId, syncedFollowers: synced, ensemble };
    return [address, { ...given, ...rest }];
  });
  return clusterStatus('west', members, { services: new Map(services), hosts }, run, null);
}

function runningHost(address: string): HostObservation {
  const files = { serverId: null, ensemble: members, stamp: null, hasData: true };
  return {
    kind: 'observed',
    address,
    running: true,
    process: 'x',
    enabled: true,
    start: 'allowed',
    ...files,
  };
}

const [a, b, c] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'] as const;
const follower = { mode: 'follower' } as const;
const leader = { mode: 'leader' } as const;
const foreign = list('10.0.0.1', '10.9.0.2', '10.9.0.3');
const other = list('10.0.0.1', '10.0.0.2', '10.0.0.9');

test('members that agree are healthy', () => {
  const status = statusOf({ [a]: follower, [b]: follower, [c]: leader });
  expect(status).toMatchObject({ leader: c, failureTolerance: 1, writes: 'yes', conflicts: [] });
  expect(documentText(statusDocument(status), plainPalette)).toContain('The ensemble tolerates 1 failure.');
});

test('members that close the connection without an answer can serve', () => {
  const closed = {
    mode: null,
    isStatusUnknown: true,
    evidence: 'port open, closed without an answer',
  } as const;
  const status = statusOf({ [a]: closed, [b]: closed, [c]: closed });
  expect(status).toMatchObject({ failureTolerance: -1, writes: 'unknown' });
  expect(documentText(statusDocument(status), plainPalette)).toMatch(
    new RegExp(`${a}, ${b} and ${c} .*${closed.evidence}`),
  );
});

test.each(['refused', 'silent'] as const)('members that run can serve, although their port is %s', (port) => {
  const closed = { mode: null, port, evidence: 'port 2181 is closed' };
  const hosts = new Map(members.map(({ address }) => [address, runningHost(address)]));
  const status = statusOf({ [a]: closed, [b]: closed, [c]: closed }, null, hosts);
  expect(status).toMatchObject({ leader: null, writes: 'unknown' });
  const text = documentText(statusDocument(status), plainPalette);
  expect(text).toMatch(new RegExp(`${a}, ${b} and ${c} do not answer.*${closed.evidence}`));
  expect(text).not.toMatch(/no leader|not serving|No quorum/);
  // One that does not run is down.
  hosts.set(a, { ...runningHost(a), running: false });
  hosts.set(b, { ...runningHost(b), running: false });
  const down = { ...closed, port: 'refused' } as const;
  expect(statusOf({ [a]: down, [b]: down, [c]: closed }, null, hosts).writes).toBe('no');
});

test('two leaders, one of them standalone, are both named', () => {
  const text = documentText(
    statusDocument(statusOf({ [a]: follower, [b]: { mode: 'standalone' }, [c]: leader })),
    plainPalette,
  );
  expect(text).toContain(`${b} and ${c}`);
  expect(text).not.toMatch(/tolerates/);
});

test.each([
  ['two leaders', { [a]: leader, [b]: follower, [c]: leader }, 'two-leaders', [a, c]],
  [
    'two servers with one id',
    { [a]: follower, [b]: { ...follower, serverId: 1 }, [c]: leader },
    'same-id',
    [a, b],
  ],
  [
    'a standalone server beside followers',
    { [a]: { mode: 'standalone' }, [b]: follower },
    'other-leader',
    [b],
  ],
  ['a standalone server alone', { [a]: { mode: 'standalone' } }, 'server-list', [a]],
  ['another server list', { [a]: { ...follower, ensemble: other }, [c]: leader }, 'server-list', [a]],
  [
    'a member of another ensemble',
    { [a]: { ...follower, ensemble: foreign }, [c]: leader },
    'other-leader',
    [a],
  ],
  ['a leader that is no member', { [a]: follower, [b]: follower, x: leader }, 'unlisted-leader', ['x']],
  ['an older epoch', { [a]: { ...follower, epoch: 6 }, [b]: follower, [c]: leader }, 'epoch', [a]],
  ['a newer epoch', { [a]: { ...follower, epoch: 8 }, [b]: follower, [c]: leader }, 'other-leader', [a]],
  [
    'a follower that the leader does not count',
    { [a]: follower, [b]: follower, [c]: { ...leader, syncedFollowers: 1 } },
    'uncounted-followers',
    [a, b],
  ],
] as const)('%s is a conflict with names', (_, seen, kind, about) => {
  const status = statusOf(seen);
  expect(status.conflicts).toContainEqual(expect.objectContaining({ kind, about }));
  const notes = documentMarkdown(statusDocument(status))
    .split('\n')
    .filter((line) => line.startsWith('- '));
  for (const address of about) expect(notes.join()).toContain(address);
});

test('a member with an invalid report is named', () => {
  const long = list(...Array.from({ length: 60 }, (_, index) => `10.1.0.${index}`));
  const status = statusOf({ [a]: { ...follower, ensemble: long }, [b]: follower, [c]: leader });
  expect(status).toMatchObject({ writes: 'yes', failureTolerance: 0 });
  expect(status.conflicts).toContainEqual(expect.objectContaining({ kind: 'server-list', about: [a] }));
});

test('two servers with one id have one vote, so no failure is tolerated', () => {
  const status = statusOf({ [a]: follower, [b]: { ...follower, serverId: 1 }, [c]: leader });
  expect(status).toMatchObject({ failureTolerance: 0, writes: 'yes' });
});

test('while a run changes the server list, members can hold different ones', () => {
  const seen = { [a]: { ...follower, ensemble: list(a, '10.0.0.9', c) }, [b]: follower, [c]: leader };
  expect(statusOf(seen, 'some-run').conflicts).toEqual([]);
});

test('a wildcard in the line of its own id stands for the member itself', () => {
  const own = { ...follower, ensemble: list('0.0.0.0', b, c) };
  expect(statusOf({ [a]: own, [b]: follower, [c]: leader }).conflicts).toEqual([]);
});

test('a standalone server that the cluster file lists with others gets a safe next step', () => {
  const empty = { mode: null, port: 'refused' } as const;
  const textOf = (run: string | null) =>
    documentText(
      statusDocument(statusOf({ [a]: { mode: 'standalone' }, [b]: empty, [c]: empty }, run)),
      plainPalette,
    ).replace(/\s+/g, ' ');
  expect(textOf(null)).toContain(`Do not restart ${a}`);
  expect(textOf(null)).toContain(`succession apply --add ${b} --add ${c}`);
  expect(textOf('a-run')).not.toContain('--add');
});

test.each(['dcos', 'kubernetes'])(
  'on %s, a standalone server gets the warning, and nobody is told to edit its file',
  (platform) => {
    const empty = { mode: null, port: 'refused' } as const;
    const status = { ...statusOf({ [a]: { mode: 'standalone' }, [b]: empty, [c]: empty }), platform };
    const text = documentText(statusDocument(status), plainPalette);
    expect(text).toContain(`Do not restart ${a}`);
    expect(text).not.toMatch(/server\.N|--add/);
  },
);

test('on Kubernetes, each server list is named once, and not compared with the cluster file', () => {
  const ensemble = list(a, b, c, '10.0.0.4', '10.0.0.5');
  const seen = {
    [a]: { mode: 'leader' },
    [b]: { mode: 'follower' },
    [c]: { mode: 'follower', ensemble },
  } as const;
  const hosts = new Map([a, b].map((address) => [address, runningHost(address)]));
  const status = statusOf(seen, null, new Map([...hosts, [c, { ...runningHost(c), ensemble }]]));
  const textOn = (platform: string) => documentText(statusDocument({ ...status, platform }), plainPalette);
  expect(textOn('zookeeper')).toContain('cluster file');
  expect(textOn('kubernetes')).not.toContain('cluster file');
  expect(textOn('kubernetes').match(/5:10\.0\.0\.5/g)).toHaveLength(1);
});

test('a server at its limit of connections is not idle, whether it follows or observes', () => {
  const full = { mode: null, isStatusUnknown: true } as const;
  const observer = '10.0.0.4';
  const hosts = new Map(
    [a, b, c, observer].map((address) => [
      address,
      { ...runningHost(address), observers: [{ id: 4, address: observer }] },
    ]),
  );
  const idleIn = (seen: Readonly<Record<string, Seen>>) =>
    statusOf(seen, null, hosts).members.flatMap(({ idle, address }) => (idle ? [address] : []));
  expect(idleIn({ [a]: full, [b]: follower, [c]: leader })).toEqual([]);
  expect(idleIn({ [a]: follower, [b]: follower, [c]: leader, [observer]: full })).toEqual([]);
  // The leader's count proves that it does not follow.
  expect(idleIn({ [a]: full, [b]: follower, [c]: { ...leader, syncedFollowers: 1 } })).toEqual([a]);
});
