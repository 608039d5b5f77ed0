import { expect, test } from 'vitest';
import { planFrom, zookeeperRequest } from '../../../../test/support/run-model/plan-request.js';
import { memberFinding } from '../../../engine/contract/member-checks.js';
import { problemsOf } from '../../../engine/observe/member-problems.js';
import { hostRemedy } from '../host-remedy.js';
import type { CheckedMember } from '../../member/read-server.js';
import { handshakeFindings, type RestartingMember } from './tls-after-restart.js';
import type { Handshake } from './read-certificates.js';

const presented = { kind: 'known', fingerprint: '', endsAt: '', secondsLeft: -1 } as const;
const good: Handshake = { kind: 'known', presented, isAccepted: 'yes', isTrusted: 'yes', distrust: '' };
const names = (size: number): readonly string[] => Array.from({ length: size }, (_, n) => `zk${n + 1}`);

/** zk1 leads. */
function voters(
  size: number,
  shake: (from: string, to: string) => Partial<Handshake>,
  more: Partial<RestartingMember> = {},
): readonly RestartingMember[] {
  return names(size).map((address) => ({
    member: {
      address,
      service: { mode: address === 'zk1' ? 'leader' : 'follower' },
      remedy: hostRemedy,
    } as unknown as CheckedMember,
    isRenewed: true,
    hasBadFiles: false,
    handshakes: new Map(
      names(size).flatMap((to) =>
        to === address ? [] : [[to, { ...good, ...shake(address, to) }] as const],
      ),
    ),
    ...more,
  }));
}

const expired =
  (...hosts: readonly string[]) =>
  (_: string, to: string): Partial<Handshake> => ({ isTrusted: hosts.includes(to) ? 'no' : 'yes' });

test.each([
  [3, [], ''],
  [3, ['zk1'], 'no-handshake'],
  [3, ['zk2'], 'no-handshake'],
  [3, ['zk2', 'zk3'], 'no-rejoin'],
  [3, ['zk1', 'zk2', 'zk3'], 'no-rejoin'],
  [5, ['zk2', 'zk3'], 'no-handshake'],
  [5, ['zk1', 'zk2'], 'no-rejoin'],
])('zk1 leads %i members, and %j present expired certificates: %s', (size, hosts, code) => {
  const commandOf = (host: string): string =>
    `succession apply --restart ${code === 'no-rejoin' ? '--allow-outage' : host}`;
  expect(handshakeFindings(voters(size, expired(...hosts)), size)).toMatchObject(
    hosts.map((host) => ({ code, host, repair: 'other', commands: [{ command: commandOf(host) }] })),
  );
});

test('the members that have not loaded the authority of zk2 restart before it', () => {
  const all = voters(3, (from) => ({ isAccepted: from === 'zk2' ? 'no' : 'yes' }));
  expect(handshakeFindings(all, 3)).toMatchObject(
    ['zk1', 'zk3'].map((host) => ({ code: 'no-handshake', host })),
  );
});

/** The same voters, of which `idle` run without serving. */
const withIdle = (
  all: readonly RestartingMember[],
  ...idle: readonly string[]
): readonly RestartingMember[] =>
  all.map((one) =>
    idle.includes(one.member.address)
      ? { ...one, member: { ...one.member, service: { ...one.member.service, mode: null } } }
      : one,
  );

test('a member that has restarted with a valid certificate waits for the others', () => {
  expect(handshakeFindings(withIdle(voters(3, expired('zk1', 'zk2')), 'zk3'), 3).at(-1)).toMatchObject({
    code: 'no-rejoin',
    host: 'zk3',
    seen: expect.stringContaining('a restart of zk1 and zk2') as string,
    commands: [{ command: 'succession apply --restart --allow-outage' }],
  });
});

test('without a quorum, no run is offered', () => {
  const findings = handshakeFindings(withIdle(voters(3, expired(...names(3))), ...names(3)), 3);
  expect(findings.map(({ code, commands }) => [code, commands])).toEqual(
    names(3).map(() => ['no-rejoin', undefined]),
  );
});

test('the refusal of a certificate with which a member has joined is no defect', () => {
  const all = voters(3, () => ({ isAccepted: 'no' }), { isRenewed: false });
  expect(handshakeFindings(all, 3)).toEqual([]);
});

test('no restart is offered for files that can’t work', () => {
  expect(handshakeFindings(voters(3, expired('zk1', 'zk2', 'zk3'), { hasBadFiles: true }), 3)).toEqual([]);
});

test.each([
  [3, [], []],
  [3, ['zk3'], [{ host: 'zk2', effect: 'no-start' }]],
  [5, ['zk3'], []],
])('before a step, only zk2 of %i members is examined, and %j have expired', (size, hosts, findings) => {
  expect(handshakeFindings(voters(size, expired(...hosts)).slice(1, 2), size)).toMatchObject(findings);
});

test.each([
  ['no-handshake', {}, ['zk3']],
  ['no-handshake', { restartFirst: ['zk3'] }, []],
  ['no-rejoin', {}, ['zk3']],
  ['no-rejoin', { restartTogether: true }, []],
  ['key-store', { restartTogether: true }, ['zk3']],
] as const)('while zk3 has %s, a restart of zk2 with %j is blocked by %j', (code, needed, blocking) => {
  const plan = planFrom({
    ...zookeeperRequest,
    current: [1, 2, 3].map((id) => ({ id, address: `zk${id}` })),
    leader: 'zk1',
    consents: { ...zookeeperRequest.consents, allowOutage: true },
    change: { kind: 'restart', members: ['zk2'], work: {} },
    ...needed,
  });
  const problems = problemsOf(plan, [memberFinding(code, 'zk3', 'seen', 'remedy')]);
  expect(problems.filter(({ kind }) => kind !== 'hint').map(({ host }) => host)).toEqual(blocking);
});
