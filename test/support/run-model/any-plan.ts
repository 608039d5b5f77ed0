// Random requests for plain ensembles and DC/OS: changes of members and observers, Kerberos, reconfiguration, restarts and upgrades.

import fc from 'fast-check';
import type { Change } from '../../../src/model/change.js';
import { makePlan } from '../../../src/planner/plan-change.js';
import type { Plan } from '../../../src/planner/plan.js';
import { dcosRequest, edits, zookeeperRequest } from './plan-request.js';

const rarely = fc.constantFrom(false, false, false, true);
const some = <T>(items: readonly T[], maxLength = 1) =>
  fc.oneof(fc.constant([]), fc.subarray([...items], { maxLength: Math.min(maxLength, items.length) }));

function changes(
  members: readonly string[],
  observers: readonly string[],
  free: readonly string[],
): fc.Arbitrary<Change> {
  const servers = [...members, ...observers];
  const work = fc.record(
    { whileStopped: fc.constant('install {version}'), settings: fc.constant({ syncLimit: '7' }) },
    { requiredKeys: [] },
  );
  const replacement = fc.record({
    old: fc.constantFrom(...servers),
    new: fc.constantFrom(...free, ...observers),
  });
  const singleChanges = fc.record(
    {
      replace: fc.array(replacement, { maxLength: 1 }),
      add: some(free, 2),
      remove: some(servers, 2),
      rebuild: some(servers, 2),
      observers: fc.record({ add: some(free), promote: some(observers), demote: some(members) }),
    },
    { requiredKeys: [] },
  );
  return fc.oneof(
    { weight: 5, arbitrary: singleChanges.map(edits) },
    {
      weight: 2,
      arbitrary: fc
        .shuffledSubarray([...servers, ...free], { minLength: 1, maxLength: 4 })
        .map((addresses): Change => ({ kind: 'target', addresses })),
    },
    fc.shuffledSubarray([...members, ...free], { minLength: 3, maxLength: 3 }).map((addresses): Change => ({
      kind: 'target-with-ids',
      members: addresses.map((address, index) => ({ id: index + 1, address })),
    })),
    fc.record({ kind: fc.constant('restart'), members: some(servers, 2), work }),
    fc.record({
      kind: fc.constant('restart'),
      members: fc.constant([]),
      work,
      upgradeTo: fc.constantFrom(['3.5.10'], ['3.9.3']),
    }),
  );
}

/** A plan with at least one stage. Its proof has no faults, so it takes milliseconds. */
export const anyPlan: fc.Arbitrary<Plan> = fc
  .record({ size: fc.constantFrom(1, 2, 3, 3, 3, 4, 5), observerCount: fc.constantFrom(0, 0, 1, 2) })
  .chain(({ size, observerCount }) => {
    const current = Array.from({ length: size }, (_, index) => ({
      id: index + 1,
      address: `10.0.0.${2 * index + 2}`,
    }));
    const observers = Array.from({ length: observerCount }, (_, index) => ({
      id: index + 8,
      address: `10.0.1.${index + 1}`,
    }));
    const members = current.map(({ address }) => address);
    return fc
      .record({
        base: fc.constantFrom(zookeeperRequest, zookeeperRequest, dcosRequest),
        change: changes(
          members,
          observers.map(({ address }) => address),
          ['10.0.0.1', '10.0.0.5', '10.0.0.91', '10.0.0.92'],
        ),
        zookeeper: fc.constantFrom('3.4.8', '3.4.14', '3.5.8', '3.5.9', '3.8.0', '3.9.3'),
        consents: fc.record({ allowRebuild: rarely, allowRenumber: rarely, allowOutage: fc.boolean() }),
        leader: fc.option(fc.constantFrom(...members)),
        down: some(members),
        isGone: rarely,
        spares: some(['10.0.0.99']),
        reconfigure: rarely,
        quorumKerberos: rarely,
      })
      .map(({ base, isGone, ...request }) =>
        makePlan({
          ...base,
          ...request,
          current,
          observers,
          faults: 0,
          gone: isGone ? request.down : [],
          reconfigure: request.reconfigure && !request.zookeeper.startsWith('3.4'),
        }),
      );
  })
  .map((result) => (result.kind === 'planned' ? result.plan : null))
  .filter((plan): plan is Plan => plan !== null && plan.stages.length > 0);
