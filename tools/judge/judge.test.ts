import { expect, test } from 'vitest';
import { faultsOf, judge } from './judge.js';
import type { Ledger, ServedTree, ServedZnode } from './ledger.js';

const ledger: Ledger = {
  acknowledged: [
    { kind: 'create', path: '/a', value: 'c1', zxid: '0x1' },
    { kind: 'create', path: '/b', value: 'c2', zxid: '0x2' },
    { kind: 'set', path: '/b', value: 's3', zxid: '0x3' },
  ],
  unanswered: [{ path: '/a', value: 's4' }],
  pauses: [],
};
const a: ServedZnode = { value: 'c1', czxid: '0x1', mzxid: '0x1', version: 0 };
const b: ServedZnode = { value: 's3', czxid: '0x2', mzxid: '0x3', version: 1 };
const right = { '/a': a, '/b': b };
const withUnansweredSet = { ...right, '/a': { ...a, value: 's4', mzxid: '0x4', version: 1 } };

function trees(...each: readonly Record<string, ServedZnode>[]): readonly ServedTree[] {
  return each.map((znodes, index) => ({ kind: 'read', member: `zk${index + 1}`, znodes }));
}

test('a set without an answer may take effect or not, but on all members alike', () => {
  expect(faultsOf(judge(ledger, trees(right, right)))).toEqual([]);
  expect(faultsOf(judge(ledger, trees(withUnansweredSet, withUnansweredSet)))).toEqual([]);
  const verdict = judge(ledger, trees(right, withUnansweredSet));
  expect(verdict).toMatchObject({ lost: [], wrong: [], differing: ['/a'] });
  expect(faultsOf(verdict)).toHaveLength(1);
});

test('a write that all members lack is lost, although the trees are equal', () => {
  const verdict = judge(ledger, trees({ '/b': b }, { '/b': b }));
  expect(verdict).toMatchObject({
    lost: [{ write: { path: '/a' }, members: ['zk1', 'zk2'] }],
    differing: [],
  });
  expect(faultsOf(verdict)).toHaveLength(1);
});

test.each<readonly [string, Record<string, ServedZnode>, string]>([
  ['another value', { '/a': { ...a, value: 'c9' } }, 'c1'],
  ['a create at another zxid', { '/a': { ...a, czxid: '0x9' } }, 'c1'],
  ['a set that nobody sent', { '/a': { ...a, value: 's9', version: 1 } }, 'c1'],
  ['the value from before a set', { '/b': { ...b, value: 'c2', mzxid: '0x2', version: 0 } }, 's3'],
  ['a set at another zxid', { '/b': { ...b, mzxid: '0x9' } }, 's3'],
])('a member with %s is wrong', (_, changed, value) => {
  const verdict = judge(ledger, trees(right, { ...right, ...changed }));
  expect(verdict.wrong).toMatchObject([{ write: { value }, members: ['zk2'] }]);
  expect(faultsOf(verdict)).toHaveLength(2);
});

test('of two creates that got one name, the first is wrong', () => {
  const first = { kind: 'create', path: '/a', value: 'c0', zxid: '0x0' } as const;
  const twice = { ...ledger, acknowledged: [first, ...ledger.acknowledged] };
  expect(judge(twice, trees(withUnansweredSet)).wrong).toEqual([{ write: first, members: ['zk1'] }]);
});

test('a znode that only one member has is a difference', () => {
  expect(judge(ledger, trees(right, { ...right, '/c': a })).differing).toEqual(['/c']);
});

test('an unread tree, no tree and an empty ledger are no success', () => {
  const unread: ServedTree = { kind: 'unread', member: 'zk2', reason: 'no session' };
  expect(faultsOf(judge(ledger, [...trees(right), unread]))).toHaveLength(1);
  expect(faultsOf(judge(ledger, []))).toHaveLength(1);
  expect(faultsOf(judge({ ...ledger, acknowledged: [] }, trees(right)))).toHaveLength(1);
});
