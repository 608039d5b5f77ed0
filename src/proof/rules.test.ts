// Tests for the schedule rules in docs/internals/joining-rules.md, which were measured before the model existed.

import { at } from '../model/invariant.js';
import { describe, expect, test } from 'vitest';
import { families } from '../../test/support/proof-model/measured-schedules.js';
import { everyState, modelOf, reachableRules } from '../../test/support/proof-model/reachable-rules.js';
import {
  replanOf,
  writtenEffects,
  writtenScript,
  type Written,
} from '../../test/support/proof-model/written-script.js';
import type { ZooKeeperFamily } from '../model/family.js';
import { proveScript } from './prove-script.js';
import type { BrokenRule } from './zookeeper/model.js';
import type { Script } from './zookeeper/script.js';
import { decoded } from './explorer/protocol-model.js';
import { ensembleEncoding } from './zookeeper/state.js';

const grown = { from: 'a b c', to: 'a b c d e', leader: 'c' };
const replaced = { from: 'a b c d e', to: 'a n c d e', leader: 'e' };

function proved(written: Written, faults: number): string {
  const { verdict, refutation } = proveScript(writtenScript(written), { faults }, replanOf(written));
  return refutation?.broken ?? verdict;
}

function rulesOf(written: Written, faults: number): readonly BrokenRule[] {
  return reachableRules(modelOf(writtenScript(written), faults, () => true));
}

/** A gate that waits for the new member right after its install. */
function impatient(family: ZooKeeperFamily): Script {
  const script = writtenScript({ ...replaced, family, steps: 'stop b, fence b, install n, update a' });
  return {
    ...script,
    steps: script.steps.map((step) =>
      step.kind === 'install' ? { ...step, serving: ['a', 'n', 'c', 'd', 'e'] } : step,
    ),
  };
}

/** Number of elections in a replacement, by version family. */
function electionsOf(updates: string): readonly number[] {
  return families.map((family) =>
    writtenEffects({
      ...replaced,
      family,
      steps: `stop b, fence b, install n, update ${updates}`,
    }).reduce((sum, { effect }) => sum + effect.elections, 0),
  );
}

describe.each(families)('R1 on %s: two quorums must meet in a server that runs', (family) => {
  test('both new members beside the old list are unsafe without a fault', () => {
    expect(proved({ ...grown, family, steps: 'install d e, update a b c' }, 0)).toBe('lost-write');
  });

  test('both new members before any update are unsafe on 3.4 with one fault', () => {
    expect(rulesOf({ ...grown, family, steps: 'install d e' }, 1)).toEqual(
      family === '3.5.4' ? [] : ['lost-write', 'split-brain'],
    );
  });

  test('the last new member starts when no server has the old list, the first when a majority knows it', () => {
    const steps = 'update a b, install d, update c, install e';
    expect(proved({ ...grown, family, steps }, 2)).toBe('safe');
  });
});

test('R1: the first new member can start at once on 3.8, but not on 3.4', () => {
  const steps = 'install d, update a b c, install e';
  expect(families.map((family) => proved({ ...grown, family, steps }, 1))).toEqual([
    'lost-write',
    'lost-write',
    'safe',
  ]);
});

describe.each(families)("On %s, the runbook's order is refused", (family) => {
  const seed = { from: '1:a 2:b 3:c', leader: 'c', family, steps: 'install m n, update a b c' };

  test('for a new member that takes the id of a running server', () => {
    expect(proved({ ...seed, to: '1:a 2:b 3:m 4:n 5:c' }, 0)).toBe('shared-id');
  });

  test('for two leaders at the same time, if no id is taken twice', () => {
    expect(proved({ ...seed, to: '1:a 2:b 4:m 5:n 6:c' }, 0)).toBe('split-brain');
  });
});

describe.each(families)('On %s, with ids that stay, both new members first, followers first', (family) => {
  const written = { ...grown, family, steps: 'install d e, update a' };

  test('keeps every write while nothing fails and one follower is updated', () => {
    expect(rulesOf(written, 0)).toEqual([]);
  });

  test('splits when the old leader crashes or hangs', () => {
    expect(rulesOf(written, 1)).toContain('split-brain');
  });
});

describe.each(families)('R4 on %s: ids change one after the other, into free ids', (family) => {
  const moved = { from: '1:a 2:b 3:c 4:d 5:e', to: '1:a 2:b 3:n 4:c 5:d', leader: 'a', family };

  test('with a leader whose id stays', () => {
    const steps = 'stop e, fence e, update d c, install n, update b a';
    expect(proved({ ...moved, steps }, 2)).toBe('safe');
  });

  test('but never into an id that another server still has', () => {
    const steps = 'stop e, fence e, update c d b a, install n';
    expect(proved({ ...moved, steps }, 0)).toBe('shared-id');
  });

  test('servers that were updated cannot follow a leader that gets its new id last', () => {
    const written = { ...moved, leader: 'd', steps: 'stop e, fence e, update a b' };
    expect(at(writtenScript(written).steps, 2).serving).toEqual(['b', 'c', 'd']);
    expect(writtenEffects(written).map(({ effect }) => effect.failureTolerance)).toEqual([1, 1, 0, -1]);
  });
});

test.each(families)('R5 on %s: all stop, all start, and the new members are last', (family) => {
  const stage = { from: '1:a 2:b 3:c', to: '1:a 2:b 3:m 4:n 5:c', leader: 'c', family };
  const steps = 'stop a b c, update c b a, install m n';
  expect(proved({ ...stage, steps }, 2)).toBe('safe');
});

describe.each(families)('R6 on %s: an outgoing member is fenced before its successor starts', (family) => {
  const stage = { ...replaced, family };

  test('with the fence', () => {
    const steps = 'stop b, fence b, install n, update a c d e';
    expect(proved({ ...stage, steps }, 2)).toBe('safe');
  });

  test('without it, one reboot causes two servers with the same id', () => {
    expect(proved({ ...stage, steps: 'stop b, install n, update a c d e' }, 1)).toBe('shared-id');
  });

  test('with a fence that comes too late', () => {
    expect(proved({ ...stage, steps: 'stop b, install n, fence b, update a c d e' }, 1)).toBe('shared-id');
  });
});

describe.each(families)('R7 on %s: one empty disk at a time', (family) => {
  const stage = { from: 'a b c', to: 'a b c', leader: 'c', family };

  test('and the next one when the first follows', () => {
    expect(proved({ ...stage, rebuilt: 'a b', steps: 'stop a, install a, stop b, install b' }, 1)).toBe(
      'safe',
    );
  });

  test('two of three elect each other while the one with data restarts', () => {
    expect(proved({ ...stage, rebuilt: 'a b', steps: 'stop a b c, install a b, start c' }, 0)).toBe(
      'lost-write',
    );
  });
});

describe('R8: when a new member joins, with the leader updated last', () => {
  // The join matrix: [id of the new member, leader, the update after which it joins on 3.4; '' means at once].
  test.each([
    [1, 'b', 'b'],
    [1, 'c', 'c'],
    [1, 'e', 'e'],
    [2, 'a', 'd'],
    [2, 'c', 'c'],
    [2, 'e', 'e'],
    [3, 'a', 'd'],
    [3, 'b', 'd'],
    [3, 'e', 'e'],
    [4, 'a', ''],
    [4, 'c', ''],
    [4, 'e', 'e'],
    [5, 'a', ''],
    [5, 'd', ''],
  ] as const)('id %i, led by %s, joins on 3.4 after %s', (id, leader, after) => {
    const old = at(['a', 'b', 'c', 'd', 'e'], id - 1);
    const others = ['a', 'b', 'c', 'd', 'e'].filter((one) => one !== old && one !== leader);
    const to = 'a b c d e'.replace(old, 'n');
    const steps = `stop ${old}, fence ${old}, install n, update ${others.join(' ')} ${leader}`;
    const joined = (family: ZooKeeperFamily): string | undefined => {
      const script = writtenScript({ from: 'a b c d e', to, leader, family, steps });
      return script.steps.find(({ serving }) => serving.includes('n'))?.host;
    };
    expect(families.map(joined)).toEqual([after || 'n', after || 'n', 'n']);
  });

  test('a gate that waits for it earlier never passes', () => {
    const verdicts = families.map((family) => {
      const { verdict, refutation } = proveScript(impatient(family), { faults: 0 }, () => false);
      return refutation?.broken ?? verdict;
    });
    expect(verdicts).toEqual(['stuck', 'stuck', 'safe']);
  });
});

test('With three members on 3.4, a follower that restarts beside a new member with a lower id interrupts the service', () => {
  const written = { from: 'a b c', to: 'n b c', leader: 'c', steps: 'stop a, fence a, install n, update b' };
  const lowest = families.map((family) =>
    Math.min(...writtenEffects({ ...written, family }).map(({ effect }) => effect.failureTolerance)),
  );
  expect(lowest).toEqual([-1, -1, 0]);
});

test('Followers first and the leader last causes one election instead of two', () => {
  expect(electionsOf('a c d e')).toEqual([1, 1, 1]);
  expect(electionsOf('e d c a')).toEqual([2, 2, 2]);
});

test('R11: a gate passes if exactly the predicted servers serve, and exactly the expected ones run', () => {
  const written = { ...replaced, family: '3.4.6', steps: 'stop b, fence b, install n, update a' } as const;
  const model = modelOf(writtenScript(written), 1, () => true);
  let gates = 0;
  everyState(model, (state) => {
    const next = new Int32Array(state.length);
    const before = decoded(ensembleEncoding, state);
    const { phase, serving, due } = at(model.compiled.points, before.point);
    let passes = false;
    model.expand(state, next, () => {
      const after = decoded(ensembleEncoding, next);
      if (model.event.kind !== 'gate') return;
      passes = true;
      expect(after.holders).toBe(before.leader < 0 ? before.holders : before.group);
    });
    expect(passes).toBe(phase === 'gate' && before.group === serving && before.up === due && isBegun(before));
    if (passes) gates += 1;
  });
  expect(gates).toBeGreaterThan(5);

  function isBegun({ point }: { readonly point: number }): boolean {
    return at(model.compiled.points, point).kind !== null || point === model.compiled.points.length - 2;
  }
});
