import { describe, expect, test } from 'vitest';
import { exampleNames, planFor, versions } from '../../test/support/run-model/model-plans.js';
import { dcosRequest, planFrom } from '../../test/support/run-model/plan-request.js';
import { sortedEnsemble } from '../model/ensemble.js';
import { derivePlan } from './derive-plan.js';

describe('a plan from the planner', () => {
  test.each(exampleNames.flatMap((name) => versions.map((version) => [name, version] as const)))(
    'has the values that are derived: %s on %s',
    (name, version) => {
      const plan = planFor(name, version);
      expect(derivePlan(plan)).toEqual({ plan, differences: [] });
    },
  );
});

test('replaces edited values by derived ones, and names each difference', () => {
  const plan = planFor('a renumbering with a full stop', '3.8.0');
  const edited = {
    ...plan,
    stages: plan.stages.map((stage) => ({
      ...stage,
      steps: stage.steps.map((step) => ({ ...step, failureTolerance: 0 })),
    })),
    expected: { ...plan.expected, unavailableMs: 3_600_000 },
    findings: [],
  };
  const derived = derivePlan(edited);
  expect(derived.plan).toEqual({ ...plan, findings: derived.plan.findings });
  expect(derived.plan.findings.map((finding) => finding.rule)).toContain('full-stop');
  expect(derived.differences).toContainEqual(
    expect.stringMatching(/^step 1\.3: failureTolerance .*-1, .*0$/),
  );
  expect(derived.differences).toContainEqual(
    expect.stringMatching(`^expected: unavailableMs is ${plan.expected.unavailableMs}, .*3600000$`),
  );
});

const replacing = (addresses: readonly string[]) =>
  planFrom({
    ...dcosRequest,
    serviceGate: 'own',
    leader: '10.0.0.6',
    current: sortedEnsemble(['10.0.0.2', '10.0.0.4', '10.0.0.6']),
    change: { kind: 'target', addresses },
  });

const asEarlier = (plan: ReturnType<typeof replacing>, more = {}) => {
  const { withoutMesosLeaderMs: _mesos, ifStartRefused: _refused, ...expected } = plan.expected;
  return { ...plan, expected: { ...expected, ...more } };
};

describe('a plan for DC/OS', () => {
  const withGaps = replacing(['10.0.0.1', '10.0.0.4', '10.0.0.6']);

  test('is derived with the gate of its version', () => {
    const { plan, differences } = derivePlan(withGaps);
    expect(plan.expected).toEqual(withGaps.expected);
    expect(differences).toEqual([]);
  });

  test('of an earlier release stays as it is if it keeps the quorum', () => {
    const earlier = asEarlier(replacing(['10.0.0.2', '10.0.0.4', '10.0.0.7']));
    expect(derivePlan(earlier)).toEqual({ plan: earlier, differences: [] });
  });

  test.each([0, 3])('of an earlier release with gaps is corrected; measured stages: %i', (measuredStages) => {
    const { plan, differences } = derivePlan(asEarlier(withGaps, { unavailableMs: 7000, measuredStages }));
    expect(plan.expected).toEqual(withGaps.expected);
    expect(differences).toEqual([expect.stringMatching(/^expected: unavailableMs .*7000$/)]);
  });
});
