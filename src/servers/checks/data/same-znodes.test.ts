// What a comparison of znodes says about zk3, and when it offers to wipe that member. Trees and disks are in memory.

import { expect, onTestFinished, test, vi } from 'vitest';
import { logOf, transaction, zxid } from '../../../../test/support/zookeeper/history-files.js';
import {
  memoryDisk,
  serviceOf,
  silentDisk,
  standInDisks,
  standInSite,
} from '../../../../test/support/zookeeper/memory-disks.js';
import { ZooKeeperError } from '../../../clients/zookeeper/error.js';
import type { ExamRequest } from '../../../engine/contract/examination.js';
import { mayHaveOnlyCopy, needsRebuild } from '../../../engine/contract/member-checks.js';
import type { CheckedMember } from '../../member/read-server.js';
import { type Comparison, dataDiffer } from './same-data.js';
import { withZnodesCompared } from './same-znodes.js';
import * as servedTrees from './served-trees.js';
import type { ZnodeReading } from './znode-differences.js';

interface Scene {
  /** The znodes whose last value zk3 lacks, and those in which only zk3 has a later one. */
  readonly lacks?: string;
  readonly owns?: string;
  /** How many children `/big` reports. A quick walk reads 5,000, and none reads more than 100,000. */
  readonly children?: number;
  readonly denied?: string;
  readonly long?: string;
  /** The logs have this znode at the end of the former epoch. Absent: they can't be read. */
  readonly logged?: string;
  /** The attempts in which a member does not answer. */
  readonly unanswered?: readonly number[];
  readonly isZk2Down?: true;
  readonly summary?: Comparison;
  readonly request?: Pick<ExamRequest, 'depth' | 'comparesZnodes'>;
}

const names: Readonly<Record<string, readonly string[]>> = { '/': ['a', 'b', 'big'], '/big': ['x'] };

function readingOf(
  { lacks, owns, denied, long, children = 1 }: Scene,
  member: string,
  path: string,
): ZnodeReading {
  if (path === denied) return 'denied';
  const mzxid = member !== 'zk3' ? 5n : path === lacks ? 4n : path === owns ? 6n : 5n;
  const zxids = { czxid: 1n, mzxid, pzxid: 1n, ctime: 1n, mtime: 1n, owner: 0n };
  const count = path === '/big' ? children : (names[path]?.length ?? 0);
  const counters = { version: 1, cversion: 0, aversion: 0, bytes: 1, children: count };
  return { ...zxids, ...counters, checksum: path === long ? null : 'value', isDenied: false };
}

/** zk1 leads, and zk4 does not serve. By default, the request is that of a run between two steps. */
function compared(scene: Scene) {
  const { logged, unanswered = [], summary = { dataCompared: 'node-counts', findings: [] }, request } = scene;
  const spy = vi.spyOn(servedTrees, 'withServedTrees').mockImplementation(async (_, members, work) => {
    if (members.includes('zk4') || unanswered.includes(spy.mock.calls.length))
      throw new ZooKeeperError('CONNECTIONLOSS', 'no answer');
    return work({
      members,
      read: async (member, path) => readingOf(scene, member, path),
      childrenOf: async (_member, path) => names[path] ?? [],
      catchUp: () => Promise.resolve(),
    });
  });
  // A walk has a time limit.
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => {
    spy.mockRestore();
    vi.useRealTimers();
  });
  const disk = memoryDisk('zk3', logOf(transaction(zxid(1, 1), 1, logged ?? '/a')));
  standInDisks({ zk3: logged === undefined ? silentDisk(disk) : disk });
  const modes = {
    zk1: 'leader',
    zk2: scene.isZk2Down ? null : 'follower',
    zk3: 'follower',
    zk4: null,
  } as const;
  return withZnodesCompared(
    standInSite({}),
    (request ?? { depth: 'quick', comparesZnodes: true }) as ExamRequest,
    {
      services: new Map(
        Object.entries(modes).map(([one, mode]) => [one, { ...serviceOf(one, mode), epoch: 2 }]),
      ),
      members: [{ address: 'zk2' }, { address: 'zk3' }] as unknown as CheckedMember[],
      summary,
    },
  );
}

const otherDigest: Comparison = { dataCompared: 'digests', findings: [dataDiffer('zk3', 'another digest')] };
const ofStatus = (depth: ExamRequest['depth']) => ({ depth });

test.each<[string, string[], Scene]>([
  ['equal trees', [], {}],
  ['a lack of writes', ['rebuild zk3'], { lacks: '/a' }],
  ['a lack of writes in a tree that a second walk reads', ['rebuild zk3'], { lacks: '/a', children: 6000 }],
  ['a write of its own', ['keep zk3'], { lacks: '/a', owns: '/b' }],
  ['a write of its own beyond the first walk', ['keep zk3'], { lacks: '/a', owns: '/big/x', children: 6000 }],
  ['a lack of writes in a tree that no walk reads', ['keep zk3'], { lacks: '/a', children: 200_000 }],
  [
    'the same for the largest check',
    ['keep zk3'],
    { lacks: '/a', children: 200_000, request: ofStatus('every-disk') },
  ],
  ['a lack of writes beside a hidden znode', ['keep zk3'], { lacks: '/a', denied: '/b' }],
  ['a second walk without an answer', ['keep zk3'], { lacks: '/a', children: 6000, unanswered: [2, 3] }],
  [
    'a write that only the logs lead to',
    ['keep zk3'],
    { owns: '/big/x', children: 200_000, logged: '/big/x' },
  ],
  [
    'another digest that no znode explains',
    ['keep zk3'],
    { summary: otherDigest, request: ofStatus('quick') },
  ],
  ['another digest and a lack of writes', ['rebuild zk3'], { summary: otherDigest, lacks: '/a' }],
  ['only two members', ['keep zk1', 'rebuild zk3'], { lacks: '/a', isZk2Down: true }],
  ['a deep check without digests', ['keep zk3'], { owns: '/a', request: ofStatus('deep') }],
  ['one attempt without an answer', ['keep zk3'], { owns: '/a', unanswered: [1] }],
  ['no answer', ['unchecked null'], { unanswered: [1, 2] }],
  [
    'another digest and no answer',
    ['keep zk3', 'unchecked null'],
    { summary: otherDigest, unanswered: [1, 2] },
  ],
])('%s: %j', async (_, expected, scene) => {
  const verdicts = (await compared(scene)).findings.map(
    (one) => `${needsRebuild(one) ? 'rebuild' : mayHaveOnlyCopy(one) ? 'keep' : one.effect} ${one.host}`,
  );
  expect(verdicts).toEqual(expected);
});

test.each<[string, Scene, string, number?]>([
  ['a whole tree', {}, 'znodes', 0],
  ['a hidden znode', { denied: '/a' }, 'znodes', 1],
  ['a long value', { long: '/a' }, 'znodes', 1],
  ['a large tree and unread logs', { children: 6000 }, 'znodes', 2],
  ['no answer', { unanswered: [1, 2] }, 'node-counts'],
  ['a quick status', { request: ofStatus('quick') }, 'node-counts'],
  ['digests', { summary: otherDigest }, 'digests'],
])('with %s, the result says what was compared and what was not', async (_, scene, by, omissions) => {
  const { dataCompared, znodes } = await compared(scene);
  expect([dataCompared, znodes?.notCompared.length]).toEqual([by, omissions]);
});
