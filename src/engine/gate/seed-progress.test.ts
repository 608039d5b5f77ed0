import { expect, test } from 'vitest';
import type { ServiceObservation } from '../../model/server-report.js';
import type { SeedObservation } from '../contract/observation.js';
import { hasReceived, pollSeeds, seeded, seedFailure, trackSeed } from './seed-progress.js';

const copying: SeedObservation = {
  running: true,
  connection: { kind: 'connected', id: 'first' },
  receivedBytes: 200e6,
  totalBytes: 1000e6,
  logs: [],
  refusal: null,
};
const first = trackSeed(undefined, { ...copying, receivedBytes: 0 }, 0);

test('a copy shows its size, its rate and the time that is left', () => {
  const tracks = new Map([['b', trackSeed(first, copying, 10_000)]]);
  expect(seeded(['b'], new Map(), tracks)).toMatchObject({
    state: 'wait',
    seen: 'b: 200 of about 1000 MB, 20.0 MB/s, 40.0 s left',
  });
});

/** What a copy shows that has received nothing after this. */
function stillAt(receivedBytes: number): string {
  const moved = trackSeed(first, { ...copying, receivedBytes }, 10_000);
  const still = trackSeed(moved, { ...copying, receivedBytes }, 40_000);
  return seeded(['b'], new Map(), new Map([['b', still]])).seen;
}

test('a copy that stops shows for how long; a complete one does not, because the server writes it to its disk', () => {
  expect(stillAt(200e6)).toBe('b: 200 of about 1000 MB, nothing received for 30 s');
  expect(stillAt(999.9e6)).toBe('b: 1000 of about 1000 MB');
});

test('the limit of the gate counts from the last progress, but not from another attempt or from new writes', () => {
  const moved = trackSeed(first, copying, 10_000);
  expect(moved.movedAt).toBe(10_000);
  expect(trackSeed(moved, copying, 20_000).movedAt).toBe(10_000);
  expect(trackSeed(moved, { ...copying, receivedBytes: 100e6 }, 20_000).movedAt).toBe(10_000);
  const whole = trackSeed(moved, { ...copying, receivedBytes: 1000e6 }, 20_000);
  expect(trackSeed(whole, { ...copying, receivedBytes: 1100e6 }, 30_000).movedAt).toBe(20_000);
});

test('a server that the leader refuses again and again makes no progress, although it receives bytes', () => {
  const attempts: readonly SeedObservation['connection'][] = [
    { kind: 'searching' },
    { kind: 'connected', id: 'second' },
    { kind: 'connected', id: 'third' },
  ];
  const last = attempts.reduce(
    (track, connection, index) =>
      trackSeed(track, { ...copying, connection, receivedBytes: (index + 1) * 50e3 }, (index + 1) * 2000),
    first,
  );
  expect(last.movedAt).toBe(0);
});

test('data that grow after a complete copy are no progress', () => {
  const whole = trackSeed(first, { ...copying, receivedBytes: 1200e6 }, 10_000);
  expect(trackSeed(whole, { ...copying, receivedBytes: 1300e6 }, 20_000, 1001e6).movedAt).toBe(10_000);
});

test('the size is that of all data, where the newest snapshot has only a part of them', () => {
  const early = { ...copying, totalBytes: 1e6 };
  const tracks = new Map([['b', trackSeed(first, early, 10_000, 1000e6)]]);
  expect(tracks.get('b')?.movedAt).toBe(10_000);
  expect(seeded(['b'], new Map(), tracks).seen).toBe('b: 200 of about 1000 MB, 20.0 MB/s, 40.0 s left');
});

test('a server that has ended is an alarm', () => {
  const tracks = new Map([['b', trackSeed(first, { ...copying, running: false }, 10_000)]]);
  expect(seeded(['b'], new Map(), tracks)).toMatchObject({ state: 'alarm', failureCode: 'seed-failed' });
});

test('a server that finds no leader for 30 s is an alarm, but not while it reads its own data', () => {
  const alone: SeedObservation = { ...copying, connection: { kind: 'searching' }, receivedBytes: null };
  const stateAt = (at: number, isUp: boolean): string => {
    const before = trackSeed(undefined, alone, 0, null, isUp);
    return seeded(['b'], new Map(), new Map([['b', trackSeed(before, alone, at, null, isUp)]])).state;
  };
  expect([stateAt(29_000, true), stateAt(30_000, true), stateAt(60_000, false)]).toEqual([
    'wait',
    'alarm',
    'wait',
  ]);
  const unknown = trackSeed(
    trackSeed(undefined, alone, 0),
    { ...alone, connection: { kind: 'unknown' } },
    60_000,
  );
  expect(seeded(['b'], new Map(), new Map([['b', unknown]])).state).toBe('wait');
});

test('a connection counts as received data only where the host does not count bytes', () => {
  const tracks = [0, 1, null].map((receivedBytes) => trackSeed(undefined, { ...copying, receivedBytes }, 0));
  expect(tracks.map(hasReceived)).toEqual([false, true, true]);
});

test('without a count of bytes, the first connection is progress while it lasts', () => {
  const unknown = { ...copying, receivedBytes: null };
  const begun = trackSeed(
    trackSeed(undefined, { ...unknown, connection: { kind: 'searching' } }, 0),
    unknown,
    10_000,
  );
  const lasting = trackSeed(begun, unknown, 60_000);
  expect(lasting.movedAt).toBe(60_000);
  expect(
    trackSeed(lasting, { ...unknown, connection: { kind: 'connected', id: 'second' } }, 90_000).movedAt,
  ).toBe(60_000);
});

test('a failure says why the members refuse the new one, and what helps', () => {
  const failure = {
    code: 'gate-limit',
    responsible: 'cluster',
    message: 'no leader',
    seen: [],
    expected: '',
    next: ['read the log'],
  } as const;
  const seed = { ...copying, logs: ['b: log'] };
  expect(seedFailure(failure, [seed])).toMatchObject({ seen: ['b: log'], next: ['read the log'] });
  const refusal = { cause: 'wrong certificate', remedy: 'replace it' };
  expect(seedFailure(failure, [{ ...seed, refusal }])).toMatchObject({
    code: 'seed-failed',
    message: 'no leader: wrong certificate',
    next: ['replace it. No member was changed'],
  });
});

const answer: ServiceObservation = {
  address: 'a',
  port: 'open',
  mode: 'leader',
  zxid: null,
  epoch: 1,
  version: null,
  serverId: 1,
  ensemble: null,
  syncedFollowers: null,
  leaderUptimeMs: null,
  digestMismatches: null,
  evidence: '',
};

test('a slow answer of a host is judged by the time at which it was asked', async () => {
  let [now, answerMs] = [0, 0];
  const observeSeed = async (): Promise<SeedObservation> => {
    now += answerMs;
    return {
      running: true,
      connection: { kind: 'searching' },
      receivedBytes: null,
      totalBytes: null,
      logs: [],
      refusal: null,
    };
  };
  const ports = {
    platform: { seeds: { observe: observeSeed, removeBeside: async () => undefined } },
    elapsedMs: () => now,
  };
  const services = new Map([['b', { ...answer, address: 'b', mode: null }]]);
  const sample = { copying: ['b'], leader: answer, services };
  const stop = new AbortController().signal;
  const atStart = await pollSeeds(ports, new Map(), sample, stop);
  [now, answerMs] = [25_000, 10_000];
  const second = await pollSeeds(ports, atStart, sample, stop);
  expect(seeded(['b'], services, second).state).toBe('wait');
  const third = await pollSeeds(ports, second, sample, stop);
  expect(seeded(['b'], services, third).state).toBe('alarm');
});
