import { expect, test } from 'vitest';
import type { Ensemble } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { HostObservation } from '../contract/observation.js';
import { judgeList, type StartedServer } from './wrong-list.js';

const listOf = (names: string): Ensemble =>
  names.split(' ').map((address, index) => ({ id: index + 1, address }));
const right = listOf('zk1 zk2 zk3');
const longer = listOf('zk1 zk2 zk3 zk4');
const renamed = listOf('zk1 b c');

/** How zk1, its host and the leader zk3 differ from an ensemble that zk1 has not joined yet. */
interface Case {
  readonly own?: Partial<ServiceObservation>;
  readonly leader?: Partial<ServiceObservation>;
  readonly host?: Partial<HostObservation>;
  readonly server?: Partial<StartedServer>;
  readonly followers?: readonly string[];
}

function report(address: string, given: Partial<ServiceObservation> = {}): [string, ServiceObservation] {
  const unknown = {
    mode: null,
    zxid: null,
    epoch: null,
    serverId: null,
    syncedFollowers: null,
    ensemble: null,
  };
  const figures = { version: null, leaderUptimeMs: null, digestMismatches: null };
  return [address, { address, port: 'open', evidence: '', ...unknown, ...figures, ...given }];
}

function verdict({ own, leader, host, server, followers = ['zk2'] }: Case): string {
  const process = { running: true, process: 'new', ages: { processSeconds: 60, listSeconds: 59 } };
  const files = { enabled: null, serverId: 1, ensemble: right, stamp: null, hasData: true };
  return judgeList(
    { address: 'zk1', lists: [right], hasFurtherLists: false, checkedProcess: 'old', ...server },
    { kind: 'observed', address: 'zk1', start: 'allowed', ...process, ...files, ...host },
    new Map([
      report('zk1', own),
      ...followers.map((address) => report(address, { mode: 'follower' })),
      report('zk3', { mode: 'leader', syncedFollowers: 1, ...leader }),
    ]),
  ).kind;
}

test.each<[string, Case]>([
  ['is standalone, whatever its file says', { own: { mode: 'standalone' } }],
  [
    'is a standalone seed, while the outgoing member still follows',
    {
      own: { mode: 'standalone' },
      leader: { syncedFollowers: 2 },
      server: { lists: [listOf('old zk2 zk3'), right], hasFurtherLists: true },
      followers: ['old', 'zk2'],
    },
  ],
  ['is about to be standalone', { own: { port: 'refused' }, host: { ensemble: [] } }],
  ['leads itself', { own: { mode: 'leader', ensemble: listOf('zk1') } }],
  ['follows in another ensemble', { own: { mode: 'follower', ensemble: renamed } }],
  ['follows with a further voter', { own: { mode: 'follower', ensemble: longer } }],
  ['elects with a further voter', { host: { ensemble: longer } }],
])('a server is stopped if it %s', (_, given) => expect(verdict(given)).toBe('wrong'));

test.each<[string, Case]>([
  ['it does not answer', { own: { port: 'silent' }, host: { ensemble: [] } }],
  ['its answer is of no use', { own: { isStatusUnknown: true }, host: { ensemble: [] } }],
  ['its file is unreadable', { host: { ensemble: null } }],
  [
    'it follows, and only its file is wrong',
    { own: { mode: 'follower' }, host: { ensemble: [] }, leader: { syncedFollowers: 2 } },
  ],
  ['its file has changed since a gate', { host: { ensemble: [], process: 'old' } }],
  [
    'its file has changed long after the start',
    { host: { ensemble: [], ages: { processSeconds: 60, listSeconds: 1 } } },
  ],
  [
    'its list has other names',
    { own: { mode: 'follower', ensemble: renamed }, leader: { syncedFollowers: 2 } },
  ],
  [
    'the leader does not count followers',
    { own: { mode: 'follower', ensemble: renamed }, leader: { syncedFollowers: null } },
  ],
  ['another program has answered', { own: { mode: 'standalone' }, leader: { syncedFollowers: 2 } }],
  ['the quorum needs it', { own: { mode: 'leader', ensemble: listOf('zk1 zk2') }, leader: { mode: null } }],
  ['it was the only member', { own: { mode: 'standalone' }, server: { lists: [listOf('zk1'), right] } }],
  [
    'it is being reconfigured',
    { own: { mode: 'follower', ensemble: longer }, server: { hasFurtherLists: true } },
  ],
])('a server keeps running if %s', (_, given) => expect(verdict(given)).not.toBe('wrong'));
