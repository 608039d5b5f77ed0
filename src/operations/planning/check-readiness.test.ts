import { expect, test } from 'vitest';
import {
  ensembleHint,
  hintNote,
  hostHint,
  hostProblem,
  notReady,
  sharedOnce,
} from '../../engine/contract/host-problem.js';
import { withConflicts } from './check-readiness.js';

test('a warning that hosts share stands once', () => {
  const hints = [
    ...['zk1', 'zk2', 'zk3'].map((host) => hostHint(host, 'runs an unknown Java', 'check it')),
    hostHint('zk2', 'runs an unknown Java', 'install one'),
    ensembleHint('The ensemble', 'is small', 'add a member'),
  ];
  expect(sharedOnce(hints).map(hintNote)).toEqual([
    'Each of zk1, zk2 and zk3 runs an unknown Java; check it.',
    'zk2 runs an unknown Java; install one.',
    'The ensemble is small; add a member.',
  ]);
});

test('a refusal names a problem once, with all its hosts', () => {
  const faults = [
    ...['zk1', 'zk2'].map((host) => hostProblem(host, 'has no Java', 'install one')),
    hostProblem('zk3', 'has an old Java', 'install one'),
  ];
  expect(notReady(faults, '')).toMatchObject({
    seen: ['zk1 and zk2: has no Java', 'zk3: has an old Java'],
    next: ['zk1, zk2 and zk3: install one'],
  });
});

test('the remedy of a warning in a refusal says to which warning it belongs', () => {
  const conflict = { isObstacle: false, release: '3.8.4', seen: 'From 3.8.4, …', remedy: 'give the right r' };
  const { next } = withConflicts(notReady([], ''), { findings: [], conflicts: [conflict] });
  expect(next).toEqual(['for the warning about ZooKeeper 3.8.4, give the right r']);
});
