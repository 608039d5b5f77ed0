// The checks must detect each mistake in the model of reconfiguration.

import { expect, test } from 'vitest';
import {
  replanLists,
  writtenListScript,
  type WrittenLists,
} from '../../support/proof-model/written-lists.js';
import type { Mutant } from './mutants.js';
import { proofWith, type ProofFunctions } from './mutated-proof.js';

const emptied = { installed: false } as const;
const three = { from: 'a b c', leader: 'c' } as const;

/** A script, the faults, whether another order can exist, and the broken rule. */
const checks: readonly (readonly [WrittenLists, number, boolean, string])[] = [
  [{ ...three, to: '1:a 3:c 4:d', steps: 'join d, add d, remove b, stop b, fence b' }, 1, true, 'safe'],
  [{ ...three, to: '1:a 2:b 4:d', steps: 'join d, add d, remove c, stop c, fence c' }, 1, true, 'safe'],
  [{ ...three, to: '1:a 2:b 4:d', steps: 'join d, add d, remove c, stop c, fence c' }, 0, false, 'safe'],
  [{ ...three, to: 'a b c d e', steps: 'join d, join e, add d, add e' }, 2, true, 'safe'],
  [{ ...three, to: '1:a 3:c 4:d', steps: 'stop b, fence b, join d, add d, remove b' }, 1, true, 'stuck'],
  [{ ...three, to: '1:a 2:d 3:c', down: ['b'], steps: 'remove b, join d, add d' }, 1, true, 'shared-id'],
  [{ ...three, to: 'a b c d', admitted: ['d'], steps: 'join d, add d' }, 0, false, 'safe'],
  [{ ...three, to: 'a b c d', admitted: [], steps: 'join d, add d' }, 0, true, 'stuck'],
  [{ from: 'a b', to: 'a b d', leader: 'b', steps: 'join d, add d' }, 1, false, 'stuck'],
  [
    {
      ...three,
      to: 'a b c',
      rebuilt: 'a b',
      servers: { a: emptied, b: emptied },
      steps: 'stop a, join a (b c), stop b (c a), join b',
    },
    2,
    true,
    'lost-write',
  ],
];

const elections = 'src/proof/reconfigure/list-election.ts';
const model = 'src/proof/reconfigure/model.ts';
const script = 'src/proof/reconfigure/script-event.ts';
const compiled = 'src/proof/reconfigure/compiled-schedule.ts';

/**
 * No check can detect some mistakes: that a group counts by its oldest list, or a change by one list only. One server
 * joins or leaves at a time, and gates wait for all servers, so any two majorities have a common server.
 */
const mutants: readonly Mutant[] = [
  {
    file: compiled,
    mistake: 'every follower counts, even if it is no member',
    find: 'count(set & counts) >= quorum',
    replace: 'count(set) >= quorum',
  },
  {
    file: elections,
    mistake: 'a server without the newest change leads servers with it',
    find: 'return reaching(logged, versionOf(logged, leader) + 1, remembering) === 0;',
    replace: 'return true;',
  },
  {
    file: model,
    mistake: 'a change is in force without acknowledgements',
    find: 'reaching(logged, newest, group);',
    replace: 'group;',
  },
  {
    file: elections,
    mistake: 'with Kerberos, the members accept every host',
    find: 'if ((refused & (fresh | ~list.counts) & (1 << server)) !== 0) return false;',
    replace: '',
  },
  {
    file: 'src/proof/zookeeper/topology.ts',
    mistake: 'with Kerberos, the members accept no new host',
    find: '!admitted.includes(address) && idOf(from',
    replace: 'idOf(from',
  },
  { file: script, mistake: 'an empty disk remembers', find: 'after.blank |= target;', replace: '' },
  {
    file: model,
    mistake: 'a stopped server never starts again',
    find: "starts(expansion, 'revive', at(compiled.points, state.point).revivable);",
    replace: '',
  },
  {
    file: elections,
    mistake: 'a server starts although its own list does not have it',
    find: 'return (blank & bit) !== 0 || (at(lists',
    replace: 'return true || (blank & bit) !== 0 || (at(lists',
  },
];

test('the correct model passes every check', async () => {
  expect(failures(await proofWith(null))).toEqual([]);
});

test.each(mutants)('detects that $mistake', async (mutant) => {
  expect(failures(await proofWith(mutant))).not.toEqual([]);
});

function failures({ proveScript }: ProofFunctions): readonly string[] {
  return checks.flatMap(([written, faults, replans, expected]) => {
    const replan = replans ? replanLists(written) : (): boolean => false;
    const given = attempt(() => {
      const { verdict, refutation } = proveScript(writtenListScript(written), { faults }, replan);
      return refutation?.broken ?? verdict;
    });
    return given === expected ? [] : [`${written.steps}: ${given}, not ${expected}`];
  });
}

function attempt(answer: () => string): string {
  try {
    return answer();
  } catch (error) {
    return String(error);
  }
}
