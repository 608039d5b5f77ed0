import { expect, test } from 'vitest';
import type { SeedObservation } from '../contract/observation.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { lookAtSeeds } from './look-at-seeds.js';
import { seeded } from './seed-progress.js';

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
    return { running: true, connection: '', receivedBytes: null, totalBytes: null, logs: [], refusal: null };
  };
  const looker = { platform: { observeSeed }, elapsedMs: () => now };
  const services = new Map([['b', { ...answer, address: 'b', mode: null }]]);
  const seen = { open: ['b'], leader: answer, services };
  const stop = new AbortController().signal;
  const first = await lookAtSeeds(looker, new Map(), seen, stop);
  [now, answerMs] = [25_000, 10_000];
  const second = await lookAtSeeds(looker, first, seen, stop);
  expect(seeded(['b'], services, second).state).toBe('wait');
  const third = await lookAtSeeds(looker, second, seen, stop);
  expect(seeded(['b'], services, third).state).toBe('alarm');
});
