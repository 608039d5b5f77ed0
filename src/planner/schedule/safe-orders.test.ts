import { describe, expect, test } from 'vitest';
import {
  dcosRequest,
  edits,
  planFrom,
  upgradeRequest,
  zookeeperRequest,
} from '../../../test/support/run-model/plan-request.js';
import type { Change } from '../../model/change.js';
import { at } from '../../model/invariant.js';
import { isByRestart } from '../../model/stage.js';
import type { Plan, Step } from '../plan.js';
import type { StageState } from '../stage-state.js';
import { topologyOf } from '../../proof/zookeeper/topology.js';
import { momentOf, playSteps, stepEffect } from '../predict/predict.js';
import { staleAfter } from '../predict/stale.js';
import { makePlan } from '../plan-change.js';
import { checkPlan } from '../verify/check-plan.js';
import { staleRefutation } from '../verify/stale-refutation.js';
import { prepareStages, proveStage, type StageTask } from '../verify/verify-plan.js';
import { provedSchedule, scriptOf } from './proved-schedule.js';
import { schedule } from './schedule.js';

const zk = (id: number) => `10.0.0.${id}`;
const members = (size: number) =>
  Array.from({ length: size }, (_, index) => ({ id: index + 1, address: zk(index + 1) }));
const words = (steps: readonly Pick<Step, 'kind' | 'host'>[]) =>
  steps.map(({ kind, host }) => `${kind} ${host.at(-1)}`).join(', ');

const changes: Record<string, (size: number) => Change> = {
  restart: () => ({ kind: 'restart', members: [], work: {} }),
  replace: (size) => edits({ replace: [{ old: zk(size), new: zk(size + 1) }] }),
  rebuild: () => edits({ rebuild: [zk(2)] }),
  grow: (size) => edits({ add: [zk(size + 1), zk(size + 2)] }),
  shrink: (size) => edits({ remove: [zk(size - 1), zk(size)] }),
};

function planOf(zookeeper: string, job: string, size: number, leader: number, base = zookeeperRequest) {
  return planFrom({
    ...base,
    zookeeper,
    current: members(size),
    leader: zk(leader),
    change: changes[job]?.(size) ?? edits({}),
  });
}

const tasksOf = (plan: Plan) => prepareStages(plan).map((stage) => (stage as { task: StageTask }).task);

function provedWords(stageState: StageState) {
  const found = provedSchedule(stageState, 1);
  return found.kind === 'proved' ? words(found.steps) : found.kind;
}

function stallsIn(stageState: StageState, steps: readonly Pick<Step, 'kind' | 'host'>[]) {
  const topology = topologyOf(stageState);
  let moment = momentOf(topology, stageState);
  return steps.filter(({ kind, host }) => {
    if (!isByRestart(kind)) return false;
    const effect = stepEffect(topology, moment, { kind, server: topology.addresses.indexOf(host) }, 'leader');
    moment = effect.after;
    return effect.stalls;
  });
}

const jobs = (
  [
    ['restart', 3],
    ['replace', 3],
    ['rebuild', 3],
    ['grow', 3],
    ['shrink', 5],
  ] as const
).flatMap(([job, size]) => [1, 2, size].map((leader) => [job, size, leader] as const));

describe('on a release where no server may outlive its leader', () => {
  test.each(jobs)(
    '%s of %i members under leader %i lets none serve again, from each of its steps on',
    (job, size, leader) => {
      const plan = planOf('3.4.10', job, size, leader);
      expect(checkPlan(plan)).toEqual([]);
      for (const { stage, stageState } of tasksOf(plan)) {
        expect(staleRefutation(stageState, scriptOf(stageState, stage.steps).steps)).toBeNull();
        const steps = stage.steps.filter(({ kind }) => kind !== 'seed');
        const lastLeader = (done: number) =>
          steps.slice(0, done).findLastIndex((step) => step.leader !== null);
        for (let done = 1; done < steps.length; done += 1) {
          const { end } = playSteps(stageState, steps.slice(0, done));
          const touched = steps.slice(lastLeader(done) + 1, done).map(({ host }) => host);
          const stale = end.servers.filter(({ running, address }) => running && !touched.includes(address));
          const state = {
            ...end,
            seeds: [],
            ...(end.leader === null && { stale: stale.map(({ address }) => address) }),
          };
          expect(words(schedule(state) ?? []), `after ${done} steps`).toBe(words(steps.slice(done)));
        }
      }
    },
  );

  test.each([
    ['has outlived the leader', 1, { stale: [zk(1)] }, 'stop 1'],
    ['has started since', 1, { stale: [] }, ''],
    ['runs alone, and nothing else is known', 1, {}, ''],
    ['runs beside one that still has to stop', 2, {}, 'stop 1, stop 2'],
  ])('without a leader, the stops if a restarted server %s', (_, running, known, stops) => {
    const { stageState } = at(tasksOf(planOf('3.4.10', 'restart', 5, 5)), 0);
    const servers = stageState.servers.map((server, index) => ({
      ...server,
      running: index < running,
      holds: index === 0 ? ('to' as const) : server.holds,
    }));
    const steps = schedule({ ...stageState, servers, leader: null, ...known }) ?? expect.unreachable();
    expect(words(steps.filter(({ kind }) => kind === 'stop'))).toBe(stops);
  });

  test('a leader that loses its quorum is stale, although nobody elects', () => {
    const { stageState } = at(tasksOf(planOf('3.4.10', 'restart', 3, 3)), 0);
    const topology = topologyOf(stageState);
    const start = momentOf(topology, stageState);
    let moment = start;
    const steps = [0, 1].map((server) => {
      const effect = stepEffect(topology, moment, { kind: 'stop', server }, 'leader');
      moment = effect.after;
      return { kind: 'stop', server, effect } as const;
    });
    expect(staleAfter(topology, { from: true, to: true }, start, steps)).toEqual([0, 0b100]);
  });

  test('a replacement stops all servers without the consent to an outage, and says why', () => {
    const plan = planOf('3.4.10', 'replace', 3, 2);
    expect(plan.stages).toMatchObject([{ fullStop: true, fullStopFor: '3.4.10' }]);
    expect(plan.consents.allowOutage).toBe(false);
    expect(plan.findings).toContainEqual(
      expect.objectContaining({
        rule: 'full-stop',
        message: expect.stringContaining('ZOOKEEPER-2845') as string,
      }),
    );
  });

  test('the rebuild of a follower ends no leader, and needs no outage', () => {
    expect(planOf('3.4.10', 'rebuild', 3, 3).stages).toMatchObject([{ fullStop: false }]);
  });

  test.each([
    ['3.4.10', '3.4.14', false],
    ['3.4.8', '3.4.10', true],
  ])('an upgrade from %s to %s stops all servers: %s', (from, to, fullStop) => {
    expect(planFrom(upgradeRequest(from, to)).stages).toMatchObject([{ fullStop }]);
  });

  test.each(['restart', 'replace'])('verify refutes the order of a %s on other releases', (job) => {
    const plan = { ...planOf('3.4.8', job, 3, 2), zookeeper: '3.4.10' };
    const { verdict, refutation } = proveStage(at(tasksOf(plan), 0), { faults: 1 });
    expect([verdict, refutation?.broken]).toEqual(['unsafe', 'stale-server']);
    expect(refutation?.counterexample.at(-1)).toContain('ZOOKEEPER-2845');
  });
});

describe.each(['3.4.8', '3.4.14', '3.8.0'])('on %s', (zookeeper) => {
  test.each([
    ...jobs.map((job) => ['zookeeper', ...job] as const),
    ...[1, 2, 3].map((leader) => ['dcos', 'grow', 3, leader] as const),
  ])('%s: %s of %i members under leader %i has no stall', (platform, job, size, leader) => {
    const plan = planOf(zookeeper, job, size, leader, platform === 'dcos' ? dcosRequest : zookeeperRequest);
    for (const { stage, stageState } of tasksOf(plan)) expect(stallsIn(stageState, stage.steps)).toEqual([]);
  });
});

test('among members of 3.4 and a later release, only a change of members needs the upgrade first', () => {
  const versions = new Map([1, 2, 3].map((id) => [zk(id), id === 1 ? '3.5.10' : '3.4.14']));
  const request = { ...zookeeperRequest, zookeeper: '3.4.14', versions, current: members(3), leader: zk(2) };
  expect(makePlan({ ...request, change: edits({ add: [zk(4)] }) })).toMatchObject({
    kind: 'unreachable',
    plan: {
      findings: {
        0: { rule: 'mixed-releases', remedy: expect.stringContaining('--upgrade-to 3.5.10') as string },
      },
    },
  });
  const restart = { kind: 'restart', members: [], work: {} } as const;
  const upgrade = { ...restart, upgradeTo: ['3.5.10'], work: { whileStopped: 'install {version}' } };
  for (const change of [upgrade, restart, edits({ rebuild: [zk(3)] })])
    expect(planFrom({ ...request, change }).proof.verdict).toBe('safe');
});

describe('growth on 3.4', () => {
  const { stage, stageState } = at(tasksOf(planOf('3.4.14', 'grow', 3, 3)), 0);

  test('updates both followers before the leader', () => {
    expect(words(stage.steps)).toContain('update 1, update 2, install 4, update 3');
  });

  test('stalls if the leader follows the first of them', () => {
    const steps = [1, 3].map((id) => ({ kind: 'update', host: zk(id) }) as const);
    expect(words(stallsIn(stageState, steps))).toBe('update 3');
  });

  test('stops both remaining servers if the one with the lower id has won an election', () => {
    const { end } = playSteps(stageState, [{ kind: 'update', host: zk(1) }]);
    const state = { ...end, seeds: [], leader: zk(2), serving: [zk(2), zk(3)] };
    const found = provedSchedule(state, 1);
    const steps = found.kind === 'proved' ? found.steps : [];
    expect(words(steps)).toBe('stop 3, stop 2, update 2, update 3, install 4, install 5');
    for (let done = 1; done < steps.length; done += 1) {
      const { serving: _, ...later } = playSteps(state, steps.slice(0, done)).end;
      expect(provedWords(later), `after ${done} steps`).toBe(words(steps.slice(done)));
    }
  });
});
