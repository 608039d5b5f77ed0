import { expect, test } from 'vitest';
import { nameCacheFindings } from './name-checks.js';
import type { PlainMember } from './plain-member.js';

const daySeconds = 86_400;
const forEver = { host: { options: ['-Dsun.net.inetaddr.ttl=-1'] } };

function member(address: string, changes: object): PlainMember {
  return {
    address,
    host: { options: [] },
    service: { mode: 'follower', version: '3.8.4' },
    observed: { stamp: null },
    peers: ['zk1', 'zk3'].map((host) => ({ address: host, host })),
    cache: { idAge: 30 * daySeconds, processAge: daySeconds },
    ...changes,
  } as unknown as PlainMember;
}

test.each([
  ['zk1 keeps addresses for ever', forEver, {}, ['old-address']],
  [
    'zk1 has a release that resolves names once',
    { service: { mode: 'leader', version: '3.4.6' } },
    {},
    ['old-address'],
  ],
  ['zk1 has the usual cache', {}, {}, []],
  ['zk1 lists an IP address', { ...forEver, peers: [{ address: 'zk3', host: '10.0.0.3' }] }, {}, []],
  [
    'zk1 has restarted since',
    { ...forEver, cache: { idAge: daySeconds, processAge: 60 } },
    {},
    ['names-cached'],
  ],
  ['the whole ensemble is new', { ...forEver, cache: { idAge: 900, processAge: 890 } }, {}, ['names-cached']],
  ['a run has written it', forEver, { observed: { stamp: 'run/1' } }, ['names-cached']],
])('zk3 got its myid 10 minutes ago, and %s', (_, ofFirst, ofThird, codes) => {
  const members = [
    member('zk1', ofFirst),
    member('zk3', { cache: { idAge: 600, processAge: 590 }, ...ofThird }),
  ];
  expect(nameCacheFindings(members)).toMatchObject(codes.map((code) => ({ code, host: 'zk1' })));
});
