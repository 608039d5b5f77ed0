import { expect, test } from 'vitest';
import type { ServerAnswer } from '../../../clients/zookeeper/four-letter-answers.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { agreeingMembers } from './agreeing-members.js';

/** The number of znodes after a transaction, and how many transactions come between two answers. */
interface Load {
  readonly countAt: (zxid: number) => number;
  readonly step: (answer: number) => number;
}

const noise = (seed: number): number => Math.abs(Math.floor(Math.sin(seed) * 1e6));
const loads = {
  still: { countAt: () => 900, step: () => 0 },
  'slow creations': { countAt: (zxid) => zxid, step: (answer) => noise(answer) % 2 },
  'fast new values': { countAt: () => 900, step: () => 17 },
  'fast locks': { countAt: (zxid) => 900 + (noise(zxid) % 8), step: () => 17 },
} satisfies Record<string, Load>;

interface Scene {
  /** For each member that serves, how many znodes it lacks. The last one leads. */
  readonly lacking: readonly number[];
  /** The members that count a wrong digest with each transaction. Absent: the version is 3.4. */
  readonly wrong?: readonly string[];
  readonly load?: keyof typeof loads;
  readonly voters?: number;
}

async function agreementOf({ lacking, wrong, load = 'still', voters = lacking.length }: Scene) {
  const names = lacking.map((_, index) => `zk${index + 1}`);
  let [zxid, answers] = [1000, 0];
  const observed = (address: string) =>
    ({
      address,
      mode: address === names.at(-1) ? 'leader' : 'follower',
      version: wrong ? '3.8.0' : '3.4.14',
      zxid: `0x${zxid.toString(16)}`,
      digestMismatches: wrong ? Number(wrong.includes(address)) * zxid : null,
    }) as ServiceObservation;
  const agreement = await agreeingMembers(
    {
      observe: async (addresses) => new Map(addresses.map((address) => [address, observed(address)])),
      touch: async () => void (zxid += 2),
      hasConfigNode: async () => false,
      askSrvr: async (address) => {
        zxid += loads[load].step((answers += 1));
        // Now and then, a transaction comes between the zxid and the count.
        const countedAt = load !== 'still' && answers % 11 === 0 ? zxid + 1 : zxid;
        const nodeCount = loads[load].countAt(countedAt) - (lacking[names.indexOf(address)] ?? 0);
        return { zxid: `0x${zxid.toString(16)}`, nodeCount } as ServerAnswer;
      },
    },
    names.map(observed),
    voters,
  );
  return {
    ...agreement,
    differing: agreement.differing.map(({ host }) => host).join(),
    trusted: agreement.trusted.join(),
  };
}

test.for<[string, Scene, string, string]>([
  ['equal members', { lacking: [0, 0, 0], wrong: [] }, '', 'zk1,zk2,zk3'],
  ['a follower with other values', { lacking: [0, 0, 0], wrong: ['zk1'] }, 'zk1', 'zk2,zk3'],
  ['a follower that counts no wrong digest', { lacking: [75, 0, 0], wrong: [] }, 'zk1', 'zk2,zk3'],
  ['a leader that differs', { lacking: [0, 0, 75], wrong: ['zk1', 'zk2'] }, 'zk3', 'zk1,zk2'],
  ['three trees', { lacking: [75, 20, 0], wrong: ['zk1', 'zk2'] }, 'zk1,zk2,zk3', ''],
  ['one against one', { lacking: [0, 0], wrong: ['zk1'], voters: 3 }, 'zk1', ''],
  [
    'three of five against the leader',
    { lacking: [0, 0, 0, 0, 0], wrong: ['zk1', 'zk2', 'zk3'] },
    'zk1,zk2,zk3',
    '',
  ],
  [
    'followers that are not shown to be alike',
    { lacking: [0, 0, 0], wrong: ['zk1', 'zk2'], load: 'fast locks' },
    'zk3',
    '',
  ],
  ['a follower of 3.4', { lacking: [75, 0, 0] }, 'zk1', 'zk2,zk3'],
  ['one against one on 3.4', { lacking: [75, 0], voters: 3 }, 'zk1,zk2', ''],
  ['one missing znode, under creations', { lacking: [1, 0, 0], load: 'slow creations' }, 'zk1', 'zk2,zk3'],
  ['one missing znode, never at one zxid', { lacking: [1, 0, 0], load: 'fast new values' }, 'zk1', 'zk2,zk3'],
  ['many missing znodes, never at one zxid', { lacking: [75, 0, 0], load: 'fast locks' }, 'zk1', 'zk2,zk3'],
])('%s', async ([, scene, differing, trusted]) => {
  expect(await agreementOf(scene)).toMatchObject({ differing, trusted });
});

test.for(['still', 'slow creations', 'fast new values'] as const)(
  'equal members of 3.4 are compared: %s',
  async (load) => {
    expect(await agreementOf({ lacking: [0, 0, 0], load })).toMatchObject({
      byCounts: 'node-counts',
      whyNot: null,
      differing: '',
    });
  },
);

test.for<Scene>([
  { lacking: [0, 0, 0], load: 'fast locks' },
  { lacking: [0], voters: 3 },
])('members that were not compared are not called equal: %j', async (scene) => {
  expect(await agreementOf(scene)).toMatchObject({
    byCounts: 'nothing',
    whyNot: expect.any(String) as string,
    differing: '',
  });
});

test('an ensemble of one needs no comparison', async () => {
  expect(await agreementOf({ lacking: [0] })).toMatchObject({ whyNot: null, trusted: 'zk1' });
});
