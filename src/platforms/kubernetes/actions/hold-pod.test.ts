// The order of a rebuild, and what ends it. Each request to Kubernetes is only recorded.

import { afterEach, expect, test, vi } from 'vitest';
import {
  containerIn,
  createdAt,
  setObject,
  storedSet,
  viewOf,
} from '../../../../test/support/kubernetes-objects.js';
import { claimedPod } from '../../../../test/support/stand-in-set.js';
import type { Action } from '../../../engine/contract/action.js';
import { hostProblem } from '../../../engine/contract/host-problem.js';
import { failed } from '../../../engine/contract/outcome.js';
import * as pauses from '../../../remote/pause.js';
import * as guard from '../../../servers/storage/retention/keep-before-change.js';
import * as kubectl from '../api/kubectl.js';
import { podSchema } from '../api/objects.js';
import * as claims from './deleted-claims.js';
import { holdKey } from '../observe/pod-state.js';
import { type SetHosts, setHosts } from '../observe/set-hosts.js';
import * as podDisks from './pod-disks.js';
import { actOnPod } from './act-on-pod.js';
import * as requests from './end-pod.js';
import { removeSecondPod } from './hold-pod.js';
import * as replacing from './replace-pod.js';
import * as secondPods from './second-pod.js';

afterEach(() => void vi.restoreAllMocks());

const ended = {
  phase: 'Failed',
  conditions: [],
  containerStatuses: containerIn({ terminated: { exitCode: 143 } }),
};
const hold = { finalizers: [holdKey], annotations: { [holdKey]: 'run' }, deletionTimestamp: createdAt };
const held = claimedPod('zk-0', ended, hold);
const crashed = claimedPod('zk-0', {
  conditions: [],
  containerStatuses: containerIn({ waiting: { reason: 'CrashLoopBackOff' } }),
});

interface Scene {
  readonly pod?: object;
  /** The claim is deleted, or another pod has the name, from this event on. `start`: from the beginning. */
  readonly claimGoesAt?: string;
  readonly podGoesAt?: string;
  /** This event fails. */
  readonly failing?: string;
  readonly secondPod?: 'ours' | 'foreign' | 'unread';
  /** The containers of the pod never end. */
  readonly goesOn?: boolean;
  /** A request for the second pod gets no answer. */
  readonly hasLost?: boolean;
  /** The pod leads, and the election after it can stall. */
  readonly leads?: boolean;
  readonly keepsPods?: true;
}

async function eventsOf(
  change: object,
  {
    pod = held,
    claimGoesAt,
    podGoesAt,
    failing,
    secondPod,
    goesOn,
    hasLost = false,
    leads,
    keepsPods,
  }: Scene = {},
) {
  const events = ['start'];
  const passes = (event: string) => events.push(event) > 0 && event !== failing;
  const request = (event: string) =>
    (passes(event)
      ? { kind: 'answered', value: {} }
      : { kind: 'failed', cause: 'forbidden', reason: 'no' }) as never;
  let second = secondPod;
  vi.spyOn(requests, 'addHold').mockImplementation(async () => request('hold'));
  vi.spyOn(requests, 'removeHold').mockImplementation(async () => request('release'));
  vi.spyOn(requests, 'markDiskChanged').mockImplementation(async () => request('mark'));
  vi.spyOn(requests, 'deletePod').mockImplementation(async (_, { metadata }) => {
    if (metadata.name === 'second') second = undefined;
    return request(`delete ${metadata.name}`);
  });
  vi.spyOn(secondPods, 'createSecondPod').mockImplementation(async () => {
    second = 'ours';
    return request('create second');
  });
  vi.spyOn(secondPods, 'readSecondPod').mockImplementation(async () =>
    second === undefined || second === 'unread'
      ? { kind: 'failed', cause: second === 'unread' ? 'no-answer' : 'not-found', reason: '' }
      : { kind: 'answered', value: podSchema.parse(claimedPod('second')) },
  );
  vi.spyOn(secondPods, 'isSecondPodOf').mockImplementation(() => second === 'ours');
  vi.spyOn(replacing, 'journalledPod').mockResolvedValue(podSchema.parse(pod));
  vi.spyOn(replacing, 'awaitNewPod').mockResolvedValue(null);
  vi.spyOn(replacing, 'evict').mockImplementation(async () => (passes('evict') ? null : failed('no', '')));
  vi.spyOn(claims, 'claimProblems').mockImplementation(async () =>
    events.includes(claimGoesAt ?? '') ? [hostProblem('zk-0', 'its claim was deleted', '')] : [],
  );
  vi.spyOn(guard, 'diskInDanger').mockResolvedValue({} as never);
  vi.spyOn(guard, 'keepDiskIfNeeded').mockImplementation(async (...[, , , act]) =>
    passes('guard') ? act('disk-7') : failed('no', ''),
  );
  vi.spyOn(podDisks, 'withDiskReaders').mockImplementation(({ hosts: { transport } }, work) =>
    work({ transport, open: async () => (passes('open') ? null : 'no second pod') }),
  );
  vi.spyOn(kubectl, 'watchRequests').mockImplementation(async (work) => ({ result: await work(), hasLost }));
  const stop = new AbortController();
  const waits = vi.spyOn(pauses, 'pause').mockImplementation(async () => {
    if (waits.mock.calls.length % 10 === 0) stop.abort();
  });
  waits.mockClear();
  const hosts: SetHosts = {
    ...setHosts(storedSet()),
    ...(keepsPods && { kept: { kind: 'all' } }),
    view: async () => {
      const present = events.includes(podGoesAt ?? '')
        ? claimedPod('zk-0', ended, { ...hold, uid: 'next' })
        : held;
      return {
        kind: 'answered',
        value: viewOf(setObject(), [goesOn === true ? claimedPod('zk-0', {}, hold) : present]),
      };
    },
    transport: {
      close: () => Promise.resolve(),
      run: async (_, script) => {
        const status = passes(`empty ${/^freed='?([\w-]*)/m.exec(script)?.[1]}`) ? 0 : 20;
        return { kind: 'exited', status, stdout: '', stderr: '' };
      },
    },
  };
  const action = {
    address: 'zk-0',
    ensemble: [{ id: 1, address: 'zk-0' }],
    stamp: 'run/1',
    ...change,
  } as unknown as Action;
  const { signal } = stop;
  const outcome = await actOnPod(hosts, action, {
    id: 'test',
    outputs: {},
    instance: 'uid-zk-0',
    signal,
    disks: {} as never,
    awaitSuccessor: leads === true ? async () => (passes('successor') ? null : failed('no', '')) : undefined,
  });
  return [...events.slice(1), outcome.kind].join(', ');
}

const emptying = 'hold, create second, guard, mark, empty disk-7';

test.each<[string, Scene, string]>([
  ['a held pod', {}, `${emptying}, delete second, release, done`],
  [
    'a pod whose earlier second pod can still run a script',
    { secondPod: 'ours' },
    'hold, delete second, create second, guard, mark, empty disk-7, delete second, release, done',
  ],
  ['a pod whose second pod is not ours', { secondPod: 'foreign' }, 'hold, failed'],
  ['a pod whose server still runs', { goesOn: true }, 'hold, unknown'],
  ['a pod that can have a second pod', { secondPod: 'unread' }, 'hold, unknown'],
  ['a pod that takes no hold', { failing: 'hold' }, 'hold, failed'],
  ['a disk that the guard refuses', { failing: 'guard' }, 'hold, create second, guard, failed'],
  [
    'a pod that was replaced during the comparison',
    { podGoesAt: 'guard' },
    'hold, create second, guard, failed',
  ],
  ['a pod that takes no mark', { failing: 'mark' }, 'hold, create second, guard, mark, failed'],
  ['a disk that is half empty', { failing: 'empty disk-7' }, `${emptying}, failed`],
  ['a pod with a deleted claim', { claimGoesAt: 'start' }, 'hold, failed'],
  [
    'a pod whose claim with the kept files is deleted meanwhile',
    { claimGoesAt: 'mark' },
    `${emptying}, delete second, failed`,
  ],
])('the rebuild of %s', async (_, scene, expected) => {
  expect(await eventsOf({ kind: 'install', leftovers: 'wipe' }, scene)).toBe(expected);
});

test.each<[string, Scene, string]>([
  ['a pod that is Ready', { pod: claimedPod('zk-0') }, 'hold, evict, done'],
  [
    'a pod that its budget protects',
    { pod: claimedPod('zk-0'), failing: 'evict' },
    'hold, evict, release, failed',
  ],
  ['a crashed pod', { pod: crashed }, 'hold, delete zk-0, done'],
  ['a crashed pod with a deleted claim', { pod: crashed, claimGoesAt: 'start' }, 'hold, release, failed'],
])('the stop of %s', async (_, scene, expected) => {
  expect(await eventsOf({ kind: 'stop' }, scene)).toBe(expected);
});

test.each<[string, Scene, string]>([
  ['a held pod', {}, 'open, guard, release, done'],
  ['a disk that the guard refuses', { failing: 'guard' }, 'open, guard, failed'],
  ['a held pod with a deleted claim', { claimGoesAt: 'start' }, 'open, guard, failed'],
  ['a disk whose second pod gets no answer', { failing: 'open', hasLost: true }, 'open, failed'],
  ['a disk that no second pod can open', { failing: 'open' }, 'open, release, done'],
])('the start of %s empties nothing', async (_, scene, expected) => {
  expect(await eventsOf({ kind: 'start' }, scene)).toBe(expected);
  expect(await eventsOf({ kind: 'install', leftovers: 'refuse' }, scene)).toBe(expected);
});

test('a deletion that fails for an unknown reason ends the wait for the second pod, with that reason', async () => {
  vi.spyOn(pauses, 'pause').mockResolvedValue();
  vi.spyOn(secondPods, 'isSecondPodOf').mockReturnValue(true);
  vi.spyOn(secondPods, 'readSecondPod').mockResolvedValue({
    kind: 'answered',
    value: podSchema.parse(claimedPod('second')),
  });
  vi.spyOn(requests, 'deletePod').mockResolvedValue(kubectl.explainKubectl('the wrapper says no'));
  const hosts = setHosts(storedSet());
  const signal = new AbortController().signal;
  const context = { id: 'test', outputs: {}, signal, disks: {} as never };
  expect(
    await removeSecondPod({ hosts, api: { place: hosts.kubernetes, signal }, address: 'zk-0', context }),
  ).toMatchObject({ kind: 'failed', reason: expect.stringContaining('the wrapper says no') as unknown });
});

const leader = { pod: claimedPod('zk-0'), leads: true };
const untilElected = 'open, guard, hold, evict, successor';

test.each<[string, string, Scene, string]>([
  ['a restart', 'restart', leader, `${untilElected}, release, done`],
  ['a new server list', 'switch-list', leader, `${untilElected}, release, done`],
  ['--keep-pods', 'restart', { ...leader, keepsPods: true }, `${untilElected}, release, done`],
  ['an election without a result', 'restart', { ...leader, failing: 'successor' }, `${untilElected}, failed`],
  [
    'a claim that goes meanwhile',
    'restart',
    { ...leader, claimGoesAt: 'successor' },
    `${untilElected}, failed`,
  ],
  ['a resumed run with --keep-pods', 'start', { keepsPods: true }, 'open, guard, release, done'],
])('the held pod of a former leader: %s', async (_, kind, scene, expected) => {
  expect(await eventsOf({ kind }, scene)).toBe(expected);
});
