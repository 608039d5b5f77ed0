// Scenarios with faults: crashes and hangs during a change, lost disks, and servers that return with old data.

import { members, type Scenario, steps } from './scenario.js';

const three = members('1:A 2:B 3:C');
const staying = { from: three, to: members('1:A 2:B 3:C 4:D 5:E') };

const duringExpansion: readonly Scenario[] = [
  {
    ...staying,
    name: 'x5-followers-first-leader-crashes',
    about:
      'both new members run; the old leader crashes after the first update, and comes back on its old list',
    leader: 3,
    // If C needs long to start, B repeats its vote less often than C gives up as leader, and there is no split.
    race: true,
    events: steps('install D', 'install E', 'update A', 'crash C + start C', 'update B', 'update C'),
  },
  {
    ...staying,
    name: 'x5-followers-first-leader-hangs-briefly',
    about: 'the same, but it hangs until the others have acknowledged some writes without it',
    leader: 3,
    race: true,
    events: steps('install D', 'install E', 'update A', 'hang C + write 50 + wake C', 'update B', 'update C'),
  },
  {
    ...staying,
    name: 'x5-followers-first-leader-hangs',
    about: 'the same, but it hangs until the others have settled',
    leader: 3,
    race: true,
    events: steps('install D', 'install E', 'update A', 'hang C', 'wake C', 'update B', 'update C'),
  },
  {
    ...staying,
    name: 'x5-hold-back-leader-crashes',
    about:
      'one new member runs; the old leader crashes after the first update, and comes back on its old list',
    leader: 3,
    race: true,
    events: steps('install D', 'update A', 'crash C + start C', 'update B', 'install E', 'update C'),
  },
  {
    ...staying,
    name: 'x5-hold-back-leader-hangs',
    about: 'the same, but it hangs until the others have settled',
    leader: 3,
    // Most runs keep one leader. On 3.8.0, some split and lose writes, which the model allows.
    race: true,
    events: steps('install D', 'update A', 'hang C', 'wake C', 'update B', 'install E', 'update C'),
  },
  {
    ...staying,
    name: 'x1-acknowledged-by-new-members-only',
    about: 'new members follow a leader on the old list, the other old ones are dead, then come back alone',
    leader: 3,
    events: steps(
      'install D',
      'install E',
      'crash A + crash B',
      'write 100',
      'crash C + crash D + crash E',
      'start A + start B',
    ),
  },
];

const five = members('1:A 2:B 3:C 4:D 5:E');

const duringReplacement: readonly Scenario[] = [
  {
    name: 'e5a-id1-second-failure',
    about: 'id 1 died; while a follower is being updated another one is killed',
    from: five,
    to: members('1:F 2:B 3:C 4:D 5:E'),
    leader: 5,
    events: steps(
      'crash A',
      'install F',
      'stop B',
      'crash C',
      'update B',
      'update C',
      'update D',
      'update E',
    ),
  },
  {
    name: 'e5a-id5-second-failure',
    about: 'id 5 died; while a follower is being updated another one is killed',
    from: five,
    to: members('1:A 2:B 3:C 4:D 5:F'),
    leader: 4,
    events: steps(
      'crash E',
      'install F',
      'stop A',
      'crash B',
      'update A',
      'update B',
      'update C',
      'update D',
    ),
  },
  {
    name: 'replace-leader-crashes-half-way',
    about: 'id 2 of five; the leader crashes after the first update and comes back on its old list',
    from: five,
    to: members('1:A 2:F 3:C 4:D 5:E'),
    leader: 5,
    events: steps('stop B', 'install F', 'update A', 'crash E + start E', 'update C', 'update D', 'update E'),
  },
  {
    name: 'replace-follower-crashes-half-way',
    about: 'id 2 of five; a follower crashes after the first update and comes back on its old list',
    from: five,
    to: members('1:A 2:F 3:C 4:D 5:E'),
    leader: 5,
    events: steps(
      'stop B',
      'install F',
      'update A',
      'crash C',
      'start C',
      'update C',
      'update D',
      'update E',
    ),
  },
];

const sameThree = { from: three, to: three, leader: 3 };

const emptyDisks: readonly Scenario[] = [
  {
    ...sameThree,
    name: 'e5b-two-empty-one-full',
    about: 'two of three come back empty while the full one stays up',
    events: steps('stop A + stop B', 'wipe A + wipe B + start A + start B'),
  },
  {
    ...sameThree,
    name: 'e5b-two-empty-alone',
    about: 'two of three come back empty while the full one is down',
    events: steps('stop A + stop B + stop C', 'wipe A + wipe B + start A + start B', 'start C'),
  },
  {
    ...sameThree,
    name: 'e5b-two-empty-survivor-knows-later-epoch',
    about: 'the same after some elections, so that the full one has seen a later epoch',
    events: steps(
      'restart C',
      'restart B',
      'restart C',
      'stop A + stop B + stop C',
      'wipe A + wipe B + start A + start B',
      'start C',
    ),
  },
  {
    ...sameThree,
    name: 'e5b-one-empty-one-stale',
    about: 'an empty one and one that missed the last writes meet while the only full one is down',
    events: steps('stop A + write 200', 'stop B + stop C', 'wipe B + start A + start B', 'start C'),
  },
  {
    ...sameThree,
    name: 'e5b-control',
    about: 'one empty one, waited for, then the others restarted',
    events: steps('stop A + wipe A + start A', 'restart B', 'restart C'),
  },
];

const zombies: readonly Scenario[] = [
  {
    name: 'x3-zombie-low-id',
    about: 'id 1 of three was replaced; its old holder is switched on again',
    from: three,
    to: members('1:D 2:B 3:C'),
    leader: 3,
    events: steps('stop A', 'install D', 'update B', 'update C', 'start A'),
  },
  {
    name: 'x3-zombie-high-id',
    about: 'id 3 of three was replaced; its old holder is switched on again, counts, and is switched off',
    from: three,
    to: members('1:A 2:B 3:D'),
    leader: 2,
    events: steps(
      'stop C',
      // B must lead again. If it stopped first, A could have logged a proposal that B has not.
      'stop A',
      'update B + update A',
      'install D',
      'start C',
      'crash A + crash D',
      'write 100',
      'crash B + stop C',
      'start A + start D',
    ),
  },
  {
    name: 'x3-zombie-of-the-leader',
    about: 'id 3 of three was replaced, and its new holder leads; the old one is switched on again',
    from: three,
    to: members('1:A 2:B 3:D'),
    leader: 2,
    events: steps('stop C', 'install D', 'update A', 'update B', 'start C'),
  },
];

export const faults: readonly Scenario[] = [
  ...duringExpansion,
  ...emptyDisks,
  ...zombies,
  ...duringReplacement,
];
