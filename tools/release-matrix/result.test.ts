import { expect, test } from 'vitest';
import { type Claim, outcomeOf, type Result } from './result.js';

const claim: Claim = {
  exitStatus: 0,
  failure: null,
  reportsLoss: false,
  status: { verdict: 'healthy', exitStatus: 0 },
  plannedPauseMs: 3000,
};
const right: Result = {
  claim,
  acknowledged: 100,
  faults: { served: [], restarted: [] },
  pausesMs: [5000, 3000],
  timesSlowed: 0,
};
const calm = { followers: 'calm' } as const;

test('the pauses of a calm cell may add up to twice the figure of the plan, and 2 s', () => {
  const longer = { ...right, pausesMs: [5000, 3001] };
  expect(outcomeOf(calm, right)).toBe('passed');
  expect(outcomeOf(calm, longer)).toBe('paused');
  expect(outcomeOf({ followers: 'slow' }, longer)).toBe('passed');
});

test.each(['served', 'restarted'])('a fault in the %s trees counts, whatever the program says', (when) => {
  const faults = { ...right.faults, [when]: ['1 writes lost'] };
  expect(outcomeOf(calm, { ...right, faults })).toBe('data');
  expect(outcomeOf(calm, { ...right, faults, claim: { ...claim, exitStatus: 4 } })).toBe('data');
});

test.each<Partial<Claim>>([
  { exitStatus: 4 },
  { exitStatus: null },
  { status: { verdict: 'failing', exitStatus: 3 } },
  { plannedPauseMs: null },
])('right data do not pass with %j', (change) => {
  expect(outcomeOf(calm, { ...right, claim: { ...claim, ...change } })).toBe('stopped');
});
