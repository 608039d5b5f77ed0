// A run is abandoned after each of its records. A new plan then finishes or undoes the change from the observed servers.

import { describe, expect, test } from 'vitest';
import { allCases } from '../../../test/support/all-cases.js';
import { Crash } from '../../../test/support/run-model/model-platform.js';
import { ensemble, host } from '../../../test/support/run-model/model-plans.js';
import {
  done,
  standing,
  standingAt,
  type Trial,
  trialsFolder,
} from '../../../test/support/run-model/model-run.js';
import { edits, planFrom, zookeeperRequest } from '../../../test/support/run-model/plan-request.js';
import { addressesIn, type Ensemble } from '../../model/ensemble.js';
import { derivePlan } from '../../planner/derive-plan.js';
import { makePlan } from '../../planner/plan-change.js';
import type { PlanRequest, PlanResult } from '../../planner/request.js';
import { checkPlan } from '../../planner/verify/check-plan.js';
import { prepareStages, proveStage } from '../../planner/verify/verify-plan.js';
import { takeSnapshot } from '../observe/cluster-snapshot.js';
import { halfDoneServers, heldLists } from '../observe/server-lists.js';
import { discardSeeds } from './remove-seeds.js';

const trials = trialsFolder();
const { signal } = new AbortController();

const changes = [
  [3, 'a follower replaced', edits({ replace: [{ old: host(2), new: host(25) }] })],
  [3, 'two members added', edits({ add: [host(6), host(7)] })],
  [5, 'the leader replaced', edits({ replace: [{ old: host(3), new: host(35) }] })],
  [5, 'two members removed', edits({ remove: [host(4), host(5)] })],
] as const;

const cases = (allCases ? ['3.4.8', '3.8.0'] : ['3.8.0']).flatMap((zookeeper) =>
  changes.map(([size, name, change]) => ({
    name: `${name} of ${size}, ${zookeeper}`,
    request: {
      ...zookeeperRequest,
      zookeeper,
      current: ensemble(size),
      leader: host(3),
      change,
      faults: size === 3 ? 1 : 0,
    },
  })),
);

/** Null if the members have only one server list then. */
async function abandonedAfter(request: PlanRequest, records: number): Promise<Trial | null> {
  const trial = await trials.of(planFrom(request));
  trial.onRecord = () => {
    if (trial.records.length === records) throw new Crash();
  };
  await trial.start();
  const { platform, servers, held } = trial.cluster;
  held.by = null;
  await discardSeeds(platform, await trial.state(), signal);
  servers.advance(30_000);
  const snapshot = await takeSnapshot(platform, [...servers.servers.keys()], signal);
  return heldLists(snapshot, request.current).length === 2 ? trial : null;
}

async function planTo(trial: Trial, request: PlanRequest, from: Ensemble, to: Ensemble): Promise<PlanResult> {
  const { platform, servers } = trial.cluster;
  const snapshot = await takeSnapshot(platform, addressesIn(from, to), signal);
  return makePlan({
    ...request,
    current: from,
    change: { kind: 'target-with-ids', members: to },
    leader: servers.leader,
    down: addressesIn(from).filter((address) => servers.server(address).process === null),
    halfDone: halfDoneServers(snapshot, { from, to }, []),
  });
}

describe.each(cases)('$name', ({ request }) => {
  test.each(['finished', 'undone'])('is %s from each state with two server lists', async (way) => {
    const straight = await trials.of(planFrom(request));
    await straight.start();
    const points = straight.records.flatMap(({ kind }, index) => (kind === 'step-acted' ? [index + 1] : []));
    let planned = 0;
    for (const records of points) {
      const trial = await abandonedAfter(request, records);
      if (trial === null) continue;
      const lists = heldLists(
        await takeSnapshot(trial.cluster.platform, [...trial.cluster.servers.servers.keys()], signal),
        request.current,
      );
      const [before, after] = lists
        .map(({ list }) => list)
        .toSorted((a) => (JSON.stringify(a) === JSON.stringify(trial.plan.to) ? 1 : 0));
      const [from = [], to = []] = way === 'finished' ? [before, after] : [after, before];
      const result = await planTo(trial, request, from, to);
      const place = `after ${done(trial).join(', ')}`;
      if (result.kind !== 'planned')
        expect.fail(`${place}: ${JSON.stringify(result.kind === 'invalid' ? result : result.plan.findings)}`);
      const { plan } = result;
      expect(plan).toMatchObject({ schema: 'succession.plan/2', proof: { verdict: 'safe' } });
      expect([...checkPlan(plan), ...derivePlan(plan).differences], place).toEqual([]);
      const [prepared] = prepareStages(plan);
      expect(
        prepared?.kind === 'task' && proveStage(prepared.task, { faults: plan.proof.faults }).verdict,
      ).toBe('safe');
      const next = trial.next(plan);
      expect(await next.start(), place).toEqual({ kind: 'finished' });
      expect(next.breaches, place).toEqual([]);
      expect(standing(next), place).toEqual(standingAt(next, to));
      planned += 1;
    }
    expect(planned).toBeGreaterThan(1);
  });
});

test('lists that give a member two ids have no safe order, and the plan offers the full stop', () => {
  const [from, to] = [
    [1, 2, 3],
    [2, 1, 3],
  ].map((order) => order.map((number, index) => ({ id: index + 1, address: host(number) })));
  const halfDone = [1, 2, 3].map((number) => ({
    address: host(number),
    holds: number === 1 ? ('to' as const) : ('from' as const),
    running: number !== 1,
    fenced: false,
    installed: true,
  }));
  const change = { kind: 'target-with-ids', members: to ?? [] } as const;
  const request = {
    ...zookeeperRequest,
    current: from ?? [],
    change,
    leader: host(3),
    down: [host(1)],
    halfDone,
  };
  const refused = makePlan(request);
  expect(refused).toMatchObject({
    kind: 'unreachable',
    plan: { findings: [{ rule: 'no-schedule' }, expect.anything()] },
  });
  expect(
    refused.kind === 'unreachable' && refused.plan.alternatives.map(({ needs }) => needs),
  ).toContainEqual(['allow-outage']);
  const allowed = makePlan({ ...request, consents: { ...request.consents, allowOutage: true } });
  expect(allowed).toMatchObject({
    kind: 'planned',
    plan: { stages: [{ fullStop: true }], proof: { verdict: 'safe' } },
  });
});
