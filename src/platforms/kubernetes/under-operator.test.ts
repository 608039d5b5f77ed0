// When a run goes on under an operator. The StatefulSet and the pause are only described.

import { afterEach, expect, test, vi } from 'vitest';
import {
  createdAt,
  podObject,
  setObject,
  specWith,
  storedSet,
  viewOf,
} from '../../../test/support/kubernetes-objects.js';
import type { Action } from '../../engine/contract/action.js';
import type { ActionContext, GateMoment, Platform } from '../../engine/contract/platform.js';
import type { LiveCluster } from '../contract/live-cluster.js';
import * as claims from './actions/deleted-claims.js';
import * as requests from './actions/end-pod.js';
import { releasePod } from './actions/hold-pod.js';
import * as secondPods from './actions/second-pod.js';
import { podSchema } from './api/objects.js';
import * as operators from './observe/operators.js';
import { type SetHosts, setHosts } from './observe/set-hosts.js';
import { underOperator } from './under-operator.js';

afterEach(() => void vi.restoreAllMocks());

const { signal } = new AbortController();
const context = { id: 'test', outputs: {}, signal };
const owner = { apiVersion: 'kafka.strimzi.io/v1beta2', kind: 'Kafka', name: 'events' };
const runTasks = () => ({ otherRecoveries: async () => [{ command: 'succession recover', purpose: '' }] });

/** Each action gives its pod another UID. */
function ownedSet() {
  const scene = {
    state: 'paused' as operators.Pause['state'],
    generation: 1,
    pods: { 'zk-0': {}, 'zk-1': {}, 'zk-2': {} } as Record<string, object>,
    acted: [] as string[],
  };
  const ways = { evidence: '', pause: { words: 'pause it' }, start: { words: 'start it' } };
  vi.spyOn(operators, 'pauseReader').mockReturnValue(async () => ({ ...ways, state: scene.state }));
  const stored = storedSet();
  const hosts: SetHosts = {
    ...setHosts({ ...stored, found: { ...stored.found, owner } }),
    view: async () => {
      const set = { ...setObject(), metadata: { name: 'zk', uid: 'set', generation: scene.generation } };
      const pods = Object.entries(scene.pods).map(([name, metadata]) => podObject(name, {}, metadata));
      return { kind: 'answered', value: viewOf(set, pods) };
    },
  };
  const plain: Partial<Platform> = {
    furtherConditions: async () => [],
    perform: async ({ address }) => {
      scene.pods[address] = { uid: `new-${scene.acted.push(address)}` };
      return { kind: 'done', evidence: [] };
    },
  };
  const cluster = underOperator(hosts, { platformFor: () => plain, runTasks } as unknown as LiveCluster);
  const platform = cluster.platformFor([]);
  const tasks = cluster.runTasks({ to: [] } as never, []);
  return {
    scene,
    restart: (address: string, ignored: ActionContext['ignored'] = []) =>
      platform.perform({ kind: 'restart', address } as Action, { ...context, ignored }),
    otherRecoveries: () => tasks.otherRecoveries?.({ run: '', clusterFile: '', signal, tasks: [] }),
    alarms: () => platform.furtherConditions({} as GateMoment, signal),
  };
}

test.each([
  ['paused', [], 'done'],
  ['running', [], 'failed'],
  ['running', ['checks'], 'failed'],
  ['running', ['operator'], 'done'],
  ['unseen', [], 'failed'],
  ['unseen', ['operator'], 'done'],
  ['unanswered', [], 'unknown'],
] as const)('a step while the operator is %s, with --ignore %j, is %s', async (state, ignored, kind) => {
  const { scene, restart } = ownedSet();
  scene.state = state;
  expect(await restart('zk-1', ignored)).toMatchObject({ kind });
  expect(scene.acted).toEqual(kind === 'done' ? ['zk-1'] : []);
});

test('a stop because of the operator offers no other recovery', async () => {
  const { scene, alarms, otherRecoveries } = ownedSet();
  await alarms();
  expect(await otherRecoveries()).toHaveLength(1);
  scene.generation += 1;
  await alarms();
  expect(await otherRecoveries()).toEqual([]);
});

test('after a step that the operator has prevented, no other recovery is offered', async () => {
  const { scene, restart, otherRecoveries } = ownedSet();
  await restart('zk-1');
  expect(await otherRecoveries()).toHaveLength(1);
  scene.state = 'running';
  await restart('zk-2');
  expect(await otherRecoveries()).toEqual([]);
});

type Scene = ReturnType<typeof ownedSet>['scene'];

test.each<[string, (scene: Scene) => unknown]>([
  ['deletes a pod', ({ pods }) => (pods['zk-0'] = { deletionTimestamp: createdAt })],
  ['has replaced a pod', ({ pods }) => (pods['zk-0'] = { uid: 'other' })],
  ['has replaced the new pod of the run', ({ pods }) => (pods['zk-1'] = { uid: 'other' })],
  ['has removed a pod', ({ pods }) => delete pods['zk-2']],
  ['writes the StatefulSet', (scene) => (scene.generation += 1)],
])('an operator that %s stops the gate and the next step, in spite of --ignore', async (_, act) => {
  const { scene, restart, alarms } = ownedSet();
  await restart('zk-1');
  expect(await alarms()).toEqual([]);
  scene.state = 'running';
  act(scene);
  expect(await alarms()).toMatchObject([{ state: 'alarm', remedy: 'pause it' }]);
  expect(await restart('zk-2', ['operator'])).toMatchObject({ kind: 'failed', remedy: 'pause it' });
  expect(scene.acted).toEqual(['zk-1']);
});

test.each([
  ['is unchanged', {}, true],
  ['has shrunk', { replicas: 1 }, false],
  ['names other pods', { template: { spec: specWith(1) } }, false],
  ['mounts the claim elsewhere', { template: { spec: specWith(3, '/other') } }, false],
])('a held pod of a StatefulSet that %s', async (_, spec, isReleased) => {
  vi.spyOn(secondPods, 'readSecondPod').mockResolvedValue({ kind: 'failed', cause: 'not-found', reason: '' });
  vi.spyOn(claims, 'claimProblems').mockResolvedValue([]);
  const release = vi.spyOn(requests, 'removeHold').mockResolvedValue({ kind: 'answered', value: {} });
  const hosts: SetHosts = {
    ...setHosts(storedSet()),
    view: async () => ({ kind: 'answered', value: viewOf(setObject(spec, 'r2')) }),
  };
  const work = { hosts, api: { place: hosts.kubernetes, signal }, address: 'zk-0', context };
  const end = await releasePod(
    work,
    podSchema.parse(podObject('zk-0', {}, { deletionTimestamp: createdAt })),
  );
  expect([end === null, release.mock.calls.length > 0]).toEqual([isReleased, isReleased]);
});
