import { describe, expect, test } from 'vitest';
import { type Ensemble, sortedEnsemble } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { workOf } from '../../planner/work/stage-work.js';
import type { HostObservation, HostUnknown } from '../contract/observation.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { readRestartState } from './restart-state.js';
import type { StageContext } from './stage-reading.js';

const from: Ensemble = sortedEnsemble(['10.0.0.1', '10.0.0.2', '10.0.0.3']);
const to: Ensemble = sortedEnsemble(['10.0.0.1', '10.0.0.25', '10.0.0.3']);
const stage: Stage = {
  number: 1,
  kind: 'replace',
  method: 'restart',
  from,
  ensemble: to,
  renumbered: [],
  fresh: ['10.0.0.25'],
  fullStop: false,
  reason: '',
  steps: [],
};
const context: StageContext = {
  stage,
  work: workOf(stage),
  family: '3.5.4',
  stamp: 'run/1',
  openHosts: [],
  reseeds: [],
  loaded: [],
  begun: true,
};

function host(address: string, extra: Partial<HostObservation> = {}): HostObservation {
  return {
    kind: 'observed',
    address,
    running: true,
    process: 'b/1/2000',
    enabled: true,
    start: 'unsupported',
    serverId: from.find((member) => member.address === address)?.id ?? null,
    ensemble: from,
    stamp: null,
    hasData: true,
    ...extra,
  };
}

function service(address: string, extra: Partial<ServiceObservation> = {}): ServiceObservation {
  const absent = {
    zxid: null,
    epoch: null,
    version: null,
    serverId: null,
    ensemble: null,
    syncedFollowers: null,
  };
  const figures = { leaderUptimeMs: null, digestMismatches: null };
  return { address, port: 'open', mode: 'follower', evidence: '', ...absent, ...figures, ...extra };
}

const bare = {
  running: false,
  process: null,
  enabled: false,
  serverId: null,
  ensemble: null,
  hasData: false,
};

/** The start of the stage, with changes to some hosts and services. */
function read(
  hosts: Readonly<Record<string, Partial<HostObservation>>> = {},
  services: Readonly<Record<string, Partial<ServiceObservation>>> = {},
  changes: Partial<StageContext> = {},
): unknown {
  const addresses = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.25'];
  const reading = readRestartState(
    { ...context, ...changes },
    {
      hosts: new Map(
        addresses.map((one) => [one, host(one, { ...(one === '10.0.0.25' ? bare : {}), ...hosts[one] })]),
      ),
      services: new Map(
        addresses.map((one) => [
          one,
          service(one, { mode: one === '10.0.0.3' ? 'leader' : 'follower', ...services[one] }),
        ]),
      ),
    },
  );
  if (reading.kind === 'refused') return reading.failure.code;
  return Object.fromEntries(
    reading.stageState.servers.map((one) => [
      one.address,
      [
        one.holds,
        one.running ? 'running' : 'down',
        one.fenced ? 'fenced' : '',
        one.installed ? 'installed' : 'bare',
      ]
        .filter(Boolean)
        .join(' '),
    ]),
  );
}

const members = {
  '10.0.0.1': 'from running installed',
  '10.0.0.2': 'from running installed',
  '10.0.0.3': 'from running installed',
};

describe('readRestartState', () => {
  test('reads the start of a stage', () => {
    expect(read()).toEqual({ ...members, '10.0.0.25': 'nothing down fenced bare' });
  });

  test('an outgoing member is fenced only if it is also disabled', () => {
    expect(read({ '10.0.0.2': { running: false } })).toMatchObject({ '10.0.0.2': 'from down installed' });
    expect(read({ '10.0.0.2': { running: false, enabled: false } })).toMatchObject({
      '10.0.0.2': 'from down fenced installed',
    });
  });

  test('a new member counts as installed only with the stamp of this stage', () => {
    const installed = {
      ...bare,
      running: true,
      process: 'b/1/3000',
      enabled: true,
      serverId: 2,
      ensemble: to,
      hasData: true,
    };
    expect(read({ '10.0.0.25': { ...installed, stamp: 'run/1' } })).toMatchObject({
      '10.0.0.25': 'to running installed',
    });
    expect(read({ '10.0.0.25': { ...installed, stamp: 'run/0' } })).toBe('leftover-data');
    expect(read({ '10.0.0.25': installed })).toBe('leftover-data');
  });

  test('an incomplete install is repeated', () => {
    const stamped = { '10.0.0.25': { ...bare, stamp: 'run/1' } };
    expect(read(stamped)).toMatchObject({ '10.0.0.25': 'nothing down fenced bare' });
    const written = { '10.0.0.25': { ...bare, stamp: 'run/1', enabled: true, serverId: 2, ensemble: to } };
    expect(read(written)).toMatchObject({ '10.0.0.25': 'nothing down bare' });
  });

  test('an updated member holds the new list when its process has read it', () => {
    expect(read({ '10.0.0.1': { ensemble: to } })).toMatchObject({ '10.0.0.1': 'to running installed' });
  });

  test('a member that runs, but could not start again, gets its files again, unless it leaves', () => {
    const hosts = new Map(from.map(({ address }) => [address, host(address, { start: 'blocked' })]));
    hosts.set('10.0.0.25', host('10.0.0.25', bare));
    const services = new Map([...hosts.keys()].map((one) => [one, service(one)]));
    const reading = readRestartState(
      { ...context, openHosts: ['10.0.0.1', '10.0.0.2'] },
      { hosts, services },
    );
    expect(reading).toMatchObject({ unwritten: ['10.0.0.1'] });
  });

  test('a list that changed after the start of the process is an incomplete update, or stops the run', () => {
    const halfway = { '10.0.0.1': { ensemble: to } };
    const loaded = [{ address: '10.0.0.1', process: 'b/1/2000', ensemble: from }];
    expect(read(halfway, {}, { loaded, openHosts: ['10.0.0.1'] })).toMatchObject({
      '10.0.0.1': 'from running installed',
    });
    expect(read(halfway, {}, { loaded })).toBe('unexpected-configuration');
    // In a rollback, the process still has the list to return to.
    const undone = [{ address: '10.0.0.1', process: 'b/1/2000', ensemble: to }];
    expect(read({}, {}, { loaded: undone, openHosts: ['10.0.0.1'] })).toMatchObject({
      '10.0.0.1': 'to running installed',
    });
    const behind = { '10.0.0.1': { isBehind: true } } as const;
    expect(read(behind)).toBe('unexpected-configuration');
  });

  test('a process that started after the change has read the list', () => {
    const restarted = { '10.0.0.1': { ensemble: to, process: 'b/2/1' } };
    const loaded = [{ address: '10.0.0.1', process: 'b/1/2000', ensemble: from }];
    expect(read(restarted, {}, { loaded })).toMatchObject({ '10.0.0.1': 'to running installed' });
  });

  test('the list that a process reports counts more than its file', () => {
    expect(read({ '10.0.0.1': { ensemble: to } }, { '10.0.0.1': { ensemble: from } })).toMatchObject({
      '10.0.0.1': 'from running installed',
    });
  });

  test('a member that is down is refused, unless a step works on it', () => {
    const down = { '10.0.0.1': { running: false, process: null } };
    expect(read(down)).toBe('member-down');
    expect(read(down, {}, { openHosts: ['10.0.0.1'] })).toMatchObject({ '10.0.0.1': 'from down installed' });
    expect(read(down, {}, { stage: { ...stage, fullStop: true } })).toMatchObject({
      '10.0.0.1': 'from down installed',
    });
    expect(read(down, {}, { stage: { ...stage, fullStop: true }, begun: false })).toBe('member-down');
  });

  test('an unknown list, a wrong id and a missing file are refused', () => {
    expect(read({ '10.0.0.1': { ensemble: from.slice(0, 2) } })).toBe('unexpected-configuration');
    expect(read({ '10.0.0.1': { serverId: 3 } })).toBe('unexpected-configuration');
    expect(read({ '10.0.0.1': { ensemble: null } })).toBe('unexpected-configuration');
  });

  test('two leaders are refused', () => {
    expect(read({}, { '10.0.0.1': { mode: 'leader' } })).toBe('two-leaders');
  });
});

describe('where a restart replaces the host', () => {
  const [first = '', second = '', third = ''] = from.map(({ address }) => address);
  const restart: Stage = { ...stage, kind: 'restart', ensemble: from, fresh: [], restarts: [first] };
  const stopped = {
    kind: 'unknown',
    address: first,
    obstacle: 'stopped',
    reason: '',
    isHeld: false,
  } as const;
  const stateWith = (found: HostObservation | HostUnknown, changes: Partial<StageContext> = {}) => {
    const hosts = new Map(
      [first, second, third].map((address) => [address, address === first ? found : host(address)]),
    );
    const services = new Map([second, third].map((address) => [address, service(address)]));
    const work = workOf(changes.stage ?? restart);
    const reading = readRestartState({ ...context, stage: restart, work, ...changes }, { hosts, services });
    return reading.kind === 'refused' ? reading.failure.code : reading.stageState.servers[0];
  };
  const afterStep = { openHosts: [first], replaced: new Map([[first, 'a']]) };

  test.each([
    ['from', 'a', false],
    ['to', 'b', false],
    ['from', 'b', true],
  ])('it holds %s with the instance %s, outdated: %s', (holds, id, isOutdated) => {
    expect(stateWith(host(first, { instance: { id, isOutdated } }), afterStep)).toMatchObject({ holds });
  });

  test('a stopped one with unknown files still needs its step, and stops the run if no step explains it', () => {
    const found = { ...stopped, instance: { id: 'b', isOutdated: false } };
    expect(stateWith(found, afterStep)).toMatchObject({
      running: false,
      fenced: false,
      installed: true,
      holds: 'from',
    });
    expect(stateWith(found)).toBe('member-down');
    expect(stateWith(found, { ...afterStep, stage })).toBe('host-unknown');
  });
});

test.each([true, false])(
  'a member with a fixed server list gets a seed only while it serves: %s',
  (running) => {
    const rebuilt = '10.0.0.1';
    const addresses = from.map(({ address }) => address);
    const isDown = (address: string): boolean => address === rebuilt && !running;
    const reading = readRestartState(
      {
        ...context,
        stage: { ...stage, ensemble: from, fresh: [rebuilt] },
        seeds: { planned: [rebuilt], stamp: context.stamp, started: [] },
      },
      {
        hosts: new Map(
          addresses.map((one) => [one, host(one, { hasFixedList: true, running: !isDown(one) })]),
        ),
        services: new Map(
          addresses.map((one) => [one, service(one, isDown(one) ? { port: 'refused', mode: null } : {})]),
        ),
      },
    );
    expect(reading.kind === 'state' && reading.stageState.seeds).toEqual(running ? [rebuilt] : undefined);
  },
);
