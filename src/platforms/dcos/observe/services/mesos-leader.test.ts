import { expect, test } from 'vitest';
import { mesosState } from './mesos-leader.js';

const master = (elected: boolean, hasRegistry: boolean) =>
  ({
    kind: 'answered',
    value: { elected, hasRegistry, registrar: { recovered: true, ensembleSize: 3 }, overlay: null },
  }) as const;
const without = (kind: 'refused' | 'silent' | 'forbidden') => ({ kind, reason: '' });

test.each([
  ['leads', master(true, true)],
  // Its own replica recovers alone, but it has no quorum to read the registry from.
  ['runs', master(true, false)],
  ['runs', master(false, false)],
  ['stopped', without('refused')],
  ['unknown', without('silent')],
  ['unknown', without('forbidden')],
])('a master counts as %s: %j', (state, answer) => {
  expect(mesosState(answer)).toBe(state);
});
