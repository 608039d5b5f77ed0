import { expect, test } from 'vitest';
import { type DiskScene, guardedDisk } from '../../../../test/support/zookeeper/guarded-disk.js';
import type { Files } from '../../../../test/support/zookeeper/history-files.js';
import { doubtful, early, lost } from '../../../../test/support/zookeeper/recorded-histories.js';
import type { PlannedSteps } from '../../../engine/contract/examination.js';
import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { plannedDiskProblems, plannedDiskUses } from './planned-retention.js';

const members = ['zk1', 'zk2', 'zk3'].map((address, index) => ({ id: index + 1, address }));

/** `steps`: such as `start zk1`. */
function planOf(fresh: string[], steps: string[] = [], rest: object = {}) {
  const stage = {
    number: 1,
    kind: 'replace',
    from: members,
    ensemble: members,
    fresh,
    renumbered: [],
    steps: steps.map((step) => ({ kind: step.split(' ')[0], host: step.split(' ')[1] })),
  };
  return { from: members, down: [], stages: [stage], ...rest } as unknown as PlannedSteps;
}

test('a plan endangers the disks that it empties, and those of stopped or given-up members that it starts', () => {
  const observers = { from: [{ id: 9, address: 'zk9' }], rebuilt: ['zk9'] };
  const plan = planOf(['zk1', 'zk4'], ['restart zk2', 'start zk3'], { down: ['zk3'], observers });
  expect(Object.fromEntries(plannedDiskUses(plan, []))).toEqual({ zk1: 'empty', zk3: 'start', zk9: 'empty' });
  expect(plannedDiskUses(plan, ['zk2']).get('zk2')).toBe('start');
  expect(plannedDiskUses(planOf([], ['stop zk3'], { down: ['zk3'] }), []).size).toBe(0);
});

const differs = (host: string) => memberFinding('data-differ', host, 'seen', 'remedy');
const isAhead = (host: string) => memberFinding('newer-data', host, 'seen', 'remedy');
const consent = { rules: { givenUp: ['zk1'] } };

test.each<[string, string[], Files, DiskScene, MemberFinding[]]>([
  ['a contained disk', [], early, {}, [differs('zk3')]],
  ['a contained disk whose server has other data', ['hint'], early, {}, [differs('zk1')]],
  ['a doubtful disk', ['hint'], doubtful, {}, []],
  ['a full doubtful disk', ['fault'], doubtful, { freeKiB: 0 }, []],
  ['a full doubtful disk with consent', ['hint'], doubtful, { freeKiB: 0, ...consent }, []],
  ['a disk that is not listed', ['hint'], early, { trouble: 'unlisted' }, []],
  ['another history', ['fault'], lost, {}, [isAhead('zk3')]],
  ['another history that a check has refused', [], lost, {}, [differs('zk3'), isAhead('zk1')]],
  ['another history with consent', ['hint'], lost, consent, [isAhead('zk1')]],
])('the plan for the rebuild of %s has the problems %j', async (_, kinds, files, scene, findings) => {
  const { access, disks, events } = guardedDisk(files, scene);
  const request = {
    depth: 'quick',
    members: [],
    plan: planOf(['zk1']),
    givenUpDisks: disks.givenUp,
  } as const;
  const problems = await plannedDiskProblems(access, request, findings);
  expect([problems.map(({ kind }) => kind), events]).toEqual([kinds, []]);
});

test.each([
  [null, 'fault'],
  ['follower', 'hint'],
] as const)(
  'while the leader is silent, the rebuild of a member in the mode %s is a %s',
  async (mode, kind) => {
    const { access } = guardedDisk(early, { modes: { zk1: mode, zk2: null, zk3: 'follower' } });
    const observeService: typeof access.observeService = async (address) => ({
      ...(await access.observeService(address)),
      ...(address === 'zk2' && { port: 'silent' }),
    });
    const request = { depth: 'quick', members: [], plan: planOf(['zk1']) } as const;
    expect(await plannedDiskProblems({ ...access, observeService }, request, [])).toMatchObject([{ kind }]);
  },
);
