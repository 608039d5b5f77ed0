import { expect, test } from 'vitest';
import { mesosLeaderOf } from './mesos-leader.js';

const master = (elected: boolean, recovered = true) =>
  ({
    kind: 'answered',
    value: { elected, registrar: { recovered, ensembleSize: 3 }, overlay: null },
  }) as const;
const without = (kind: 'refused' | 'silent' | 'forbidden') => ({ kind, reason: '' });

test.each([
  ['elected', [master(true), without('silent')]],
  ['none', [master(false), without('refused')]],
  ['none', [master(true, false), master(false)]],
  ['none', []],
  ['unknown', [master(false), without('silent')]],
  ['unknown', [without('forbidden'), without('refused')]],
])('the leader is %s: %j', (leader, answers) => {
  expect(mesosLeaderOf(new Map(answers.map((answer, index) => [`m${index}`, answer])))).toBe(leader);
});
