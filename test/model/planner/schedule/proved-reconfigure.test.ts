// Proves every reconfiguration that the scheduler plans, from its start and from intermediate states.

import { describe, expect, test } from 'vitest';
import { writtenLists } from '../../../support/proof-model/written-lists.js';
import {
  predictReconfigureStep,
  type ReconfigureState,
} from '../../../../src/planner/predict/reconfigure.js';
import { provedSchedule } from '../../../../src/planner/schedule/proved-schedule.js';

const letters = ['a', 'b', 'c', 'd', 'e'];

/** `1:a 2:b`, without the removed members and with these new ones, each with a new or a freed id. */
function target(size: number, without: readonly string[], come: readonly string[]): string {
  const staying = letters
    .slice(0, size)
    .flatMap((name, at) => (without.includes(name) ? [] : [`${at + 1}:${name}`]));
  return [...staying, ...come].join(' ');
}

/** Every kind of list change for this size. */
function changesOf(size: number): readonly (readonly [to: string, outgoingMember: string])[] {
  const last = letters[size - 1] ?? '';
  const pair = letters.slice(size - 2, size);
  return [
    [target(size, [], ['8:m']), last],
    [target(size, [], ['8:m', '9:n']), last],
    [target(size, [last], ['8:m']), last],
    ...(size > 2
      ? [[target(size, [last], []), last] as const, [target(size, [last], [`${size}:m`]), last] as const]
      : []),
    ...(size > 3 ? [[target(size, pair, []), last] as const] : []),
  ];
}

const cases = [2, 3, 4, 5].flatMap((size) =>
  changesOf(size).flatMap(([to, outgoingMember]) =>
    (size < 5 ? [outgoingMember, 'a', null] : [outgoingMember]).map((leader) => ({
      from: letters.slice(0, size).join(' '),
      to,
      leader,
      steps: '',
    })),
  ),
);

/** The states of a schedule, each with the remaining steps. */
function statesOf(stageState: ReconfigureState): readonly ReconfigureState[] {
  const found = provedSchedule(stageState, 1);
  expect(found.kind).toBe('proved');
  if (found.kind !== 'proved') return [];
  expect(found.proof.verdict).toBe('safe');
  expect(found.proof.states).toBeGreaterThan(found.steps.length);
  const stageStates: ReconfigureState[] = [];
  let now = stageState;
  for (const { kind, host } of found.steps) {
    now = predictReconfigureStep(now, kind, host).after;
    stageStates.push(now);
  }
  return stageStates;
}

describe('every change of a list of two to five', () => {
  test.each(cases)(
    '$from to $to, led by $leader, is proved under a fault, from its start and from its middle',
    (written) => {
      for (const stageState of statesOf(writtenLists(written))) {
        const found = provedSchedule(stageState, 1);
        expect(found.kind === 'proved' ? found.proof.verdict : found.kind).toBe('safe');
      }
    },
    120_000,
  );

  test('a list of one is never changed by reconfiguration', () => {
    expect(provedSchedule(writtenLists({ from: 'a b', to: '1:a', leader: 'a', steps: '' }), 1).kind).toBe(
      'none',
    );
  });
});

test('for a dead member of three, finds the first order that tolerates a further fault', () => {
  const found = provedSchedule(
    writtenLists({ from: 'a b c', to: '1:a 3:c 4:d', leader: 'c', steps: '', down: ['b'] }),
    1,
  );
  expect(
    found.kind === 'proved' ? found.steps.map(({ kind, host }) => `${kind} ${host}`).join(', ') : found.kind,
  ).toBe('join d, remove b, fence b, add d');
});
