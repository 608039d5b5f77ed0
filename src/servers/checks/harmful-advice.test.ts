import { expect, test } from 'vitest';
import { memberFinding, needsRebuild } from '../../engine/contract/member-checks.js';
import { rebuildRemedy } from '../member/read-server.js';
import { withoutHarmfulAdvice } from './harmful-advice.js';

test.each([
  ['has a write of its own', memberFinding('data-differ', 'zk1', '', 'keep its files'), false],
  ['has newer data', memberFinding('newer-data', 'zk1', '', 'keep its files'), false],
  ['only lacks writes', memberFinding('data-differ', 'zk1', '', rebuildRemedy('zk1')), true],
  ['is not the one that differs', memberFinding('data-differ', 'zk2', '', 'keep its files'), true],
])('the rebuild of a member with a hole in its log that %s', (_, other, isOffered) => {
  const hole = memberFinding('damaged-data', 'zk1', 'a gap', rebuildRemedy('zk1'));
  expect(withoutHarmfulAdvice([hole, other]).map(needsRebuild)).toEqual([isOffered, needsRebuild(other)]);
});
