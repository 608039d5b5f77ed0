import { expect, test } from 'vitest';
import { plainPalette } from '../text/palette.js';
import { failureLines } from './failure-text.js';

test.each([
  [['zk3 leads'], ['  seen:', '    zk3 leads', '  expected: the task succeeds']],
  [[], ['  expected: the task succeeds']],
])('a failure has the heading "seen" only above evidence: %j', (seen, expected) => {
  const failure = {
    code: 'stop-all',
    responsible: 'cluster',
    message: 'a quorum serves again',
    seen,
    expected: 'the task succeeds',
    next: [],
  } as const;

  expect(failureLines(failure, plainPalette).slice(1, -1)).toEqual(expected);
});
