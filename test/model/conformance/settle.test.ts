// How long the harness of the real servers waits. The observations and the clock are constructed.

import { afterEach, expect, test, vi } from 'vitest';
import { settle } from '../../servers/conformance/settle.js';
import { standingOf, type Standing } from './judge.js';
import type { RealMoment } from './outcome.js';
import { members, steps } from './scenarios/scenario.js';

const three = members('1:A 2:B 3:C');
const scenario = {
  name: 'restart',
  about: 'a follower restarts',
  from: three,
  to: three,
  leader: 3,
  events: steps('restart A'),
};
const judge = (moment: RealMoment): Standing => standingOf([moment], scenario, '3.5.4', () => false);

interface Seen {
  readonly serving: readonly string[];
  readonly leaders: readonly string[];
  readonly silent?: string;
}

const complete: Seen = { serving: ['A', 'B', 'C'], leaders: ['C'] };
const withoutA: Seen = { serving: ['B', 'C'], leaders: ['C'] };

afterEach(() => {
  vi.restoreAllMocks();
});

test('awaits a server that joins long after the quiet time', async () => {
  expect(await settled(withoutA, complete)).toMatchObject({ ...complete, restless: false });
});

test('awaits a write through each serving member', async () => {
  expect(await settled({ ...complete, silent: 'A' }, complete)).toMatchObject({ silent: [] });
});

test.each([
  ['a server that never joins', withoutA],
  ['an election that never ends', { serving: [], leaders: [] }],
])('reports %s', async (_, seen) => {
  expect(judge(await settled(seen, seen))).toBe('unfinished');
});

test('does not wait until a forbidden leader is gone', async () => {
  expect(judge(await settled({ ...withoutA, leaders: ['B'] }, complete))).toBe('forbidden');
});

/** The servers show `first` for a minute, and then `later`. Each look at the clock takes three seconds. */
function settled(first: Seen, later: Seen): Promise<RealMoment> {
  const changeMs = 60_000;
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 3000));
  const seen = (): Seen => (now < changeMs ? first : later);
  const sampler = {
    get serving() {
      return seen().serving;
    },
    get leaders() {
      return seen().leaders;
    },
    get changedAt() {
      return seen() === first ? 0 : changeMs;
    },
    epochs: {},
    observing: [],
    starting: false,
    serves: (letter: string) => seen().serving.includes(letter),
    idleSince: () => 0,
  };
  return settle(
    {
      letters: complete.serving,
      servers: { awake: () => true, isSeed: () => false, heldBy: () => three },
      sampler,
      writers: { latestSent: (letter) => (seen().silent === letter ? 0 : now) },
    },
    { after: 'restart A', touched: ['A'], previous: undefined, last: false, judge },
  );
}
