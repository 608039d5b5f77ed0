// Which hosts the engine lets a platform empty. reseed.test.ts and seed.test.ts have whole simulated runs.

import { expect, test } from 'vitest';
import type { Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { StageState } from '../../planner/stage-state.js';
import type { RunState } from '../journal/run-state.js';
import { diskRulesOf } from '../run/run-disks.js';
import { actionFor } from './action-for.js';
import { reseedable } from './reseed.js';
import { returningEmpty } from './returning-members.js';

const list = (...ids: number[]) => ids.map((id) => ({ id, address: `zk${id}` }));

/** zk3 has left in stage 1 and zk4 has come. The run is in stage 2, and zk6 will be a member before stage 3. */
function inSecondStage(ofStage: object = {}, ofRun: object = {}, ofServers: object = {}) {
  const stage = {
    number: 2,
    from: list(1, 2, 4),
    ensemble: list(1, 2, 3, 4, 5, 6, 9),
    fresh: [],
    ...ofStage,
  };
  const stages = [
    { number: 1, from: list(1, 2, 3), ensemble: stage.from },
    stage,
    { number: 3, from: list(1, 2, 6), ensemble: list(1, 2, 6) },
  ];
  const plan = { from: list(1, 2, 3), to: list(1, 2, 6), observers: { from: list(9), to: [] }, stages };
  const state = { run: 'run', plan, stages: [], reseeds: [], undoes: null, observers: [], ...ofRun };
  const servers = {
    servers: [],
    from: stage.from,
    to: stage.ensemble,
    configuration: stage.from,
    fresh: [],
    ...ofServers,
  };
  return [stage as unknown as Stage, state as unknown as RunState, servers as unknown as StageState] as const;
}

const actionOf = (kind: string, host: string, ...changes: Parameters<typeof inSecondStage>) =>
  actionFor({ kind, host } as PlannedStep, ...inSecondStage(...changes));
const differs = (host: string) => ({ reseeds: [{ stage: 2, host }] });

test.each([
  ['zk3', 'was a member at the start', 'wipe'],
  ['zk4', 'has become a member in this run', 'wipe'],
  ['zk9', 'was an observer at the start', 'wipe'],
  ['zk5', 'is new', 'refuse'],
  ['zk6', 'becomes a member only later', 'refuse'],
])('the data on %s, which %s: %s', (host, _, leftovers) => {
  for (const kind of ['seed', 'install', 'join'])
    expect(actionOf(kind, host, {}, {}, { fresh: [host] }), kind).toMatchObject({ leftovers });
});

test('a new host is wiped if its own data differ, and then gets another stamp', () => {
  const [usual, again] = [
    actionOf('install', 'zk5', {}, differs('zk1')),
    actionOf('install', 'zk5', {}, differs('zk5')),
  ];
  expect([usual, again]).toMatchObject([{ leftovers: 'refuse', stamp: 'run/2' }, { leftovers: 'wipe' }]);
  expect(again).not.toMatchObject({ stamp: 'run/2' });
});

test('an observer that becomes a voter, and a member that returns, keep their data unless these differ', () => {
  const promoting = { observers: { from: list(9), to: [] } };
  expect(actionOf('install', 'zk9', promoting)).toMatchObject({ leftovers: 'keep' });
  expect(actionOf('install', 'zk9', promoting, differs('zk9'))).toMatchObject({ leftovers: 'wipe' });
  expect(actionOf('join', 'zk3')).toMatchObject({ leftovers: 'keep' });
  expect(actionOf('join', 'zk3', {}, differs('zk3'), { reseeds: ['zk3'] })).toMatchObject({
    leftovers: 'wipe',
  });
});

test.each([
  ['before', {}, 'refuse'],
  ['done', {}, 'refuse'],
  ['before', differs('zk1'), 'refuse'],
  ['done', differs('zk1'), 'wipe'],
  ['before', { undoes: 2 }, 'keep'],
  ['done', { undoes: 2, ...differs('zk1') }, 'wipe'],
])('the machine of a member that moves, in the phase %s with %j: %s', (phase, ofRun, leftovers) => {
  expect(actionOf('install', 'zk1', { move: { member: 'zk1' } }, ofRun, { move: { phase } })).toMatchObject({
    leftovers,
  });
});

test.each([
  ['zk7', 'zk7', 'discard-seed'],
  ['zk7', 'zk5', 'fence'],
  ['zk5', 'zk5', 'fence'],
])('the fence of %s, while %s is a seed, is a %s', (host, seed, kind) => {
  const servers = ['zk5', 'zk7'].map((address) => ({ address, seed: address === seed ? 'started' : 'none' }));
  expect(actionOf('fence', host, {}, {}, { servers })).toMatchObject({ kind });
});

test('only a removed master that returns loses its replicas of Mesos', () => {
  const replicas = ['zk1', 'zk5', 'zk3'].map((host) => actionOf('start', host, { fresh: ['zk5'] }));
  expect(replicas).toMatchObject([{ replicas: 'keep' }, { replicas: 'keep' }, { replicas: 'empty' }]);
});

test.each([
  ['before the install of its successor', ['stop'], {}, 'keep'],
  ['after that install', ['stop', 'install'], {}, 'empty'],
  ['into a larger ensemble', ['stop'], { ensemble: list(1, 2, 3, 4) }, 'empty'],
])('the replicas of a master that a rollback brings back %s', (_, kinds, ofStage, replicas) => {
  const stages = [
    { number: 0, steps: [{ step: { kind: kinds.includes('install') ? 'stop' : 'install' } }] },
    { number: 1, steps: kinds.map((kind) => ({ step: { kind } })) },
  ];
  const back = { ensemble: list(1, 2, 3), ...ofStage };
  expect(actionOf('start', 'zk3', back, { undoes: 1, stages })).toMatchObject({ replicas });
  expect(actionOf('start', 'zk3', back, { stages })).toMatchObject({ replicas: 'empty' });
  const halfDone = { undoes: 1, stages, plan: { halfDone: {} } };
  expect(returningEmpty(halfDone as unknown as RunState, inSecondStage(back)[0])).toEqual(['zk3']);
});

const taken = ['update zk1', 'update zk2', 'stop zk4', 'fence zk4'].map((words) => {
  const [kind, host] = words.split(' ');
  return { step: { kind, host } };
});

test.each<[string, string[], string | null, string | null, string?, boolean?]>([
  ['a follower that this stage has started', ['zk1'], 'zk2', 'zk1'],
  ['that follower after another one is whole again', ['zk1'], 'zk2', 'zk1', 'zk4', true],
  ['no host while another one is empty', ['zk1'], 'zk2', null, 'zk4', false],
  ['no host twice', ['zk1'], 'zk2', null, 'zk1', true],
  ['no leader', ['zk1'], 'zk1', null],
  ['no host without a leader', ['zk1'], null, null],
  ['none of two hosts', ['zk1', 'zk4'], 'zk2', null],
  ['no host that this stage has only stopped', ['zk4'], 'zk2', null],
])('after its data differ, a run wipes %s', (_, differing, leader, expected, wiped, installed) => {
  const servers = [
    { address: 'zk5', installed: false },
    { address: wiped, installed },
  ];
  const ofRun = { stages: [{ number: 2, steps: taken }], ...(wiped && differs(wiped)) };
  const [stage, state, stageState] = inSecondStage({}, ofRun, { servers });
  expect(reseedable(state, stage, stageState, { about: differing, leader })).toBe(expected);
});

test.each([
  ['a follower that no step restarts', {}, 'zk1'],
  ['a follower that the restarts leave out', { restarts: ['zk2'] }, 'zk1'],
  ['no follower that awaits its restart', { restarts: ['zk1'] }, null],
])('after an election has left a hole in its log, a run wipes %s', (_, ofStage, expected) => {
  const [stage, state, stageState] = inSecondStage(ofStage);
  const differing = { about: ['zk1'], leader: 'zk2', hasOutlivedLeader: true } as const;
  expect(reseedable(state, stage, stageState, differing)).toBe(expected);
});

test('a disk is compared with the members of the present stage, and those with other data are never freed', () => {
  const ofRun = { undoes: null, stages: [{ number: 2 }], ...differs('zk1') };
  const [, state] = inSecondStage({ ensemble: list(1, 2, 5) }, ofRun);
  expect(diskRulesOf(state, ['zk2'])).toEqual({
    members: ['zk1', 'zk2', 'zk4', 'zk5'],
    givenUp: [],
    differing: ['zk2', 'zk1'],
  });
  expect(diskRulesOf({ ...state, undoes: 1 }, ['zk2']).differing).toEqual(['zk1']);
  expect(
    diskRulesOf({ ...state, options: { givenUpDisks: ['zk4'] } } as unknown as RunState).givenUp,
  ).toEqual(['zk4']);
});
