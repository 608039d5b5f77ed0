// The state of a stage by reconfiguration is found, and every other state is refused.

import { describe, expect, test } from 'vitest';
import type { Ensemble } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { workOf } from '../../planner/work/stage-work.js';
import type { HostObservation } from '../contract/observation.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { readReconfigureState } from './reconfigure-state.js';
import type { StageContext } from './stage-reading.js';

const from: Ensemble = [1, 2, 3].map((id) => ({ id, address: `zk${id}` }));
const to: Ensemble = [1, 3, 4].map((id) => ({ id, address: `zk${id}` }));
const between: Ensemble = [1, 2, 3, 4].map((id) => ({ id, address: `zk${id}` }));
const stage: Stage = {
  number: 1,
  kind: 'replace',
  method: 'reconfigure',
  from,
  ensemble: to,
  renumbered: [],
  fresh: ['zk4'],
  fullStop: false,
  reason: '',
  steps: [],
};

function host(address: string, given: Partial<HostObservation> = {}): HostObservation {
  return {
    kind: 'observed',
    start: 'unsupported',
    address,
    running: address !== 'zk4',
    process: 'b/1/1',
    enabled: true,
    serverId: Number(address.slice(2)),
    ensemble: from,
    listVersion: '0x100000000',
    stamp: null,
    hasData: true,
    ...given,
  };
}

function service(address: string, given: Partial<ServiceObservation> = {}): ServiceObservation {
  return {
    address,
    port: 'open',
    mode: address === 'zk3' ? 'leader' : 'follower',
    zxid: '0x1',
    epoch: 0,
    version: '3.8.0',
    serverId: null,
    ensemble: from,
    listVersion: '0x100000000',
    syncedFollowers: null,
    leaderUptimeMs: null,
    digestMismatches: null,
    evidence: '',
    ...given,
  };
}

function read(
  hosts: Readonly<Record<string, Partial<HostObservation>>> = {},
  services: Readonly<Record<string, Partial<ServiceObservation>>> = {},
  given: Partial<StageContext> = {},
): ReturnType<typeof readReconfigureState> {
  const context = {
    stage,
    work: workOf(stage),
    family: '3.5.4',
    stamp: 'run/1',
    openHosts: [],
    reseeds: [],
    loaded: [],
    begun: true,
    ...given,
  } as const;
  const names = ['zk1', 'zk2', 'zk3', 'zk4'];
  const off = { port: 'refused', mode: null, ensemble: null } as const;
  return readReconfigureState(context, {
    hosts: new Map(names.map((name) => [name, host(name, hosts[name])])),
    services: new Map(
      names.map((name) => [
        name,
        service(name, name === 'zk4' ? { ...off, ...services[name] } : services[name]),
      ]),
    ),
  });
}

function codeOf(reading: ReturnType<typeof readReconfigureState>): string {
  return reading.kind === 'refused' ? reading.failure.code : 'state';
}

const joined = { running: true, stamp: 'run/1' };

describe('the list in force', () => {
  test('is that of the leader', () => {
    const reading = read({ zk4: joined }, { zk3: { ensemble: between, listVersion: '0x100000003' } });
    if (reading.kind === 'refused') throw new Error(reading.failure.message);
    expect(reading.stageState).toMatchObject({ configuration: between, leader: 'zk3' });
    expect(reading.stageState.servers.map((one) => one.holds)).toEqual(['from', 'from', 'from', 'to']);
  });

  test.each([
    ['there is no leader', { mode: null }],
    ['the leader does not report it', { ensemble: null, listVersion: null }],
  ])('is the newest one on a disk if %s', (_, leader) => {
    const reading = read(
      { zk1: { ensemble: between, listVersion: '0x100000003' }, zk4: joined },
      { zk3: leader },
    );
    if (reading.kind === 'refused') throw new Error(reading.failure.message);
    expect(reading.stageState).toMatchObject({ configuration: between });
  });

  test('lacks a leader that has just removed itself', () => {
    const without: Ensemble = to.filter((member) => member.id !== 3);
    const reading = read(
      { zk4: joined },
      { zk3: { ensemble: [...without.slice(0, 1), { id: 2, address: 'zk2' }, ...without.slice(1)] } },
      { stage: { ...stage, ensemble: between.filter((member) => member.id !== 3) } },
    );
    if (reading.kind === 'refused') throw new Error(reading.failure.message);
    expect(reading.stageState.leader).toBeNull();
  });

  test.each([
    [
      'one that this run did not make',
      [{ id: 9, address: 'zk9' }, ...from].reverse(),
      'unexpected-configuration',
    ],
    ['one that lacks a member that stays', from.slice(1), 'unexpected-configuration'],
    ['a static one', from, 'not-as-planned'],
  ] as const)('is refused when it is %s', (_, ensemble, code) => {
    expect(
      codeOf(read({}, { zk3: { ensemble, listVersion: code === 'not-as-planned' ? '0x0' : '0x1' } })),
    ).toBe(code);
  });

  test('must be the first one before the stage has begun', () => {
    expect(codeOf(read({ zk4: joined }, { zk3: { ensemble: between } }, { begun: false }))).toBe(
      'unexpected-configuration',
    );
  });
});

describe('a server', () => {
  test('counts as installed after it joined; one that the run did not stop is refused', () => {
    expect(codeOf(read({ zk4: joined }))).toBe('state');
    // It has no vote yet: its step can be repeated.
    expect(codeOf(read({ zk4: { stamp: 'run/1', running: false } }))).toBe('state');
    expect(codeOf(read({ zk1: { running: false } }))).toBe('member-down');
    // An outgoing member can be dead already.
    expect(codeOf(read({ zk2: { running: false } }))).toBe('state');
  });

  test('that the run did not start must not run on a new member', () => {
    expect(codeOf(read({ zk4: { running: true, stamp: 'other/1' } }))).toBe('leftover-data');
  });

  test('two leaders are refused', () => {
    expect(codeOf(read({}, { zk1: { mode: 'leader' } }))).toBe('two-leaders');
  });
});
