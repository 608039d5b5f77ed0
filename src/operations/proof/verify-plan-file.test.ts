import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Plan } from '../../planner/plan.js';
import { structureFindings } from '../../planner/verify/verify-findings.js';
import { prepareStages, simplestCounterexample } from '../../planner/verify/verify-plan.js';
import { verifyPlan } from './verify-plan-file.js';

function example(name: string): Plan {
  const file = new URL(`../../../examples/${name}.json`, import.meta.url);
  return JSON.parse(readFileSync(file, 'utf8')) as Plan;
}

describe('the examples', () => {
  const cases: readonly [string, number, string, RegExp][] = [
    [
      'runbook-expansion',
      0,
      'split-brain',
      /172\.31\.27\.57 and 172\.31\.31\.133 acknowledge write W.*172\.31\.27\.182, 172\.31\.30\.129 and 172\.31\.30\.220 elect 172\.31\.27\.182/,
    ],
    ['runbook-replacement', 0, 'log-split', /22\.240 recovers and votes/],
    [
      'hold-back-too-early',
      0,
      'lost-write',
      /Earlier, zk2 and zk3 acknowledged write W.*zk1, zk4 and zk5 elect zk1/,
    ],
  ];
  test.each(cases)('%s breaks with %d faults: %s', (name, faults, broken, counterexample) => {
    const [prepared] = prepareStages(example(name));
    const found = prepared?.kind === 'task' ? simplestCounterexample(prepared.task, 1) : null;
    expect(found).toMatchObject({ faults, refutation: { broken } });
    expect(found?.refutation.counterexample.join(' ')).toMatch(counterexample);
    expect(structureFindings(example(name))).toEqual([]);
    const [stage] = verifyPlan(example(name), { name, faults: 1 }).stages;
    expect(stage).toMatchObject({ verdict: 'unsafe', breaksWith: faults });
  });
});
