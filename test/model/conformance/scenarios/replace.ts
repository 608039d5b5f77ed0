// Scenarios that replace a member: every position and leader, the runbook's example, and three members.

import type { Ensemble } from '../../../../src/model/ensemble.js';
import { members, type Scenario, steps } from './scenario.js';

const five = members('1:A 2:B 3:C 4:D 5:E');
const letters = ['A', 'B', 'C', 'D', 'E'] as const;

/** The new member F takes the id of one member, and the others keep theirs. The leader is updated last. */
const matrix: readonly Scenario[] = letters.flatMap((replaced, place) =>
  letters
    .filter((leader) => leader !== replaced)
    .map((leader): Scenario => {
      const followers = letters.filter((letter) => letter !== replaced && letter !== leader);
      const id = place + 1;
      return {
        name: `matrix-id${id}-leader${letters.indexOf(leader) + 1}`,
        about: `id ${id} of five goes to a new member, followers ascending, the leader last`,
        from: five,
        to: replacing(replaced),
        leader: letters.indexOf(leader) + 1,
        events: steps(
          `stop ${replaced}`,
          'install F',
          ...[...followers, leader].map((letter) => `update ${letter}`),
        ),
      };
    }),
);

const leaderReplaced: readonly Scenario[] = letters.map((replaced, place): Scenario => ({
  name: `leader-replaced-id${place + 1}`,
  about: 'the leader is the one that is replaced, the others ascending',
  from: five,
  to: replacing(replaced),
  leader: place + 1,
  events: steps(
    `stop ${replaced}`,
    'install F',
    ...letters.filter((letter) => letter !== replaced).map((letter) => `update ${letter}`),
  ),
}));

const otherOrders: readonly Scenario[] = [
  {
    name: 'replace-leader-first',
    about: 'id 2 of five, the leader updated before the followers',
    from: five,
    to: replacing('B'),
    leader: 5,
    events: steps('stop B', 'install F', 'update E', 'update A', 'update C', 'update D'),
  },
  {
    name: 'replace-new-member-last',
    about: 'id 2 of five, the new member installed when all servers know it',
    from: five,
    to: replacing('B'),
    leader: 5,
    events: steps('stop B', 'update A', 'update C', 'update D', 'update E', 'install F'),
  },
  {
    name: 'replace-install-before-stop',
    about: 'id 2 of five, the new member runs while the old holder of its id still does',
    from: five,
    to: replacing('B'),
    leader: 5,
    events: steps('install F', 'stop B', 'update A', 'update C', 'update D', 'update E'),
  },
  {
    name: 'replace-full-stop',
    about: 'id 2 of five, all servers stopped and started on the new list',
    from: five,
    to: replacing('B'),
    leader: 5,
    events: steps(
      'stop A + stop B + stop C + stop D + stop E',
      'update A + update C + update D + update E',
      'install F',
    ),
  },
];

/** A = 172.31.16.60, B = 172.31.18.152, C = 172.31.29.145, D = 172.31.29.82, E = 172.31.31.63, F = 172.31.22.240. */
const runbook = { from: five, to: members('1:A 2:B 3:F 4:C 5:D') };

const runbookReplacement: readonly Scenario[] = [
  {
    ...runbook,
    name: 'runbook-leader-keeps-id',
    about: 'two remaining members change id; the leader keeps its own and is last',
    leader: 1,
    // C and F both use id 3 towards B, and the last vote counts. B can miss a vote.
    race: true,
    events: steps('stop E', 'install F', 'update B', 'update C', 'update D', 'update A'),
  },
  {
    ...runbook,
    name: 'runbook-leader-renumbered',
    about: 'two remaining members change id, the leader (4 to 5) among them, and is last',
    leader: 4,
    race: true,
    events: steps('stop E', 'install F', 'update A', 'update B', 'update C', 'update D'),
  },
  {
    ...runbook,
    name: 'runbook-leader-renumbered-long-node-time',
    about: 'the same, each server down until the others have settled',
    leader: 4,
    events: steps('stop E', 'install F', ...down('A'), ...down('B'), ...down('C'), ...down('D')),
  },
  {
    ...runbook,
    name: 'runbook-leader-first',
    about: 'two remaining members change id; the leader keeps its own and goes first',
    leader: 1,
    race: true,
    events: steps('stop E', 'install F', 'update A', 'update B', 'update C', 'update D'),
  },
  {
    ...runbook,
    name: 'runbook-shift-order',
    about:
      'two remaining members change id, each into one just vacated, the new member after them, the leader last',
    leader: 1,
    events: steps('stop E', 'update D', 'update C', 'install F', 'update B', 'update A'),
  },
  {
    ...runbook,
    name: 'runbook-shift-order-leader-renumbered',
    about: 'the same, but who leads is renumbered first',
    leader: 4,
    events: steps('stop E', ...down('D'), 'update C', 'install F', 'update A', 'update B'),
  },
  {
    ...runbook,
    name: 'runbook-full-stop',
    about: 'two remaining members change id while all servers are stopped',
    leader: 4,
    events: steps(
      'stop A + stop B + stop C + stop D + stop E',
      'update A + update B + update C + update D',
      'install F',
    ),
  },
];

/** Three members. Each is down until the others have settled. */
const threeMembers: readonly Scenario[] = (['A', 'B', 'C'] as const).map((replaced, place): Scenario => {
  const leader = replaced === 'C' ? 'B' : 'C';
  const follower = ['A', 'B', 'C'].find((letter) => letter !== replaced && letter !== leader) ?? '';
  return {
    name: `three-id${place + 1}`,
    about: `id ${place + 1} of three goes to a new member`,
    from: members('1:A 2:B 3:C'),
    to: members(['A', 'B', 'C'].map((l, i) => `${i + 1}:${l === replaced ? 'D' : l}`).join(' ')),
    leader: leader === 'C' ? 3 : 2,
    events: steps(`stop ${replaced}`, 'install D', ...down(follower), ...down(leader)),
  };
});

/** Replacements without faults. */
export const replacements: readonly Scenario[] = [
  ...runbookReplacement,
  ...threeMembers,
  ...otherOrders,
  ...leaderReplaced,
  ...matrix,
];

function replacing(replaced: string): Ensemble {
  return members(letters.map((letter, i) => `${i + 1}:${letter === replaced ? 'F' : letter}`).join(' '));
}

/** A slow update. */
function down(letter: string): readonly string[] {
  return [`stop ${letter}`, `update ${letter}`];
}
