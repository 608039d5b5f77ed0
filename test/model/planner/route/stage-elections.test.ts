import { expect, test } from 'vitest';
import { workedExample } from '../../../../scripts/worked-example.mjs';
import { type Address, type Ensemble, sortedEnsemble } from '../../../../src/model/ensemble.js';
import { familyOf } from '../../../../src/model/family.js';
import { makePlan } from '../../../../src/planner/plan-change.js';
import { schedule } from '../../../../src/planner/schedule/schedule.js';
import { stateAtStart } from '../../../../src/planner/stage-state.js';

const versions = ['3.4.8', '3.4.14', '3.8.0'];

function plannedElections(
  zookeeper: string,
  current: Ensemble,
  addresses: readonly Address[],
  leader: Address | null,
): number {
  const result = makePlan({
    createdBy: 'test',
    cluster: 'test',
    platform: 'zookeeper',
    idPolicy: 'sorted',
    consents: { allowRebuild: false, allowRenumber: false, allowOutage: false },
    change: { kind: 'target', addresses },
    spares: [],
    candidates: [],
    zookeeper,
    current,
    leader,
  });
  if (result.kind !== 'planned') throw new Error(`the change is ${result.kind}`);
  return result.plan.expected.elections;
}

test.each(versions)('the worked example needs one election for each replaced master, with %s', (version) => {
  const current = sortedEnsemble(workedExample.current);
  const leaders = [null, ...current.map((member) => member.address)];
  expect(leaders.map((leader) => plannedElections(version, current, workedExample.target, leader))).toEqual(
    leaders.map(() => current.length),
  );
});

/** The fewest elections of all orders in which each member is replaced once. */
function fewestElections(version: string): (here: Ensemble, leader: Address | null) => number {
  const family = familyOf(version);
  if (family === undefined) throw new Error(`no family: ${version}`);
  const known = new Map<string, number>();
  const fewest = (from: Ensemble, leader: Address | null): number => {
    const key = `${from.map((member) => member.address).join()} ${leader}`;
    const left = from.filter((member) => member.address.endsWith('a'));
    const found =
      known.get(key) ??
      Math.min(
        ...left.map(({ id }) => {
          const address = `${id}b`;
          const to = from.map((member) => (member.id === id ? { id, address } : member));
          const stage = { from, to, fresh: [address], fullStop: false, family, leader };
          const steps = schedule(stateAtStart(stage)) ?? [];
          const elections = steps.reduce((sum, step) => sum + step.elections, 0);
          return elections + fewest(to, steps.at(-1)?.leader ?? null);
        }),
        ...(left.length === 0 ? [0] : []),
      );
    known.set(key, found);
    return found;
  };
  return fewest;
}

test.each(versions)('no order of replacements needs fewer elections, with %s', (version) => {
  const fewest = fewestElections(version);
  for (const size of [2, 3, 4, 5]) {
    const hosts = (name: string): Address[] =>
      Array.from({ length: size }, (_, index) => `${index + 1}${name}`);
    const current = hosts('a').map((address, index) => ({ id: index + 1, address }));
    for (const leader of hosts('a'))
      expect(plannedElections(version, current, hosts('b'), leader), `${size} members, ${leader} leads`).toBe(
        fewest(current, leader),
      );
  }
});
