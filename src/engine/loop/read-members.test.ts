// Whose data a run reads between its steps, and whose files it keeps. compare-members.test.ts has whole simulated runs.

import { expect, test } from 'vitest';
import { examined } from '../../../test/support/examination.js';
import { serviceOf } from '../../../test/support/zookeeper/memory-disks.js';
import type { Stage } from '../../planner/plan.js';
import type { StageState } from '../../planner/stage-state.js';
import type { ExamRequest } from '../contract/examination.js';
import type { Failure } from '../contract/failure.js';
import { memberFinding, type MemberFinding, unchecked } from '../contract/member-checks.js';
import type { Run } from '../run/run.js';
import { withKeptFiles } from '../tasks/keep-after-loss.js';
import { compareMembers, type GateView } from './compare-members.js';
import { readLogs } from './log-holes.js';
import { emptyMemory } from './memory.js';

interface Scene {
  /** The steps of the stage so far. */
  readonly steps?: readonly string[];
  /** The number of the stage that empties the disk of zk2. */
  readonly rebuiltIn?: number;
  readonly notInstalled?: string;
  readonly withOtherData?: readonly string[];
  readonly withDigests?: readonly string[];
  readonly findings?: readonly MemberFinding[];
}

const list = (...ids: number[]) => ids.map((id) => ({ id, address: `zk${id}` }));
const all = ['zk1', 'zk2', 'zk3'];

/** In stage 2, zk2 replaces zk4. zk3 has won an election since the run began. */
function inStage({ steps = ['restart zk1'], withDigests = [], findings, ...scene }: Scene) {
  const stages = [list(1, 3, 4), list(1, 2, 3), list(1, 2, 5)].map((ensemble, index) => ({
    number: index + 1,
    from: list(1, 3, 4),
    ensemble,
    fresh: index + 1 === scene.rebuiltIn ? ['zk2'] : [],
  }));
  const taken = steps.map((words) => {
    const [kind, host] = words.split(' ');
    return { step: { kind, host }, done: null };
  });
  const state = {
    plan: { zookeeper: '3.8.0', stages, gone: [], to: list(1, 2, 5) },
    stages: [{ number: 2, gate: { epoch: 1, servers: [] }, steps: taken }],
    tasks: [],
    undoes: null,
  };
  const [asked, kept]: [ExamRequest[], string[]] = [[], []];
  const platform = {
    examine: async (request: ExamRequest) => {
      asked.push(request);
      const { checks, ...rest } = examined(request, findings);
      return { ...rest, checks: { ...checks, dataCompared: withDigests.length > 0 ? 'digests' : 'znodes' } };
    },
    keepFiles: async (host: string) => {
      kept.push(host);
      return { kind: 'no-data' };
    },
  };
  const { signal } = new AbortController();
  const run = { platform, signal, log: { state: () => state }, ...scene } as unknown as Run;
  const services = all.map((one) => {
    const digestMismatches = withDigests.includes(one) ? 0 : null;
    return [one, { ...serviceOf(one, one === 'zk3' ? 'leader' : 'follower'), digestMismatches }] as const;
  });
  const servers = all.map((address) => ({ address, installed: address !== scene.notInstalled }));
  const atGate = [
    run,
    { stage: stages[1] as unknown as Stage, memory: emptyMemory() },
    { servers } as unknown as StageState,
    { services: new Map(services), evidence: { leader: 'zk3', epoch: 2 } } as unknown as GateView,
  ] as const;
  return { run, atGate, asked, kept };
}

test.each<[string, boolean, Scene]>([
  ['that no step has touched', true, {}],
  ['whose disk this stage has yet to empty', false, { notInstalled: 'zk2' }],
  ['that a later stage rebuilds', false, { rebuiltIn: 3 }],
  ['that this stage has rebuilt', true, { rebuiltIn: 2 }],
  ['that an earlier stage has rebuilt', true, { rebuiltIn: 1 }],
  ['with accepted other data', false, { withOtherData: ['zk2'], steps: ['seed zk2', 'restart zk1'] }],
  ['that has started since', true, { withOtherData: ['zk2'], steps: ['restart zk1', 'install zk2'] }],
])('a member %s is read: %s', async (_, isRead, scene) => {
  const { atGate, asked } = inStage(scene);
  await compareMembers(...atGate);
  await readLogs(...atGate);
  const members = isRead ? all : ['zk1', 'zk3'];
  expect(asked).toMatchObject([
    { members, comparesZnodes: true },
    { members, depth: 'deep' },
  ]);
});

test.each<[string, number, Scene]>([
  ['has passed', 1, {}],
  ['has only found something else', 1, { findings: [memberFinding('damaged-data', 'zk1', '', '')] }],
  ['has had no answer', 2, { findings: [unchecked('data-differ', null, '', '')] }],
])('if a comparison %s, two rounds make %i', async (_, count, scene) => {
  const { atGate, asked } = inStage(scene);
  expect([await compareMembers(...atGate), await compareMembers(...atGate)]).toEqual([null, null]);
  expect(asked).toHaveLength(count);
});

test.each([
  [all, 0],
  [['zk2', 'zk3'], 1],
])('if %j report digests, a later start gets %i comparisons', async (withDigests, count) => {
  const { atGate, asked } = inStage({ withDigests });
  atGate[1].memory.hasDigests = true;
  await compareMembers(...atGate);
  expect(asked).toHaveLength(count);
});

test.each([
  [['zk1', 'zk2'], ['zk1']],
  [
    ['zk1', 'zk3'],
    ['zk1', 'zk3'],
  ],
])('of holes in the logs of %j, the run names %j', async (hosts, about) => {
  const rebuild = { repair: 'rebuild', commands: [] } as const;
  const findings = hosts.map((host) => memberFinding('damaged-data', host, '', rebuild));
  expect(await readLogs(...inStage({ findings }).atGate)).toMatchObject({ members: { about } });
});

test('after a lost write, the files of the outgoing and of the new member of the present stage are kept', async () => {
  const { run, kept } = inStage({});
  await withKeptFiles(run, { kind: 'stopped', failure: { code: 'lost-writes' } as Failure });
  expect(kept.toSorted()).toEqual([...all, 'zk4']);
});
