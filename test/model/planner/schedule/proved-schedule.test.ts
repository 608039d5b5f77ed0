// Finds a proved order for every stage, from its start and from intermediate states.

import { describe, expect, test } from 'vitest';
import { families } from '../../../support/proof-model/measured-schedules.js';
import { endOf, writtenState, type Written } from '../../../support/proof-model/written-script.js';
import { provedSchedule, scriptOf } from '../../../../src/planner/schedule/proved-schedule.js';
import type { PlannedStep } from '../../../../src/planner/schedule/planned-step.js';
import { schedule } from '../../../../src/planner/schedule/schedule.js';
import type { StageState } from '../../../../src/planner/stage-state.js';

interface Stage extends Omit<Written, 'family'> {
  readonly title: string;
}

/** Every replacement, rebuild, addition and removal for `size` members, with every leader. */
function stagesOf(size: number): readonly Stage[] {
  const old = ['a', 'b', 'c', 'd', 'e'].slice(0, size);
  const changes = [
    ...old.map((one) => ({ title: `replace ${one}`, to: old.join(' ').replace(one, 'n') })),
    ...old.map((one) => ({ title: `rebuild ${one}`, to: old.join(' '), rebuilt: one })),
    ...[1, 2].map((by) => ({ title: `grow by ${by}`, to: [...old, 'm', 'n'].slice(0, size + by).join(' ') })),
    ...[1, 2]
      .filter((by) => by < size)
      .map((by) => ({ title: `shrink by ${by}`, to: old.slice(0, size - by).join(' ') })),
  ];
  return changes.flatMap((change) =>
    old.map((leader) => ({ ...change, from: old.join(' '), leader, steps: '' })),
  );
}

function written(steps: readonly PlannedStep[]): string {
  return steps.map(({ kind, host }) => `${kind} ${host}`).join(', ');
}

/** The first parts of the cost: steps without service, steps that tolerate no failure, elections. */
function costOf(steps: readonly PlannedStep[]): readonly number[] {
  return [
    steps.filter(({ failureTolerance }) => failureTolerance < 0).length,
    steps.filter(({ failureTolerance }) => failureTolerance === 0).length,
    steps.reduce((sum, { elections }) => sum + elections, 0),
  ];
}

function isCheaper(a: readonly number[], b: readonly number[]): boolean {
  const place = a.findIndex((part, index) => part !== b[index]);
  return place >= 0 && (a[place] ?? 0) < (b[place] ?? 0);
}

/** All versions for small ensembles. For larger ones, each stage with one version in turn. */
const cases = [1, 2, 3, 4, 5].flatMap((size) =>
  stagesOf(size).flatMap((stage, index) =>
    families
      .filter((_, turn) => size <= 3 || turn === index % families.length)
      .map((family) => ({ ...stage, family, size })),
  ),
);

describe.each([2, 3, 4, 5])('of %i members', (size) => {
  const some = cases.filter((one) => one.size === size);

  test.each(families)(
    'on %s every stage has an order that is proved at one fault, and is not cheaper than by the rules alone',
    (family) => {
      for (const one of some.filter((stage) => stage.family === family)) {
        const found = provedSchedule(writtenState(one), 1);
        const proof = found.kind === 'none' ? null : found.proof.verdict;
        expect([one.title, one.leader, found.kind, proof]).toEqual([one.title, one.leader, 'proved', 'safe']);
        const steps = found.kind === 'none' ? [] : found.steps;
        expect(endOf({ ...one, steps: written(steps) }).servers.filter((server) => server.running)).toSatisfy(
          (running: StageState['servers']) => running.every((server) => server.holds === 'to'),
        );
        const cheapest = schedule(writtenState(one));
        expect(cheapest).not.toBeNull();
        expect([one.title, isCheaper(costOf(steps), costOf(cheapest ?? []))]).toEqual([one.title, false]);
      }
    },
    60_000,
  );
});

test('a single server can be updated, but not replaced, because no other server has its data', () => {
  const kinds = cases
    .filter((one) => one.size === 1)
    .map((one) => [one.title, provedSchedule(writtenState(one), 1).kind]);
  const expected = ['replace a', 'rebuild a', 'grow by 1', 'grow by 2'].flatMap((title) =>
    families.map(() => [title, title.startsWith('grow') ? 'proved' : 'none']),
  );
  expect(kinds).toEqual(expected);
});

describe.each(families)('on %s a run that stopped after some steps', (family) => {
  test.each<Stage>([
    { title: 'replace b', from: 'a b c d e', to: 'a n c d e', leader: 'e', steps: '' },
    { title: 'replace the leader', from: 'a b c', to: 'a b n', leader: 'c', steps: '' },
    { title: 'grow by 2', from: 'a b c', to: 'a b c m n', leader: 'c', steps: '' },
    { title: 'shrink by 2', from: 'a b c d e', to: 'a b c', leader: 'e', steps: '' },
    { title: 'rebuild a', from: 'a b c', to: 'a b c', leader: 'b', rebuilt: 'a', steps: '' },
  ])('finds a proved order of the remaining steps: $title', (stage) => {
    const start = { ...stage, family };
    const first = provedSchedule(writtenState(start), 1);
    const steps = first.kind === 'none' ? [] : first.steps;
    expect(steps.length).toBeGreaterThan(1);
    for (let done = 1; done <= steps.length; done += 1) {
      const stageState = {
        ...writtenState(start),
        ...endOf({ ...start, steps: written(steps.slice(0, done)) }),
      };
      const seen = { ...stageState, serving: steps[done - 1]?.serving ?? [] };
      for (const one of [stageState, seen]) {
        const rest = provedSchedule(one, 1);
        expect([done, rest.kind]).toEqual([done, 'proved']);
        if (done === steps.length) expect(rest).toMatchObject({ steps: [] });
      }
    }
  });
});

describe('a step that leads to a counterexample is excluded, and the search continues', () => {
  const grown = { from: 'a b c', to: 'a b c d e', leader: 'c', steps: '' };

  const cheapest = 'install d, update a, update b, update c, install e';
  // On 3.4 the acknowledgement of a new member counts before a majority has it in its list (M.5).
  const known = 'update a, update b, install d, update c, install e';

  test.each([
    ['3.4.6', known],
    ['3.4.13', known],
    ['3.5.4', cheapest],
  ] as const)('from three to five with kept ids on %s', (family, expected) => {
    const stageState = writtenState({ ...grown, family });
    expect(written(schedule(stageState) ?? [])).toBe(cheapest);
    const found = provedSchedule(stageState, 1);
    expect(found.kind).toBe('proved');
    expect(found.kind === 'none' ? '' : written(found.steps)).toBe(expected);
  });

  test('without faults, the cheapest order is used', () => {
    for (const family of families) {
      const stageState = writtenState({ ...grown, family });
      const found = provedSchedule(stageState, 0);
      expect(found.kind === 'none' ? '' : written(found.steps)).toBe(written(schedule(stageState) ?? []));
    }
  });

  test('the proof uses the present state and its own steps', () => {
    const stageState = writtenState({ ...grown, family: '3.5.4' });
    const steps = schedule(stageState) ?? [];
    expect(scriptOf(stageState, steps)).toMatchObject({ leader: 'c', serving: ['a', 'b', 'c'], steps });
    expect(scriptOf({ ...stageState, serving: ['b', 'c'] }, steps).serving).toEqual(['b', 'c']);
  });
});
