// Scenarios that add or remove members: the runbook's example, and changes with and without new ids.

import { members, type Scenario, steps } from './scenario.js';

const three = members('1:A 2:B 3:C');

/** A = 172.31.27.182, B = 172.31.27.57, C = 172.31.31.133 (3 to 5), D = 172.31.30.129 (takes 3), E = 172.31.30.220. */
const shifting = { from: three, to: members('1:A 2:B 3:D 4:E 5:C') };

const shiftingExpansion: readonly Scenario[] = [
  {
    ...shifting,
    name: 'shifting-followers-first',
    about: 'the runbook: both new members, the followers, the leader',
    leader: 3,
    // While the new members sleep, the new side starts only when the old quorum ends. It loses as many writes, without
    // a split.
    race: true,
    events: steps('install D', 'install E', 'update A', 'update B', 'update C'),
  },
  {
    ...shifting,
    name: 'shifting-leader-first',
    about: 'both new members, the leader, the followers',
    leader: 3,
    race: true,
    events: steps('install D', 'install E', 'update C', 'update A', 'update B'),
  },
  {
    ...shifting,
    name: 'shifting-hold-back-leader-renumbered',
    about: 'one new member, the followers, the other new member, the leader, which is renumbered',
    leader: 3,
    race: true,
    events: steps('install D', 'update A', 'update B', 'install E', 'update C'),
  },
  {
    ...shifting,
    name: 'shifting-hold-back-last',
    about: 'one new member, the followers, the leader, which is renumbered, the other new member',
    leader: 3,
    race: true,
    events: steps('install D', 'update A', 'update B', 'update C', 'install E'),
  },
  {
    ...shifting,
    name: 'shifting-hold-back-leader-keeps-id',
    about: 'one new member, the followers, the other new member, the leader, which keeps its id',
    leader: 1,
    events: steps('install D', 'update B', 'update C', 'install E', 'update A'),
  },
  {
    ...shifting,
    name: 'shifting-shift-hold',
    about:
      'the renumbered one into the free id, then the new member into its old one, the leader keeps its id',
    leader: 1,
    events: steps('update C', 'install D', 'update B', 'update A', 'install E'),
  },
  {
    ...shifting,
    name: 'shifting-one-by-one',
    about: 'four members first, then five; who leads is renumbered twice',
    between: members('1:A 2:B 3:D 4:C'),
    leader: 3,
    race: true,
    events: steps(
      'install D between',
      'update A between',
      'update B between',
      'update C between',
      'install E',
      'update A',
      'update B',
      'update D',
      'update C',
    ),
  },
  {
    ...shifting,
    name: 'shifting-old-ones-first',
    about: 'all old ones, then the new members',
    leader: 3,
    events: steps('update A', 'update B', 'update C', 'install D', 'install E'),
  },
  {
    ...shifting,
    name: 'shifting-full-stop',
    about: 'all servers stopped and started on the new list, then the new members',
    leader: 3,
    events: steps('stop A + stop B + stop C', 'update A + update B + update C', 'install D + install E'),
  },
];

const staying = { from: three, to: members('1:A 2:B 3:C 4:D 5:E') };

const stayingExpansion: readonly Scenario[] = [
  {
    ...staying,
    name: 'staying-followers-first',
    about: 'both new members, the followers, the leader',
    leader: 3,
    events: steps('install D', 'install E', 'update A', 'update B', 'update C'),
  },
  {
    ...staying,
    name: 'staying-leader-first',
    about: 'both new members, the leader, the followers',
    leader: 3,
    race: true,
    events: steps('install D', 'install E', 'update C', 'update A', 'update B'),
  },
  {
    ...staying,
    name: 'staying-leader-first-long-node-time',
    about: 'the same, the leader down until the others have settled',
    leader: 3,
    // No split if the last proposal of C has reached only A or B (M.9).
    race: true,
    events: steps('install D', 'install E', 'stop C', 'update C', 'update A', 'update B'),
  },
  {
    ...staying,
    name: 'staying-hold-back',
    about: 'one new member, the followers, the other new member, the leader',
    leader: 3,
    // A new member with a low id waits for the others only on old versions.
    events: steps('install D', 'update A', 'update B', 'install E', 'update C'),
  },
  {
    ...staying,
    name: 'staying-hold-back-last',
    about: 'one new member, the followers, the leader, the other new member',
    leader: 3,
    events: steps('install D', 'update A', 'update B', 'update C', 'install E'),
  },
  {
    ...staying,
    name: 'staying-hold-back-leader-first',
    about: 'one new member, the leader, a follower, the other new member, the other follower',
    leader: 3,
    events: steps('install D', 'update C', 'update A', 'install E', 'update B'),
  },
  {
    ...staying,
    name: 'staying-one-by-one',
    about: 'four members first, then five, the leader last each time',
    between: members('1:A 2:B 3:C 4:D'),
    leader: 3,
    events: steps(
      'install D between',
      'update A between',
      'update B between',
      'update C between',
      'install E',
      'update A',
      'update B',
      'update C',
      'update D',
    ),
  },
  {
    ...staying,
    name: 'staying-old-ones-first',
    about: 'all old ones, then the new members',
    leader: 3,
    events: steps('update A', 'update B', 'update C', 'install D', 'install E'),
  },
  {
    ...staying,
    name: 'staying-full-stop',
    about: 'all servers stopped and started on the new list, then the new members',
    leader: 3,
    events: steps('stop A + stop B + stop C', 'update A + update B + update C', 'install D + install E'),
  },
];

const shrinking = { from: members('1:A 2:B 3:C 4:D 5:E'), to: three };

const reduction: readonly Scenario[] = [
  {
    ...shrinking,
    name: 'shrink-outgoing-members-stopped-first',
    about: 'five to three: both outgoing members stopped, then the followers, the leader last',
    leader: 3,
    events: steps('stop E', 'stop D', 'update A', 'update B', 'update C'),
  },
  {
    ...shrinking,
    name: 'shrink-outgoing-members-stopped-last',
    about:
      'five to three: two survivors updated while the outgoing members and the leader still are three of five',
    leader: 5,
    // The new side starts before the old quorum ends, or at that moment. It loses as many writes, with or without a
    // split.
    race: true,
    events: steps('update A', 'update B', 'update C', 'stop D', 'stop E'),
  },
  {
    ...shrinking,
    name: 'shrink-full-stop',
    about: 'all servers stop in the order of a plan, so only one of the three lacks the last writes',
    leader: 5,
    events: steps('stop D + stop A', 'stop B + stop E + stop C', 'update A + update B', 'update C'),
  },
  {
    ...shrinking,
    name: 'shrink-full-stop-staying-first',
    about: 'two of the three stop first and start first, without the last writes',
    leader: 5,
    events: steps('stop A + stop B', 'stop C + stop D + stop E', 'update A + update B', 'update C'),
  },
];

/** Changes of the size, without faults. */
export const resizings: readonly Scenario[] = [...shiftingExpansion, ...stayingExpansion, ...reduction];

export const lateVotes: Scenario = {
  ...staying,
  name: 'staying-late-votes',
  about: 'a follower misses writes and an election, and returns with the new list to both new members',
  leader: 2,
  race: true,
  events: steps('stop C', 'restart A', 'install D + install E', 'update C'),
};

export const unknownVoter: Scenario = {
  ...staying,
  name: 'staying-unknown-voter',
  about: 'C needs the vote of D to follow B; B does not know the id of D, so D can stay outside',
  leader: 3,
  events: steps('install D', 'update C', 'stop A', 'update A'),
};
