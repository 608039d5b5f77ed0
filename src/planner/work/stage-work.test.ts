import { expect, test } from 'vitest';
import type { Stage } from '../plan.js';
import { type StageFrame, stageOf, type StageWork, workOf, workOn } from './stage-work.js';

const members = [1, 2, 3].map((id) => ({ id, address: `zk${id}` }));
const frame: StageFrame = {
  number: 1,
  kind: 'restart',
  from: members,
  ensemble: members,
  renumbered: [],
  fresh: [],
  fullStop: false,
  reason: '',
  steps: [],
};
const servers = ['zk1', 'zk2'];
const hosts = [{ id: 9, address: 'zk9' }];
const observers = { from: hosts, to: [] };
const settings = { syncLimit: '7' };
const versions = { from: '3.8.0', to: '3.9.3' };
const configuration = { replaces: 'a', digest: 'b', changes: [] };
const restart = {
  kind: 'rolling',
  servers,
  config: { kind: 'none' },
  whileStopped: null,
  how: { kind: 'restart' },
} as const;
const upgrade = { ...restart, how: { kind: 'upgrade', versions }, whileStopped: 'install' } as const;

// The stored fields are in the order in which released plans and journals have them.
test.each<[string, Partial<Stage>, StageWork]>([
  ['a replacement', { kind: 'replace' }, { kind: 'membership', method: 'restart', observers: null }],
  [
    'a promotion',
    { kind: 'grow', method: 'reconfigure', observers },
    { kind: 'membership', method: 'reconfigure', observers },
  ],
  [
    'a change of observers',
    { kind: 'observers', observers },
    { kind: 'observers', method: 'restart', observers },
  ],
  ['an admission', { kind: 'admit', admits: hosts }, { kind: 'admit', hosts }],
  ['a restart', { restarts: servers }, restart],
  [
    'a restart with a command and a setting',
    { restarts: servers, whileStopped: 'true', settings },
    { ...restart, whileStopped: 'true', config: { kind: 'set', settings } },
  ],
  [
    'a new configuration',
    { restarts: servers, newConfiguration: configuration },
    { ...restart, config: { kind: 'roll-out', configuration } },
  ],
  [
    'an upgrade',
    { restarts: servers, upgrade: versions, whileStopped: 'install', settings },
    { ...upgrade, config: { kind: 'set', settings } },
  ],
  ['the rollback of a restart', { restarts: [] }, { ...restart, servers: [] }],
  [
    'the rollback of a setting',
    { restarts: servers, restores: 'run/1' },
    { ...restart, config: { kind: 'restore', savedBy: 'run/1' } },
  ],
  [
    'the rollback of an upgrade',
    { restarts: servers, restores: 'run/1', whileStopped: 'install', upgrade: versions },
    { ...upgrade, config: { kind: 'restore', savedBy: 'run/1' } },
  ],
])('%s is decoded and written again', (_, fields, work) => {
  const { number, kind, ...rest } = frame;
  const stage: Stage = { number, kind, method: 'restart', ...rest, ...fields };
  expect(workOf(stage)).toEqual(work);
  expect(JSON.stringify(stageOf(stage, work))).toBe(JSON.stringify(stage));
});

test('a change of the last members is a resize only on Kubernetes, and is stored as on hosts', () => {
  const stage = stageOf({ ...frame, kind: 'shrink', ensemble: members.slice(0, 2) }, { kind: 'resize' });
  expect(workOn('kubernetes', stage)).toEqual({ kind: 'resize' });
  expect(workOn('zookeeper', stage).kind).toBe('membership');
  expect(JSON.stringify(stageOf(stage, workOn('zookeeper', stage)))).toBe(JSON.stringify(stage));
  for (const other of [{ ensemble: members.slice(1) }, { method: 'reconfigure' }, { observers }] as const)
    expect(workOn('kubernetes', { ...stage, ...other }).kind).toBe('membership');
});

test('in a journal whose stage contradicts its kind, the fields decide', () => {
  expect(workOf({ kind: 'rebuild', method: 'restart', restarts: servers })).toEqual(restart);
});

test('other work replaces all fields of the former work', () => {
  expect(stageOf(stageOf(frame, upgrade), restart)).toEqual({
    ...frame,
    method: 'restart',
    restarts: servers,
  });
});
