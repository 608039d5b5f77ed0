import { expect, test } from 'vitest';
import { memberFinding, type MemberFinding, unchecked } from '../../engine/contract/member-checks.js';
import { confirmedFindings, type LookResult } from './two-looks.js';

const newer = memberFinding('newer-data', 'zk3', 'its disk is ahead', 'keep it');
const look = (findings: readonly MemberFinding[], more: Partial<LookResult> = {}): LookResult => ({
  checks: { isDeep: false, dataCompared: 'nothing', findings },
  unread: [],
  uncompared: [],
  ...more,
});

test.each([
  ['finds it too', look([newer]), [newer]],
  ['does not find it', look([]), []],
  ['has not read another host', look([], { unread: ['zk1'] }), []],
  ['has not read its host', look([], { unread: ['zk3'] }), [newer]],
  ['has seen no leader', look([], { uncompared: ['zk3'] }), [newer]],
  ['could not make the check', look([unchecked('newer-data', 'zk3', 'no answer', 'repeat')]), [newer]],
])('a defect, if the other look %s', (_, other, expected) => {
  expect(confirmedFindings(look([newer]), other)).toEqual(expected);
  expect(confirmedFindings(other, look([newer]))).toEqual(expected);
});
