import { expect, test } from 'vitest';
import { SimulatedAgents } from '../../../../../test/support/dcos/simulated-agents.js';
import { tenThousandAgents } from '../../../../../test/support/dcos/ten-thousand-agents.js';
import { rolloutSchema } from '../../cluster-file.js';
import { countOf, rollOut } from './roll-out.js';

test('a percentage is rounded down', () => {
  const counts = [countOf('1%', 99), countOf('1%', 99, 1), countOf('0.57%', 10_000), countOf(7, 3)];
  expect(counts).toEqual([0, 1, 57, 7]);
});

test.each([0, -1, 1.5, '5', '101%', '%', 'many'])('the concurrency %s is refused', (concurrency) => {
  expect(rolloutSchema.safeParse({ concurrency }).success).toBe(false);
});

test.each([
  [{}, 1000, { minutes: 17, atOnce: 64 }],
  [{ concurrency: '10%', canary: 3 }, 100, { minutes: 13, atOnce: 10 }],
  [{ perZone: { attribute: 'rack', concurrency: '25%' } }, 120, { atOnce: 30, inRack: 10 }],
  [{ perZone: { attribute: 'misspelt', concurrency: 3 } }, 120, { atOnce: 3 }],
])('the settings %j for %i agents', async (rollout, count, expected) => {
  const fleet = new SimulatedAgents(count);
  const estimates: number[] = [];
  fleet.onProgress = (progress) => {
    if (progress.kind === 'agents' && progress.leftMs !== null) estimates.push(fleet.nowMs + progress.leftMs);
  };
  expect((await fleet.round(rollout))?.outcome.kind).toBe('done');
  expect({ minutes: fleet.nowMs / 60_000, atOnce: fleet.mostAtWork, inRack: fleet.mostInRack }).toMatchObject(
    expected,
  );
  if (count === 1000)
    expect(Math.max(...estimates.map((ms) => Math.abs(ms / fleet.nowMs - 1)))).toBeLessThan(0.1);
});

test.each([
  ['for five minutes after Mesos gave up an agent', null, 480_000],
  ['until that agent is back', 200_000, 320_000],
])('a round pauses %s', async (_, backAt, expectedMs) => {
  const fleet = new SimulatedAgents(3);
  // Earlier removals don't count.
  fleet.removals = 4;
  fleet.later(30_000, () => (fleet.removals += 1));
  if (backAt !== null) fleet.later(backAt, () => (fleet.removals -= 1));
  expect((await fleet.round({ concurrency: 1 }))?.outcome.kind).toBe('done');
  expect(fleet.nowMs).toBe(expectedMs);
});

test('no agent begins after an error, also if it comes during a pause', async () => {
  const agents = ['a', 'b'].map((address) => ({ address, role: null, attributes: {}, down: null }));
  const begun: string[] = [];
  const rolling = rollOut(agents, agents, undefined, {
    slots: () => 2,
    admits: () => new Promise((resolve) => setImmediate(resolve, true)),
    work: ({ address }) => {
      begun.push(address);
      return Promise.reject(new Error('full'));
    },
  });
  await expect(rolling).rejects.toThrow('full');
  expect(begun).toEqual(['a']);
});

test('a round pauses without a leader, and stops after half an hour', async () => {
  const fleet = new SimulatedAgents(3);
  fleet.onResult = () => (fleet.hasLeader = false);
  expect((await fleet.round())?.outcome.kind).toBe('failed');
  expect([fleet.results.length, fleet.nowMs]).toEqual([1, 1_860_000]);
});

test('10,000 agents with failures, slow hosts and a rack that is cut off', async () => {
  const end = await tenThousandAgents(1);
  expect(end).toMatchObject({ outcome: 'done', wrong: 0, mostAtWork: 64, mostInRack: 2, pausedMinutes: 5 });
  expect(end.done + end.failed + end.unknown).toBe(10_000);
  expect(end.harmed).toBeLessThanOrEqual(end.budget);
  // 10,000 × 71 s ÷ 64 are 185 minutes.
  expect(end.minutes).toBeLessThan(210);
  const [first = 0, last = Infinity] = end.heapMiB;
  expect(last - first).toBeLessThan(6);
}, 180_000);

test('of 10,000 agents, none begins after the budget is spent', async () => {
  const end = await tenThousandAgents(2, 0.1);
  expect(end).toMatchObject({ outcome: 'failed', wrong: 0, begunOverBudget: 0 });
  expect(end.harmed).toBeGreaterThan(end.budget);
  expect(end.harmed).toBeLessThanOrEqual(end.budget + 64);
}, 180_000);
