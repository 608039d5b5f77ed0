// No advice stops or empties a member of another ensemble, or starts servers that have no data.

import { describe, expect, test } from 'vitest';
import {
  dcosRequest,
  edits,
  planFrom,
  zookeeperRequest,
} from '../../../test/support/run-model/plan-request.js';
import { emptyQuorumDanger } from '../../model/empty-servers.js';
import type { Ensemble } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { runFailures } from '../failures/run-failures.js';
import type { HostObservation } from '../contract/observation.js';
import { checkSnapshot } from './preflight.js';

const listOf = (...hosts: number[]): Ensemble =>
  hosts.map((host, index) => ({ id: index + 1, address: `10.0.0.${host}` }));
const [ours, theirs] = [listOf(1, 2, 3), listOf(5, 6, 7)];
const typo = '10.0.0.6';

type Seen = readonly [HostObservation, ServiceObservation];

function server(ensemble: Ensemble, address: string, mode: ServiceObservation['mode'], host = {}): Seen {
  const serverId = ensemble.find((member) => member.address === address)?.id ?? null;
  const running = mode !== null;
  const files = { serverId, ensemble, stamp: null, hasData: true, enabled: true };
  const figures = {
    zxid: null,
    epoch: 1,
    syncedFollowers: null,
    leaderUptimeMs: null,
    digestMismatches: null,
  };
  const port = running ? 'open' : 'refused';
  return [
    {
      kind: 'observed',
      start: 'unsupported',
      address,
      running,
      process: running ? 'p' : null,
      ...files,
      ...host,
    },
    { address, port, mode, serverId, ensemble: null, version: null, evidence: '', ...figures },
  ];
}

function snapshotWith(...others: Seen[]) {
  const members = ours.map(({ address, id }) => server(ours, address, id === 1 ? 'leader' : 'follower'));
  const all = [...members, ...others];
  return {
    hosts: new Map(all.map(([host]) => [host.address, host])),
    services: new Map(all.map(([, service]) => [service.address, service])),
  };
}

const replace = edits({ replace: [{ old: '10.0.0.3', new: typo }] });

describe.each([
  ['--replace', { ...zookeeperRequest, change: replace }],
  ['--add', { ...zookeeperRequest, change: edits({ add: [typo] }) }],
  [
    '--add-observer',
    { ...zookeeperRequest, change: edits({ observers: { add: [typo], promote: [], demote: [] } }) },
  ],
  ['--replace on DC/OS', { ...dcosRequest, change: replace }],
])('%s with a wrong name', (_, request) => {
  const failureWith = (seen: Seen) =>
    checkSnapshot(planFrom({ ...request, current: ours }), snapshotWith(seen));
  const others = '(10.0.0.5, 10.0.0.6, 10.0.0.7)';

  test.each([
    ['a follower', server(theirs, typo, 'follower'), `serves in another ensemble ${others}`],
    ['a leader', server(theirs, typo, 'leader'), `serves in another ensemble ${others}`],
    ['a stopped member', server(theirs, typo, null), `is a stopped member of another ensemble ${others}`],
    [
      'a member with other paths',
      server([], typo, 'follower', { running: false, hasData: false, ensemble: null }),
      'serves in an ensemble that it does not name',
    ],
  ])('%s is left alone', (__, seen, words) => {
    expect(failureWith(seen)).toMatchObject({ message: `${typo} ${words}`, next: ['check the name'] });
  });

  test.each([
    ['a standalone server', server([], typo, 'standalone')],
    ['a former member', server(listOf(1, 2, 6), typo, null)],
  ])('%s is cleared only if nobody uses it', (__, seen) => {
    expect(failureWith(seen)?.next).toEqual([expect.stringMatching(/^check the name\. Only if no/)]);
  });
});

test('a member that is down is to be started only if it has data', () => {
  const plan = planFrom({ ...zookeeperRequest, current: ours, change: replace });
  const adviceFor = (hasData: boolean) =>
    checkSnapshot(plan, snapshotWith(server(ours, '10.0.0.2', null, { hasData })))?.next[0];
  expect(adviceFor(true)).toMatch(/and start it$/);
  expect(adviceFor(false)).toMatch(/^do not start 10\.0\.0\.2/);
});

test.each(['member-down', 'no-schedule', 'refuted'] as const)('explain %s warns of empty servers', (code) => {
  expect(runFailures[code].remedy.join(' ')).toContain(emptyQuorumDanger);
});
