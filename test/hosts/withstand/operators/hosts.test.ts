// Two operators on real hosts: one process changes the cluster, whatever happens to the holder of the lock.
// @module-tag long

import { describe } from 'vitest';
import { isSweep } from '../../../support/all-cases.js';
import { seeds } from '../../../support/withstand/campaign.js';
import { testOnHosts } from '../../../support/withstand/rig/hosts-test.js';
import { type Takeover, takeOver, takeoverOf } from '../../../support/withstand/operators/takeover.js';

const row = 'Two operators: real hosts';
/** The holder has checked its lock, and its next action would stop a member of the restored ensemble. */
const late = { holder: 'paused until the end', record: 'step-intent stop', way: 'rollback' } as const;
const early = { holder: 'paused for one action', way: 'resume' } as const;

const fixed: Readonly<Record<string, Takeover>> = {
  ...(isSweep && {
    'rivals are refused, and a holder that returns stops no member': {
      ...late,
      place: 'a copied folder',
      hasRivals: true,
    },
    'a holder that returns after minutes starts no second server with an id': {
      ...late,
      place: 'another machine with a second mount',
      record: 'step-intent install',
      pausedMs: 125_000,
    },
  }),
  // These two have found a fault. They are written out, because a new place changes the meaning of each seed.
  'a holder that returns does not start the seed again': {
    ...early,
    place: 'a copied folder',
    record: 'step-intent seed',
  },
  'a holder that returns does not spoil the ledger of its successor': {
    ...early,
    place: 'another machine with a second mount',
    record: 'step-intent install',
  },
};

describe('two operators', () => {
  const seeded = seeds(0, 12).map((seed) => [`seed ${seed}`, takeoverOf(seed)] as const);
  testOnHosts(row, [...Object.entries(fixed), ...seeded], takeOver);
});
