import { describe, expect, test } from 'vitest';
import { host } from '../../../test/support/run-model/model-plans.js';
import { sortedEnsemble } from '../../model/ensemble.js';
import { simulatedService } from './platform.js';
import { inject, planFaults } from './faults.js';
import { randomFrom } from './random.js';
import { evenServers } from '../../../test/support/run-model/even-servers.js';
import type { SimulatedServers } from './servers.js';

const tickMs = 2000;
const ensemble = sortedEnsemble([host(1), host(2), host(3)]);

function servers(): SimulatedServers {
  return evenServers({ version: '3.8.0', ensemble, newMembers: [], leader: host(3) });
}

/** A fault after one second, on the running server at this position. */
function fault(kind: 'crash' | 'hang', place: number, lastsMs: number) {
  return { kind, atMs: 1000, share: place / 3, lastsMs };
}

describe('planFaults', () => {
  test('plans the requested number within the time span, and the same for the same seed', () => {
    const faults = planFaults(50, 60_000, randomFrom(5, 'faults'));
    expect(faults).toHaveLength(50);
    expect(planFaults(50, 60_000, randomFrom(5, 'faults'))).toEqual(faults);
    expect(Math.max(...faults.map((one) => one.atMs))).toBeLessThanOrEqual(60_000);
    expect(new Set(faults.map((one) => one.kind))).toEqual(new Set(['crash', 'hang']));
  });
});

describe('a crash', () => {
  test('of the leader causes an election, and the server returns as a follower', () => {
    const world = servers();
    inject(world, [fault('crash', 2, 3000)], tickMs);
    world.advance(1000);
    expect(world.leader).toBe(host(2));
    expect(simulatedService(world, host(3)).port).toBe('refused');
    world.advance(4000);
    expect(simulatedService(world, host(3)).mode).toBe('follower');
    expect(world.service.epoch).toBe(2);
  });

  test('is final if a step stops the server in the meantime', () => {
    const world = servers();
    inject(world, [fault('crash', 0, 3000)], tickMs);
    world.advance(2000);
    world.halt(host(1));
    world.advance(10_000);
    expect(world.server(host(1)).process).toBeNull();
  });
});

describe('a hang', () => {
  test('of the leader stops writes; after syncLimit another server leads, and the old leader returns as a follower', () => {
    const world = servers();
    inject(world, [fault('hang', 2, 20_000)], tickMs);
    world.advance(1500);
    expect(simulatedService(world, host(3))).toMatchObject({ port: 'silent', mode: null });
    expect(world.leader).toBe(host(3));
    expect(world.service.isWritable()).toBe(false);
    world.advance(10_500);
    expect(world.leader).toBe(host(2));
    expect(world.service.isWritable()).toBe(true);
    world.advance(12_000);
    expect(simulatedService(world, host(3)).mode).toBe('follower');
  });

  test('of a follower does not affect writes, and after a short hang it follows again', () => {
    const world = servers();
    inject(world, [fault('hang', 0, 4000)], tickMs);
    world.advance(2000);
    expect(world.service.isWritable()).toBe(true);
    expect(simulatedService(world, host(1)).mode).toBeNull();
    world.advance(4000);
    expect(simulatedService(world, host(1)).mode).toBe('follower');
    expect(world.service.epoch).toBe(1);
  });

  test('of the only follower that the quorum needs blocks all writes until it responds', () => {
    const world = servers();
    world.halt(host(2));
    inject(world, [fault('hang', 0, 4000)], tickMs);
    world.advance(2000);
    expect(world.service.isWritable()).toBe(false);
    world.advance(3000);
    expect(world.service.isWritable()).toBe(true);
  });
});
