import { expect, test } from 'vitest';
import { planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { memberFinding } from '../../engine/contract/member-checks.js';
import { problemsOf } from '../../engine/observe/member-problems.js';
import { electionPortFindings } from './network/election-port.js';
import type { CheckedMember } from '../member/read-server.js';

/** The ports 2181 and 3888, as in `/proc/net/tcp`. */
const [client, election] = ['00000000:0885', '00000000:0F30'];

test.each([
  [3, ['zk1'], 'election-port-closed'],
  [3, ['zk2'], 'election-port-closed'],
  [3, ['zk2', 'zk3'], 'no-rejoin'],
  [5, ['zk2', 'zk3'], 'election-port-closed'],
  [5, ['zk1', 'zk2'], 'no-rejoin'],
])('zk1 leads %i members, and %j have no election port: %s', (size, closed, code) => {
  const members = Array.from({ length: size }, (_, n) => `zk${n + 1}`).map(
    (address) =>
      ({
        address,
        service: { mode: address === 'zk1' ? 'leader' : 'follower' },
        settings: new Map(),
        host: { listens: closed.includes(address) ? [client] : [client, election] },
        ports: { electionPort: 3888 },
      }) as unknown as CheckedMember,
  );
  expect(electionPortFindings(members, size)).toMatchObject(closed.map((host) => ({ code, host })));
});

test.each([
  ['zk2', 'election-port-closed', []],
  ['zk2', 'no-rejoin', ['zk2']],
  ['zk2', 'old-address', []],
  ['zk1', 'old-address', ['zk2']],
] as const)('a restart of %s, while zk2 has %s, is blocked by %j', (member, code, blocking) => {
  const plan = planFrom({
    ...zookeeperRequest,
    current: [1, 2, 3].map((id) => ({ id, address: `zk${id}` })),
    leader: 'zk1',
    change: { kind: 'restart', members: [member], work: {} },
  });
  const problems = problemsOf(plan, [memberFinding(code, 'zk2', 'seen', 'remedy')]);
  expect(problems.filter(({ kind }) => kind !== 'hint').map(({ host }) => host)).toEqual(blocking);
});
