// Scenarios in which the new member first copies the data as an unlisted observer.

import type { Ensemble } from '../../../../src/model/ensemble.js';
import { members, type Scenario, steps } from './scenario.js';

const from = members('1:A 2:B 3:C');

/** One of three members goes. The follower gets the new list before the leader. */
interface Replacement {
  readonly id: number;
  readonly outgoing: string;
  readonly follower: string;
  readonly leader: string;
  readonly to: Ensemble;
}

const replacements: readonly Replacement[] = [
  { id: 1, outgoing: 'A', follower: 'B', leader: 'C', to: members('1:D 2:B 3:C') },
  { id: 2, outgoing: 'B', follower: 'A', leader: 'C', to: members('1:A 2:D 3:C') },
  { id: 3, outgoing: 'C', follower: 'A', leader: 'B', to: members('1:A 2:B 3:D') },
];

const withFaults: readonly Scenario[] = replacements.flatMap(
  ({ id, outgoing, follower, leader, to }): readonly Scenario[] => {
    const common = { from, to, leader: leader === 'C' ? 3 : 2 };
    const roll = [`update ${follower}`, `update ${leader}`];
    return [
      {
        ...common,
        name: `seeded-id${id}-killed`,
        about: `id ${id} of three; the new member is killed while it writes its copy, and starts again`,
        events: steps('broken-seed D', 'seed D', `stop ${outgoing}`, 'update D', ...roll),
      },
      {
        ...common,
        name: `seeded-id${id}-far-behind`,
        about: `id ${id} of three; the new member misses more writes than a leader keeps in memory`,
        events: steps('seed D', 'stop D + write 600', `stop ${outgoing}`, 'update D', ...roll),
      },
      {
        ...common,
        name: `seeded-id${id}-outgoing-dies`,
        about: `id ${id} of three; the outgoing member dies while the new one copies the data`,
        events: steps(`seed D + crash ${outgoing}`, 'update D', ...roll),
      },
    ];
  },
);

const to = members('1:D 2:B 3:C');

/** Against rule: two of three servers start with old data while the only complete one is down. */
const instead: readonly Scenario[] = [
  {
    name: 'seed-has-the-writes',
    about: 'a seeded member and a stale one elect a leader: the seed has every write, so none is lost',
    from,
    to,
    leader: 3,
    events: steps('stop B + write 200', 'seed D', 'stop A + stop C', 'update D + update B', 'update C'),
  },
  {
    name: 'seed-lacks-the-writes',
    about: 'the same, but the seed stopped before the stale member did: the last writes are lost',
    from,
    to,
    leader: 3,
    events: steps(
      'seed D',
      'stop D + write 200',
      'stop B + write 200',
      'stop A + stop C',
      'update D + update B',
      'update C',
    ),
  },
];

/** Replacements with a seed. */
export const seeds: readonly Scenario[] = [...withFaults, ...instead];
