import { describe, expect, test } from 'vitest';
import { type DigestTracks, oddServers, trackDigests } from './digest-tracks.js';
import type { ServiceObservation } from '../../model/server-report.js';

type Sample = readonly [count: number | null, writes: number, mode?: 'follower' | null];

const address = '10.0.0.1';

function service([digestMismatches, writes, mode = 'follower']: Sample): ServiceObservation {
  const absent = { version: null, serverId: null, ensemble: null, syncedFollowers: null };
  const zxid = `0x3${writes.toString(16).padStart(8, '0')}`;
  const seen = {
    address,
    at: 0,
    port: 'open',
    mode,
    zxid,
    epoch: 3,
    evidence: '',
    digestMismatches,
  } as const;
  return { ...absent, ...seen, leaderUptimeMs: null };
}

/** What is known of the server after each sample; `-` where nothing is. */
function compiled(...samples: readonly Sample[]): readonly string[] {
  let tracks: DigestTracks = new Map();
  return samples.map((sample) => {
    tracks = trackDigests(tracks, new Map([[address, service(sample)]]));
    return tracks.get(address)?.verdict ?? '-';
  });
}

describe('a count of digest mismatches', () => {
  test('shows nothing if it is 0 or missing, or if the server does not serve', () => {
    expect(compiled([0, 1], [null, 2], [7, 3, null])).toEqual(['-', '-', '-']);
  });

  test('shows equal data if it is constant during three rises of the zxid', () => {
    expect(compiled([65, 1], [65, 2], [65, 3], [65, 4], [65, 5])).toEqual([
      'unknown',
      'unknown',
      'unknown',
      'agrees',
      'agrees',
    ]);
  });

  test('shows nothing while no write is applied', () => {
    expect(new Set(compiled([65, 1], [65, 1], [65, 1], [65, 1], [65, 1]))).toEqual(new Set(['unknown']));
  });

  test('shows different data after three rises', () => {
    expect(compiled([1, 1], [3, 3], [3, 3], [8, 8], [9, 9], [9, 9])).toEqual([
      'unknown',
      'unknown',
      'unknown',
      'unknown',
      'differs',
      'differs',
    ]);
  });

  test('shows equal data after a second sync in the same process', () => {
    const settled: readonly Sample[] = [
      [65, 1],
      [65, 2],
      [65, 3],
      [65, 4],
    ];
    expect(compiled(...settled, [90, 40], [90, 41], [90, 42], [90, 43]).at(-1)).toBe('agrees');
    expect(compiled(...settled, [0, 5], [12, 50]).at(-1)).toBe('unknown');
  });
});

test.each([
  ['zk1', 'leader follower follower', 'zk2 zk3'],
  ['zk2', 'leader follower follower', 'zk2'],
  ['zk2', 'leader follower', 'zk2'],
  ['zk2 zk3', 'leader follower follower follower follower', 'zk2 zk3'],
  ['zk1', 'leader follower follower observer', 'zk2 zk3 zk4'],
  ['zk4 zk1', 'observer follower follower leader', 'zk2 zk3'],
  ['zk3 zk4', 'leader follower observer observer', 'zk3 zk4'],
] as const)('%s is odd among %s if %s counts mismatches', (odd, modes, differing) => {
  const serving = modes.split(' ').map((mode, index) => ({ address: `zk${index + 1}`, mode }));
  expect(oddServers(differing.split(' '), serving as Parameters<typeof oddServers>[1]).join(' ')).toBe(odd);
});
