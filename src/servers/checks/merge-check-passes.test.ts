import { expect, test } from 'vitest';
import type { CheckCode } from '../../engine/contract/check-codes.js';
import { unchecked, memberFinding } from '../../engine/contract/member-checks.js';
import {
  type CheckName,
  type CheckVerdict,
  notApplicable,
  verdictFrom,
  findingsIn,
  unreadVerdict,
} from '../../engine/contract/verdict.js';
import { type CheckPass, mergePasses, unreadIn, type MemberState } from './merge-check-passes.js';

const passed = verdictFrom([]);
const unread = unreadVerdict('no answer');

/** The verdict of one check for zk3, and for zk1. */
function look(check: CheckName, verdict: CheckVerdict, state: MemberState, ofOther = passed): CheckPass {
  return {
    dataCompared: 'digests',
    states: new Map([
      ['zk1', 'serves'],
      ['zk3', state],
    ]),
    verdicts: {
      [check]: new Map([
        ['zk1', ofOther],
        ['zk3', verdict],
      ]),
    },
  };
}

const found = (code: CheckCode) => verdictFrom([memberFinding(code, 'zk3', 'seen', 'repair it')]);
const joined = (first: CheckPass, second: CheckPass) => findingsIn(mergePasses(first, second).verdicts);
const newer = found('newer-data');

test.each([
  ['finds it too', look('history', newer, 'stopped'), newer],
  ['does not find it', look('history', passed, 'stopped'), passed],
  ['has not read another host', look('history', passed, 'stopped', unread), newer],
  ['has not read its host', look('history', unread, 'unknown'), newer],
  ['has seen no leader', look('history', notApplicable, 'stopped'), newer],
  [
    'could not make the check',
    look('history', verdictFrom([unchecked('newer-data', 'zk3', '', '')]), 'stopped'),
    newer,
  ],
])('a defect, if the other look %s', (_, other, { findings }) => {
  expect(joined(look('history', newer, 'stopped'), other)).toEqual(findings);
  expect(joined(other, look('history', newer, 'stopped'))).toEqual(findings);
});

test('a host that neither look has read does not keep a defect of another one', () => {
  expect(
    joined(look('history', newer, 'stopped', unread), look('history', passed, 'stopped', unread)),
  ).toEqual([]);
});

test.each([
  ['access', 'data-unwritable', passed, 1],
  ['space', 'disk-full', notApplicable, 1],
  ['peers', 'peer-unreachable', notApplicable, 0],
] as const)('a member dies between the looks: %s, %s', (check, code, later, count) => {
  expect(joined(look(check, found(code), 'serves'), look(check, later, 'stopped'))).toHaveLength(count);
});

test('equal counts of nodes do not refute different digests', () => {
  const counted = { ...look('same-data', passed, 'serves'), dataCompared: 'node-counts' } as const;
  expect(joined(look('same-data', found('data-differ'), 'serves'), counted)).toHaveLength(1);
});

test('a member counts as read if one look has read all', () => {
  const [blind, whole] = [look('access', unread, 'unknown'), look('access', passed, 'serves')];
  expect(
    [mergePasses(blind, whole), mergePasses(whole, blind), mergePasses(blind, blind)].map(unreadIn),
  ).toEqual([[], [], ['zk3']]);
});
