import { describe, expect, test } from 'vitest';
import { type Ensemble, sortedEnsemble } from '../../model/ensemble.js';
import type { WriteProbeReading } from '../../model/write-probe.js';
import { type DigestTrack, type DigestTracks, trackDigests } from '../observe/digest-tracks.js';
import type { Expectation } from '../contract/expectation.js';
import { judge } from './conditions.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { Services } from '../observe/cluster-snapshot.js';
import { notMet } from './gate-failures.js';

const ensemble: Ensemble = sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.3']);
const gone = '10.0.0.9';

const expectation: Expectation = {
  serving: ensemble.map((member) => member.address),
  running: ensemble.map((member) => member.address),
  stopped: [gone],
  lists: new Map(ensemble.map((member) => [member.address, ensemble])),
  distrusted: [],
  host: null,
};

const flowing: WriteProbeReading = {
  acknowledged: 10,
  unknown: 0,
  readsMissing: 0,
  sinceLastWriteMs: 20,
  longestGapMs: 30,
  unavailableMs: 0,
};

function service(address: string, extra: Partial<ServiceObservation> = {}): ServiceObservation {
  return {
    address,
    port: 'open',
    mode: 'follower',
    zxid: '0x300000001',
    epoch: 3,
    version: '3.8.0',
    serverId: Number(address.slice(-1)),
    ensemble,
    syncedFollowers: null,
    leaderUptimeMs: null,
    digestMismatches: 0,
    evidence: '',
    ...extra,
  };
}

function healthy(): Map<string, ServiceObservation> {
  return new Map([
    ['10.0.0.1', service('10.0.0.1')],
    ['10.0.0.2', service('10.0.0.2')],
    ['10.0.0.3', service('10.0.0.3', { mode: 'leader', syncedFollowers: 2 })],
    [gone, service(gone, { port: 'refused', mode: null, epoch: null, serverId: null, ensemble: null })],
  ]);
}

function track(verdict: DigestTrack['verdict']): DigestTrack {
  return { count: 9, zxid: 1n, rises: 0, growths: 0, verdict };
}

function verdicts(
  services: Services,
  writeProbe = flowing,
  digests: DigestTracks = trackDigests(new Map(), services),
): Record<string, string> {
  const open = judge(expectation, services, writeProbe, digests).filter(
    (condition) => condition.state !== 'pass',
  );
  return Object.fromEntries(
    open.map((condition) => [condition.code, condition.failureCode ?? condition.state]),
  );
}

/** The verdicts of a healthy ensemble, where these are known to have counted digest mismatches. */
function counted(...pairs: readonly (readonly [string, DigestTrack['verdict']])[]): Record<string, string> {
  const tracks = new Map(pairs.map(([address, verdict]) => [address, track(verdict)]));
  return verdicts(healthy(), flowing, tracks);
}

describe('judge', () => {
  test('passes every condition of a healthy ensemble', () => {
    expect(verdicts(healthy())).toEqual({});
  });

  const faults: readonly [string, string, Partial<ServiceObservation>, Record<string, string>][] = [
    [
      'waits for a member that has not finished its sync',
      '10.0.0.1',
      { mode: null, epoch: null },
      { 'all-serving': 'wait', 'same-epoch': 'wait' },
    ],
    [
      'alarms at a member that refuses connections',
      '10.0.0.1',
      { mode: null, port: 'refused', epoch: null },
      { 'all-serving': 'wait', 'members-up': 'member-down', 'same-epoch': 'wait' },
    ],
    [
      'alarms at two leaders',
      '10.0.0.1',
      { mode: 'leader', syncedFollowers: 1 },
      { 'one-leader': 'two-leaders', 'synced-followers': 'wait' },
    ],
    [
      'alarms at a removed member that answers',
      gone,
      { port: 'open' },
      { 'no-unexpected-server': 'unexpected-server' },
    ],
    [
      'alarms at more synced followers than there are members',
      '10.0.0.3',
      { mode: 'leader', syncedFollowers: 3 },
      { 'no-unexpected-server': 'unexpected-server' },
    ],
    [
      'waits for a follower that the leader does not count yet',
      '10.0.0.3',
      { mode: 'leader', syncedFollowers: 1 },
      { 'synced-followers': 'wait' },
    ],
    ['waits until all epochs are equal', '10.0.0.2', { epoch: 2 }, { 'same-epoch': 'wait' }],
    [
      'alarms at a server that runs under another id',
      '10.0.0.2',
      { serverId: 3 },
      { configuration: 'wrong-member' },
    ],
    [
      'alarms at a server that loaded another list',
      '10.0.0.2',
      { ensemble: ensemble.slice(0, 2) },
      { configuration: 'wrong-member' },
    ],
    [
      'waits while a digest mismatch can mean anything',
      '10.0.0.2',
      { digestMismatches: 1 },
      { digests: 'wait' },
    ],
    ['does not take an observer for a member', '10.0.0.2', { mode: 'observer' }, { 'all-serving': 'wait' }],
  ];
  test.each(faults)('%s', (_name, address, change, expected) => {
    const services = healthy();
    services.set(address, service(address, { ...services.get(address), ...change }));
    expect(verdicts(services)).toEqual(expected);
  });

  test('accepts that a 3.4 leader reports less', () => {
    const services = healthy();
    services.set('10.0.0.3', service('10.0.0.3', { mode: 'leader', ensemble: null, digestMismatches: null }));
    expect(verdicts(services)).toEqual({});
  });

  test('names only the members whose epoch differs', () => {
    const services = healthy();
    services.set('10.0.0.1', service('10.0.0.1', { epoch: 2 }));
    services.set('10.0.0.2', service('10.0.0.2', { epoch: null }));
    const condition = judge(expectation, services, flowing, new Map()).find(
      ({ code }) => code === 'same-epoch',
    );
    expect(condition?.seen).toBe('10.0.0.1 has 2, not 3; 10.0.0.2 reports none');
  });

  test('counts members that serve and need not', () => {
    const fewer = { ...expectation, serving: ['10.0.0.2', '10.0.0.3'] };
    const seen = judge(fewer, healthy(), flowing, new Map()).map((one) => [one.code, one.seen]);
    expect(Object.fromEntries(seen)).toMatchObject({ 'all-serving': '3 of 3', 'synced-followers': '2 of 2' });
    const removed = { ...fewer, lists: new Map([...fewer.lists].slice(1)) };
    expect(judge(removed, healthy(), flowing, new Map())[0]?.seen).toBe('2 of 2');
  });

  test('waits while no write is acknowledged, and raises an alarm if one is lost', () => {
    expect(verdicts(healthy(), { ...flowing, sinceLastWriteMs: 1500 })).toEqual({ writes: 'wait' });
    expect(verdicts(healthy(), { ...flowing, sinceLastWriteMs: null })).toEqual({ writes: 'wait' });
    expect(verdicts(healthy(), { ...flowing, held: 'too many nodes' })).toEqual({ writes: 'wait' });
    expect(verdicts(healthy(), { ...flowing, readsMissing: 1 })).toEqual({ writes: 'lost-writes' });
  });

  test('distinguishes different data from a constant count of mismatches', () => {
    expect(counted(['10.0.0.1', 'agrees'])).toEqual({});
    expect(counted(['10.0.0.1', 'agrees'], ['10.0.0.2', 'differs'])).toEqual({ digests: 'diverged' });
    expect(counted(['10.0.0.1', 'differs'], ['10.0.0.2', 'unknown'])).toEqual({ digests: 'wait' });
  });

  test('accepts a predicted silence', () => {
    const silent = new Map(
      [...healthy()].map(([address, one]) => [address, { ...one, mode: null, epoch: null }]),
    );
    const outage = { ...expectation, serving: [] };
    expect(
      judge(outage, silent, { ...flowing, sinceLastWriteMs: 9000 }, new Map()).map((one) => one.state),
    ).not.toContain('wait');
  });
});

/** The gate while the first member is silent. */
function withSilentMember(isStatusUnknown: boolean) {
  const lost = service('10.0.0.1', { port: 'silent', isStatusUnknown, mode: null, epoch: null });
  const services = healthy().set(lost.address, lost);
  return { services, conditions: judge(expectation, services, flowing, new Map()) };
}

test('a member behind a broken tunnel is not known, and only a silent one is down', () => {
  expect(withSilentMember(false).conditions.map(({ failureCode }) => failureCode)).toContain('member-down');
  const { services, conditions } = withSilentMember(true);
  expect(conditions.filter(({ state }) => state === 'alarm')).toEqual([]);
  expect(conditions.find(({ code }) => code === 'members-up')?.state).toBe('wait');
  expect(notMet('no end', conditions, services)).toMatchObject({
    responsible: 'operator',
    next: [expect.stringContaining('SSH connection to 10.0.0.1')],
  });
});
