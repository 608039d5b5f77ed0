import { expect, test } from 'vitest';
import { familyOf } from '../model/family.js';
import { releaseRules, requestedReleases } from './stage-releases.js';
import { plainRestarts } from './work/stage-work.js';

test.each([
  ['3.4.8', ['3.4.8', '3.4.10', '3.8.0']],
  ['3.5.10', ['3.5.10', '3.4.10', '3.8.0']],
  ['3.4.14', ['3.4.14']],
])('among servers of 3.8.0 and 3.4.10, a plan for %s has the rules of %j', (zookeeper, expected) => {
  const versions = new Map(Object.entries({ zk1: '3.8.0', zk2: '3.4.10' }));
  expect(requestedReleases({ zookeeper, versions })).toEqual(expected);
});

test.each([
  ['3.4.10', '3.4.14', [], { from: true, to: false }],
  ['3.4.8', '3.4.10', [], { from: false, to: true }],
  ['3.4.8', '3.4.14', ['3.5.3'], { from: false, to: true }],
  ['3.4.14', '3.5.10', ['3.4.10'], undefined],
  ['3.5.3', '3.4.14', [], { from: true, to: false }],
])('in a round from %s to %s beside %j, who must not outlive a leader: %j', (from, to, others, expected) => {
  const work = { ...plainRestarts([]), how: { kind: 'upgrade', versions: { from, to } } } as const;
  expect(releaseRules(work, [from, ...others]).mustNotOutlive).toEqual(expected);
});

test('members of two families get the rules of both', () => {
  expect(releaseRules(plainRestarts([]), ['3.4.14', '3.8.0', '3.4.13'])).toEqual({
    family: familyOf('3.4.14'),
    otherFamilies: [familyOf('3.8.0')],
  });
});
