import { describe, expect, test } from 'vitest';
import { type Ensemble, sortedEnsemble } from '../../../../model/ensemble.js';
import type { MesosMasterReading } from '../../../../clients/mesos.js';
import type { GateMoment } from '../../../../engine/contract/platform.js';
import type { ServiceObservation } from '../../../../model/server-report.js';
import { judgeMasters, type MasterReadings, openGates } from './conditions.js';
import { dcosVersion, type DcosVersion } from '../../versions.js';

// Of five masters the last is replaced. Ids stay.
const [a, b, c, d, old, fresh] = [
  '10.0.0.1',
  '10.0.0.2',
  '10.0.0.3',
  '10.0.0.4',
  '10.0.0.5',
  '10.0.0.6',
] as const;
const from = sortedEnsemble([a, b, c, d, old]);
const to = sortedEnsemble([a, b, c, d, fresh]);

function version(text: string): DcosVersion {
  const known = dcosVersion(text);
  if (known === undefined) throw new Error(text);
  return known;
}

interface Master {
  readonly list: Ensemble;
  readonly mode: 'leader' | 'follower' | null;
  /** Exhibitor's list, if it is not `list`; null: no answer. */
  readonly exhibitor?: Ensemble | null;
  readonly mesos: Partial<MesosMasterReading> | null;
}

const recovered = { recovered: true, ensembleSize: null };
const behind = { recovered: false, ensembleSize: null };
const up = (mode: Master['mode'], list: Ensemble): Master => ({ list, mode, mesos: {} });
const gated = (mode: Master['mode'], list: Ensemble): Master => ({ list, mode, mesos: null });

function seen(
  dcos: string,
  masters: Readonly<Record<string, Master>>,
  more: {
    readonly host?: string;
    readonly elected?: readonly string[];
    readonly replicas?: number;
    readonly released?: readonly string[];
    readonly empty?: readonly string[];
  } = {},
): {
  readonly open: readonly string[];
  readonly states: Readonly<Record<string, string>>;
  readonly said: string;
  readonly stuck: readonly string[];
} {
  const entries = Object.entries(masters);
  const running = entries.map(([address]) => address);
  const moment: GateMoment = {
    expectation: {
      serving: entries.filter(([, { mode }]) => mode !== null).map(([address]) => address),
      running,
      stopped: [],
      lists: new Map(entries.map(([address, { list }]) => [address, list])),
      distrusted: [],
      startedEmpty: more.empty ?? [],
      host: more.host ?? null,
    },
    services: new Map(
      entries.map(([address, { mode }]) => [address, { address, mode } as unknown as ServiceObservation]),
    ),
  };
  const elected = more.elected ?? running.slice(0, 1);
  const readings: MasterReadings = {
    exhibitors: new Map(
      entries.map(([address, { list, exhibitor = list }]) => [
        address,
        exhibitor === null
          ? { kind: 'refused', reason: 'ECONNREFUSED' }
          : {
              kind: 'answered',
              value: {
                ensemble: exhibitor,
                serverId: exhibitor.find((member) => member.address === address)?.id ?? null,
              },
            },
      ]),
    ),
    masters: new Map(
      entries.map(([address, { mesos }]) => [
        address,
        mesos === null
          ? { kind: 'refused', reason: 'ECONNREFUSED' }
          : {
              kind: 'answered',
              value: {
                elected: elected.includes(address),
                hasRegistry: elected.includes(address),
                registrar: recovered,
                overlay: recovered,
                ...mesos,
              },
            },
      ]),
    ),
    released: more.released ?? [],
    replicas: { kind: 'read', count: more.replicas ?? running.length, addresses: [] },
  };
  const facts = version(dcos);
  const conditions = judgeMasters(facts, moment, readings);
  return {
    open: openGates(facts, moment),
    states: Object.fromEntries(conditions.map(({ code, state }) => [code, state])),
    stuck: conditions.flatMap(({ stuckLeader }) => stuckLeader ?? []),
    said: conditions.map((condition) => condition.seen).join(' | '),
  };
}

const settled = {
  [a]: up('leader', to),
  [b]: up('follower', to),
  [c]: up('follower', to),
  [d]: up('follower', to),
  [fresh]: up('follower', to),
};
const allPass = {
  'exhibitor-lists': 'pass',
  'mesos-logs': 'pass',
  'mesos-leader': 'pass',
  'mesos-replicas': 'pass',
};

describe('a replacement on 1.9.10 that keeps all ids', () => {
  test('before the change: all conditions apply', () => {
    expect(seen('1.9.10', settled)).toMatchObject({ open: [a, b, c, d, fresh], states: allPass });
  });

  test('after the stop of the old master: no service can start, so only a Mesos that runs is awaited', () => {
    const four = (master: (mode: Master['mode'], list: Ensemble) => Master) =>
      Object.fromEntries(
        [a, b, c, d].map((address) => [address, master(address === a ? 'leader' : 'follower', from)]),
      );
    const listsAndLogs = { 'exhibitor-lists': 'pass', 'mesos-logs': 'pass' };
    expect(seen('1.9.10', four(gated))).toMatchObject({ open: [] });
    expect(seen('1.9.10', four(gated)).states).toEqual(listsAndLogs);
    expect(seen('1.9.10', four(up)).states).toEqual({ ...listsAndLogs, 'mesos-leader': 'pass' });
    expect(seen('1.9.10', four(up), { elected: [] }).states['mesos-leader']).toBe('wait');
    const twoRun = { ...four(up), [c]: gated('follower', from), [d]: gated('follower', from) };
    expect(seen('1.9.10', twoRun, { elected: [] }).states).toEqual(listsAndLogs);
  });

  test('after the install: reports the Mesos of the new member, and does not wait for it', () => {
    const moment = {
      [a]: up('leader', from),
      [b]: up('follower', from),
      [c]: up('follower', from),
      [d]: up('follower', from),
      [fresh]: gated(null, to),
    };
    const { states, said } = seen('1.9.10', moment);
    expect(states['mesos-logs']).toBe('pass');
    expect(said).toMatch(new RegExp(`4 of 5 .*: ${fresh}`));
  });

  test('after the first update: does not wait for services that are blocked', () => {
    const moment = {
      [a]: up('leader', from),
      [b]: gated('follower', to),
      [c]: up('follower', from),
      [d]: up('follower', from),
      [fresh]: gated(null, to),
    };
    expect(seen('1.9.10', moment).states['mesos-logs']).toBe('pass');
  });

  test('when the new member serves: waits for both masters whose services can start', () => {
    const moment = {
      [a]: up('leader', from),
      [b]: gated('follower', to),
      [c]: up('follower', from),
      [d]: up('follower', from),
      [fresh]: { ...up('follower', to), mesos: { registrar: behind } },
    };
    const { open, states, said } = seen('1.9.10', moment);
    expect(open).toEqual([b, fresh]);
    expect(states).toEqual({ 'exhibitor-lists': 'pass', 'mesos-logs': 'wait', 'mesos-leader': 'pass' });
    expect(said).toMatch(new RegExp(`3 of 5 .*${b}: ECONNREFUSED; ${fresh}: registrar`));
  });
});

describe('with two dead masters, after a restart of a living one', () => {
  const empty = [b, fresh];
  const joined = {
    [a]: gated('follower', from),
    [b]: gated('follower', from),
    [c]: up('leader', from),
    [d]: up('follower', from),
    [fresh]: { ...up('follower', to), mesos: { registrar: behind } },
  };

  function logsWith(mesos: Master['mesos']): string | undefined {
    const rebuilt: Master = { list: to, mode: 'follower', mesos };
    return seen('1.13.9', { ...joined, [b]: rebuilt }, { empty }).states['mesos-logs'];
  }

  test('does not wait for a new member without a quorum of logs', () => {
    const { open, states, said } = seen('1.13.9', joined, { empty, elected: [] });
    expect(open).toEqual([fresh]);
    expect(states).toEqual({ 'exhibitor-lists': 'pass', 'mesos-logs': 'pass' });
    expect(said).toMatch(new RegExp(`2 of 5 .*: ${a}, ${b}, ${fresh}`));
  });

  test('waits when an updated master completes the quorum', () => {
    const upgraded = { ...joined, [a]: gated('follower', to) };
    expect(seen('1.13.9', upgraded, { empty, elected: [] }).states).toEqual({
      'exhibitor-lists': 'pass',
      'mesos-logs': 'wait',
      'mesos-leader': 'wait',
    });
  });

  test('a reinstalled master counts only after its log has recovered', () => {
    expect(logsWith(null)).toBe('pass');
    expect(logsWith({ registrar: recovered })).toBe('wait');
  });
});

describe('masters whose services can start', () => {
  const moment = {
    [a]: up('leader', to),
    [b]: up('follower', to),
    [c]: up('follower', to),
    [d]: gated(null, to),
    [fresh]: gated(null, to),
  };
  test.each([
    ['1.9.10', []],
    ['1.13.9', []],
    ['1.13.10', [a, b, c, d, fresh]],
    ['2.1.1', [a, b, c]],
  ])('on %s', (dcos, open) => {
    expect(seen(dcos, moment).open).toEqual(open);
  });
});

describe('conditions that do not pass', () => {
  test('an Exhibitor with a wrong list is an alarm, except on the host of the step', () => {
    const moment = { ...settled, [c]: { ...up('follower', to), exhibitor: from } };
    expect(seen('1.9.10', moment).states['exhibitor-lists']).toBe('alarm');
    expect(seen('1.9.10', moment, { host: c }).states['exhibitor-lists']).toBe('wait');
  });

  test('an Exhibitor that does not answer', () => {
    const moment = { ...settled, [c]: { ...up('follower', to), exhibitor: null } };
    expect(seen('1.9.10', moment).states['exhibitor-lists']).toBe('wait');
  });

  test('one master lacks the overlay log that others have', () => {
    const lacking = { ...settled, [d]: { ...up('follower', to), mesos: { overlay: null } } };
    expect(seen('1.9.10', lacking).states['mesos-logs']).toBe('wait');
    const none: Record<string, Master> = {};
    for (const [one, master] of Object.entries(settled)) none[one] = { ...master, mesos: { overlay: null } };
    expect(seen('1.9.10', none).states['mesos-logs']).toBe('pass');
  });

  test('no elected Mesos master, or two', () => {
    expect(seen('1.9.10', settled, { elected: [] }).states['mesos-leader']).toBe('wait');
    expect(seen('1.9.10', settled, { elected: [a, b] }).states['mesos-leader']).toBe('wait');
  });

  test('one replica too many, by either count', () => {
    expect(seen('1.9.10', settled, { replicas: 6 }).states['mesos-replicas']).toBe('wait');
    const counting = (size: number): Record<string, Master> =>
      Object.fromEntries(
        Object.entries(settled).map(([address, master]) => [
          address,
          { ...master, mesos: { registrar: { recovered: true, ensembleSize: size } } },
        ]),
      );
    expect(seen('1.11.12', counting(6)).states['mesos-replicas']).toBe('wait');
    expect(seen('1.11.12', counting(5)).states).toEqual(allPass);
  });
});

test('a gate waits for a Mesos master whose early start is slow', () => {
  const moment = {
    [a]: up('leader', from),
    [b]: gated('follower', to),
    [c]: up('follower', from),
    [d]: up('follower', from),
  };
  expect(seen('1.13.9', moment).states['mesos-logs']).toBe('pass');
  expect(seen('1.13.9', moment, { released: [b] }).states['mesos-logs']).toBe('wait');
});

describe('a leader without its registry', () => {
  const stuck = { ...up('leader', to), mesos: { hasRegistry: false } };

  test('keeps the gate closed, and needs a restart only when its quorum votes', () => {
    const waits = { 'mesos-leader': 'wait' };
    const two = { [a]: stuck, [b]: up('follower', to) };
    expect(seen('2.2.0', { ...two, [c]: up('follower', to) })).toMatchObject({ states: waits, stuck: [a] });
    expect(seen('2.2.0', { ...two, [c]: gated('follower', to) })).toMatchObject({ states: waits, stuck: [] });
  });

  test('does not block the step that completes its quorum', () => {
    const moment = { [a]: stuck, [b]: up('follower', sortedEnsemble([a, b, c])) };
    expect(seen('2.2.0', moment)).toMatchObject({ states: { 'mesos-leader': 'pass' }, stuck: [] });
  });
});

test.each([
  ['unread', 'wait'],
  ['unavailable', 'pass'],
  ['older', 'pass'],
] as const)(
  'a journal of the leader that is %s: %s, with the reason and without a restart',
  (kind, state) => {
    const leader = { ...up('leader', to), mesos: { unseenWrite: { kind, reason: 'the reason' } } };
    const others = Object.fromEntries([b, c, d, fresh].map((address) => [address, up('follower', to)]));
    const gate = seen('1.9.10', { [a]: leader, ...others });
    expect(gate).toMatchObject({ states: { 'mesos-leader': state, 'mesos-logs': 'pass' }, stuck: [] });
    expect(gate.said).toMatch(/not read.*the reason/);
  },
);
