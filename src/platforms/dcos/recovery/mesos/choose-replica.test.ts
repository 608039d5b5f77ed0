import { expect, test } from 'vitest';
import { chooseReplica, keepsAgreed } from './choose-replica.js';
import type { ReplicaState } from './replica-state.js';

type Short = number | Exclude<ReplicaState['kind'], 'whole'>;

function stateOf(short: Short): ReplicaState {
  if (typeof short === 'number') return { kind: 'whole', position: short, proposal: 1 };
  return short === 'empty' ? { kind: short } : { kind: short, reason: short };
}

function fateOf(own: readonly Short[], kept?: Short) {
  return chooseReplica('registry', [
    ...(kept === undefined ? [] : [{ host: 'm1', backup: 'run', state: stateOf(kept) }]),
    ...own.map((short, index) => ({ host: `m${index + 1}`, state: stateOf(short) })),
  ]);
}

test.each<[readonly Short[], object]>([
  [['empty', 7, 'empty'], { kind: 'copied', host: 'm2', position: 7 }],
  [[5, 9, 'empty', 'empty', 'empty'], { kind: 'copied', host: 'm2' }],
  [[5, 5, 9], { kind: 'copied', host: 'm3' }],
  [[5, 'incomplete', 'empty'], { kind: 'copied', host: 'm1', unusable: [{ host: 'm2' }] }],
  [[9, 9, 5], { kind: 'stays', voters: ['m1', 'm2', 'm3'] }],
  [[9, 9, 'incomplete'], { kind: 'stays', unusable: [] }],
  [[9, 9, 'damaged'], { kind: 'stays', voters: ['m1', 'm2'], unusable: [{ host: 'm3' }] }],
  [['empty', 'empty', 'empty'], { kind: 'begins-empty', unusable: [] }],
  [['damaged', 'empty', 'empty'], { kind: 'begins-empty', unusable: [{ host: 'm1' }] }],
])('%j: %j', (own, fate) => {
  expect(fateOf(own)).toMatchObject(fate);
});

test('a backup counts only if it is ahead of all masters', () => {
  expect(fateOf([9, 9, 9], 5).kind).toBe('stays');
  expect(fateOf([9, 'empty', 'empty'], 9)).not.toHaveProperty('backup');
  expect(fateOf([3, 3, 3], 9)).toMatchObject({ kind: 'copied', backup: 'run' });
  expect(fateOf(['empty', 'empty', 'empty'], 5)).toMatchObject({ kind: 'copied', backup: 'run' });
});

test('after the stop, a log may have gained writes, but lost none', () => {
  const later: readonly Short[] = [11, 9, 7, 'damaged'];
  const kept = later.map((short) => keepsAgreed(fateOf([9, 9, 9]), fateOf([short, 'empty', 'empty'])));
  expect(kept).toEqual([true, true, false, false]);
});

const replicaOn = (host: string, kind: string, proposal: number) =>
  ({ host, state: { kind, position: 5, proposal, reason: '' } }) as Parameters<
    typeof chooseReplica
  >[1][number];

test.each([
  [[replicaOn('a', 'whole', 1), replicaOn('b', 'whole', 2)], 'b'],
  [[replicaOn('a', 'incomplete', 2), replicaOn('b', 'whole', 1)], 'b'],
])('at one position, the later proposal of a whole replica wins: %j', (replicas, host) => {
  const others = ['c', 'd'].map((one) => replicaOn(one, 'incomplete', 1));
  expect(chooseReplica('registry', [...replicas, ...others])).toMatchObject({ kind: 'copied', host });
});
