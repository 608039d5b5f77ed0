import { expect, test } from 'vitest';
import type { ServiceObservation } from '../../model/server-report.js';
import type { Outcome, Platform } from '../contract/platform.js';
import { settingsFor } from '../contract/settings.js';
import { endStalledElection, successorWait } from './stalled-election.js';

type Role = 'leader' | 'follower' | 'electing' | 'stopped' | 'silent';
type Roles = Readonly<Record<string, Role>>;

function report(address: string, role: Role): ServiceObservation {
  return {
    address,
    version: null,
    port: role === 'stopped' ? 'refused' : role === 'silent' ? 'silent' : 'open',
    mode: role === 'leader' || role === 'follower' ? role : null,
    zxid: null,
    epoch: null,
    serverId: null,
    syncedFollowers: null,
    ensemble: null,
    leaderUptimeMs: null,
    digestMismatches: null,
    evidence: '',
  };
}

const unused = (): never => expect.unreachable();

/** zk1 is stopped. `rolesAt` has the others at each time of a constructed clock. `hanging` can't be restarted. */
function election(rolesAt: (nowMs: number) => Roles, hanging?: string) {
  const seen = { nowMs: 0, restarted: [] as string[] };
  const platform: Platform = {
    observeService: async (address) => report(address, rolesAt(seen.nowMs)[address] ?? 'stopped'),
    restartProcess: async (address): Promise<Outcome> => {
      if (address === hanging) return { kind: 'failed', reason: 'hangs', remedy: 'end it', evidence: [] };
      seen.restarted.push(address);
      return { kind: 'done', evidence: [] };
    },
    observeHost: unused,
    perform: unused,
    examine: unused,
    keepFiles: unused,
    furtherConditions: unused,
    roundTrip: unused,
    seeds: null,
    dependent: null,
  };
  const ports = {
    platform,
    settings: settingsFor(2000, 0),
    signal: new AbortController().signal,
    elapsedMs: () => seen.nowMs,
    sleep: async (ms: number) => void (seen.nowMs += ms),
  };
  return { ports, seen };
}

/** The restart of zk1. */
function restartOf(length: number, leader: string | null = 'zk1', canStall = true) {
  const members = Array.from({ length }, (_, index) => `zk${index + 1}`);
  const failureTolerance = Math.floor((members.length - 1) / 2) - 1;
  const server = { fenced: false, installed: true, holds: 'from' } as const;
  return {
    step: { kind: 'restart', host: 'zk1', serving: members, failureTolerance },
    stageState: { leader, servers: members.map((address) => ({ address, running: true, ...server })) },
    canStall,
  } as const;
}

async function wait(members: number, rolesAt: (nowMs: number) => Roles, hanging?: string) {
  const { ports, seen } = election(rolesAt, hanging);
  const obstacle = await successorWait(ports, restartOf(members))?.();
  return { mayStart: obstacle === null, ...seen };
}

test.each([
  ['the leader', restartOf(3), true],
  ['a follower', restartOf(3, 'zk2'), false],
  ['the leader of a release with the repair', restartOf(3, 'zk1', false), false],
  ['the leader of two, without which nobody elects', restartOf(2), false],
])('whether %s is held', (_, ahead, isHeld) => {
  expect(successorWait(election(() => ({})).ports, ahead) !== undefined).toBe(isHeld);
});

const stalled: Roles = { zk2: 'electing', zk3: 'electing' };
const served: Roles = { zk2: 'leader', zk3: 'follower' };

test('the former leader waits for the end of a stall', async () => {
  const end = await wait(3, (nowMs) => (nowMs < 22_000 ? stalled : served));
  expect(end).toEqual({ mayStart: true, nowMs: 22_000, restarted: [] });
});

test('the clients get as long as the election took', async () => {
  const end = await wait(3, (nowMs) => (nowMs <= 1000 ? stalled : served));
  expect(end).toEqual({ mayStart: true, nowMs: 2000, restarted: [] });
});

test('if the elected leader dies, its follower restarts first', async () => {
  const end = await wait(3, (nowMs) => (nowMs < 12_000 ? stalled : { zk3: 'electing' }));
  expect(end).toEqual({ mayStart: true, nowMs: 12_000, restarted: ['zk3'] });
});

test('of five, three that could elect are left alone', async () => {
  const three = { ...stalled, zk4: 'electing' } as const;
  const end = await wait(5, (nowMs) => (nowMs < 22_000 ? three : { ...three, ...served }));
  expect(end).toEqual({ mayStart: true, nowMs: 22_000, restarted: [] });
});

test('members that never elect restart first', async () => {
  expect(await wait(3, () => stalled)).toEqual({ mayStart: true, nowMs: 60_000, restarted: ['zk2', 'zk3'] });
});

test('a member that was not restarted keeps the former leader stopped', async () => {
  expect(await wait(3, () => ({ zk2: 'electing', zk3: 'silent' }), 'zk3')).toMatchObject({ mayStart: false });
});

test('a follower whose leader gives no answer is not restarted', async () => {
  const end = await wait(3, () => ({ zk2: 'silent', zk3: 'follower' }));
  expect(end).toMatchObject({ mayStart: false, restarted: [] });
});

test.each([
  ['an election without a result', null, 0, true, ['zk2', 'zk3']],
  ['a full stop', null, -1, true, []],
  ['a release with the repair', null, 0, false, []],
  ['an election that zk2 has won', 'zk2', 0, true, []],
])(
  'what restarts before a later step starts zk1: %s',
  async (_, leader, failureTolerance, canStall, restarted) => {
    const { ports, seen } = election(() => stalled);
    await endStalledElection(ports, restartOf(3, leader, canStall), { failureTolerance });
    expect(seen.restarted).toEqual(restarted);
  },
);

test('of five, a stopped follower also starts only after the running voters have restarted', async () => {
  const { ports, seen } = election(() => ({ ...stalled, zk4: 'electing' }));
  const { step, stageState, canStall } = restartOf(5, null);
  const servers = stageState.servers.map((server) => ({
    ...server,
    running: !['zk1', 'zk5'].includes(server.address),
  }));
  const ahead = {
    step: { ...step, kind: 'start', host: 'zk5' },
    stageState: { leader: null, servers },
    canStall,
  } as const;
  expect(await endStalledElection(ports, ahead, { failureTolerance: 0 })).toBeNull();
  expect(seen.restarted).toEqual(['zk2', 'zk3', 'zk4']);
});
