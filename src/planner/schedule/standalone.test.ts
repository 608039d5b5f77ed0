// From one server to three, also from the states that a crash or a reboot leaves.

import { expect, test } from 'vitest';
import type { ServerState } from '../../model/stage.js';
import { schedule } from './schedule.js';

const to = ['zk1', 'zk2', 'zk3'].map((address, index) => ({ id: index + 1, address }));
const empty = { holds: 'nothing', running: false, fenced: false, installed: false } as const;
const listed = (running: boolean) => ({ holds: 'to', running, fenced: false, installed: true }) as const;

type Server = Omit<ServerState, 'address'>;
const cases: readonly (readonly [string, Server, Server, string | null])[] = [
  ['the start', { ...listed(true), holds: 'from' }, empty, 'zk1'],
  ['zk1 is down with its old file', { ...listed(false), holds: 'from' }, empty, null],
  ['zk1 is down with the list', listed(false), empty, null],
  ['zk2 has ended, perhaps before it had the data', listed(true), listed(false), null],
  ['zk1 is down, and zk2 waits for it', listed(false), listed(true), null],
  ['both are down', listed(false), listed(false), null],
];

// zk2 and zk3 would be a quorum without data as soon as zk1 stalls. A stopped zk2 counts too, because a reboot starts it.
test.each(
  (['3.4.6', '3.5.4'] as const).flatMap((family) => cases.map((one) => [one[0], family, one] as const)),
)(
  '%s, rules of %s: zk3 gets a vote only after zk2 has served with zk1',
  (_, family, [, zk1, zk2, leader]) => {
    const servers = [zk1, zk2, empty].map((server, index) => ({ ...server, address: `zk${index + 1}` }));
    const stage = { from: to.slice(0, 1), to, fresh: ['zk2', 'zk3'], fullStop: false, family };
    const steps = schedule({ ...stage, servers, leader }) ?? [];
    const last = steps.findIndex(({ kind, host }) => kind === 'install' && host === 'zk3');
    expect(steps[last - 1]?.serving, steps.map(({ kind, host }) => `${kind} ${host}`).join()).toEqual([
      'zk1',
      'zk2',
    ]);
  },
);
