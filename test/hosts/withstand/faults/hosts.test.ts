// Seeded faults during a run on real hosts. No rule breaks, and `resume` or `rollback` leads to a whole ensemble.
// @module-tag sweep

import { describe } from 'vitest';
import { seeds } from '../../../support/withstand/campaign.js';
import { members, spare } from '../../../support/withstand/rig/hosts.js';
import { testOnHosts } from '../../../support/withstand/rig/hosts-test.js';
import { attempt } from '../../../support/withstand/faults/attempt.js';
import { type Scenario, scenarioOf } from '../../../support/withstand/faults/scenario.js';

/** Tries that have found a fault. They are written out, because a new kind of fault changes the meaning of each seed. */
const found: Readonly<Record<string, Scenario>> = {
  '`resume` on a full disk does not call that bad input': {
    change: 'replace',
    member: members[1],
    faults: [
      {
        kind: 'disk of the operator full',
        host: members[2],
        variant: 48,
        record: 13,
        delayMs: 0,
        lastsMs: 9705,
      },
      { kind: 'disk of a host full', host: members[2], variant: 4, record: 2, delayMs: 539, lastsMs: 3266 },
      { kind: 'clock of a host stepped', host: spare, variant: 44, record: 4, delayMs: 250, lastsMs: 8782 },
    ],
    way: 'resume',
  },
  'a rollback stops no voter while a member with the old list waits to join': {
    change: 'replace',
    member: members[0],
    faults: [
      {
        kind: 'restarted with other files',
        host: members[2],
        variant: 53,
        record: 22,
        delayMs: 0,
        lastsMs: 8231,
      },
    ],
    way: 'rollback',
  },
};

describe('faults', () => {
  const seeded = seeds(0, 12).map((seed) => [`seed ${seed}`, scenarioOf(seed)] as const);
  testOnHosts('Faults: real hosts', [...Object.entries(found), ...seeded], attempt);
});
